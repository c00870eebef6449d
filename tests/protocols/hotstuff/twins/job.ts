/** One process of a campaign: receives seeds, plays them, reports the results, and ends when no more seeds come. */
import type { SeedRange } from '#cli/options.ts';
import { readWorkerConfig } from '#cli/simulation/process-pool.ts';
import { twinsVariants, playTwins } from './campaign.ts';
import type { TwinsOptions } from './run-twins.ts';

const among = twinsVariants[readWorkerConfig<TwinsOptions>().protocol];

process.on('message', (seeds: SeedRange) => {
  process.send?.(playTwins(among, seeds));
});
