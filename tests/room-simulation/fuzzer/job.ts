/** One process of a campaign: gets a seed, plays it, shrinks a failure, and answers with the outcome. */
import { jobConfig } from '#cli/simulation/jobs.ts';
import { outcomeOf, type CampaignOptions } from './campaign.ts';

const options = jobConfig<CampaignOptions>();

process.on('message', (seed: number) => {
  void outcomeOf(seed, options).then((outcome) => process.send?.(outcome));
});
