/** One process of a campaign: receives seeds, runs them, and returns the results, until there are no more. */
import { resolveSimulateArguments, runOptionsOf, type SimulateOptions } from './arguments.ts';
import { runCampaign } from '#runtime/simulator/campaign.ts';
import { readWorkerConfig, type SeedBatch, type SeedBatchResult } from './process-pool.ts';

const args = await resolveSimulateArguments(readWorkerConfig<SimulateOptions>());
let before = process.cpuUsage();

process.on('message', ({ nodes, seeds }: SeedBatch) => {
  const options = runOptionsOf(args);
  const summaries = runCampaign(options, { ...args.plan, nodes: [nodes], seeds }, () => undefined);
  const { user, system } = process.cpuUsage(before);
  before = process.cpuUsage();
  for (const summary of summaries) {
    process.send?.({
      firstSeed: seeds[0],
      summary,
      cpu: (user + system) / 1e6,
    } satisfies SeedBatchResult);
  }
});
