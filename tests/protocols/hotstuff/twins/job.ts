/** One process of a campaign: receives seeds, plays them, reports the results, and ends when no more seeds come. */
import type { SeedRange } from '#cli/options.ts';
import { jobConfig } from '#cli/simulation/jobs.ts';
import { casts, playTwins } from './campaign.ts';
import type { TwinsOptions } from './run.ts';

const among = casts[jobConfig<TwinsOptions>().protocol];

process.on('message', (seeds: SeedRange) => {
  process.send?.(playTwins(among, seeds));
});
