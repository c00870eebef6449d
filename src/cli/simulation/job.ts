/** One process of a campaign: receives seeds, runs them, and returns the results, until there are no more. */
import { simulateArguments, type SimulateOptions } from './arguments.ts';
import { campaign } from '#runtime/simulator/campaign.ts';
import { jobConfig, type Portion, type Share } from './jobs.ts';

const { harness, bug, plan, checkers } = await simulateArguments(jobConfig<SimulateOptions>());
let before = process.cpuUsage();

process.on('message', ({ nodes, seeds }: Portion) => {
  const options = { harness, bug, ...(checkers && { checkers }) };
  const summaries = campaign(options, { ...plan, nodes: [nodes], seeds }, () => undefined);
  const { user, system } = process.cpuUsage(before);
  before = process.cpuUsage();
  for (const summary of summaries) {
    process.send?.({ summary, cpu: (user + system) / 1e6 } satisfies Share);
  }
});
