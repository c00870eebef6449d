/** One process of a campaign: gets a seed, plays it, shrinks a failure, and answers with the outcome. */
import { readWorkerConfig } from '#cli/simulation/process-pool.ts';
import { seedOutcomeOf, type CampaignOptions } from './campaign.ts';

const options = readWorkerConfig<CampaignOptions>();

process.on('message', (seed: number) => {
  void seedOutcomeOf(seed, options).then((outcome) => process.send?.(outcome));
});
