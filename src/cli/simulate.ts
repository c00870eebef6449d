/** `npm run synod -- simulate`: runs the simulator over many seeds, or plays one script. */
import { writeFileSync } from 'node:fs';
import { print, showProgress } from './command.ts';
import {
  simulateArguments,
  type SimulateArguments,
  type SimulateOptions,
} from './simulation/arguments.ts';
import { campaign, explainFirst } from '#runtime/simulator/campaign.ts';
import { campaignOver } from './simulation/jobs.ts';
import { figuresOf, reportOf, type Spent } from './simulation/report.ts';
import { playScript } from './simulation/script-file.ts';
import type { RunSummary } from '#runtime/simulator/summary.ts';

/** Resolves to the exit status. */
export async function runSimulate(given: SimulateOptions): Promise<number> {
  const told = await simulateArguments(given);
  const begun = spent({ cpu: 0, wall: 0 });
  const ran = await run(told, given);
  const { summaries } = ran;
  const { cpu, wall } = spent(begun);
  const took = { cpu: cpu + ran.cpu, wall };
  const failure = summaries.flatMap(({ failures }) => failures)[0];
  if (told.save !== null && failure?.script) {
    writeFileSync(told.save, `${JSON.stringify(failure.script, null, 2)}\n`);
  }
  const figures = figuresOf(told, summaries, took);
  const lines = given.json ? [JSON.stringify(figures)] : reportOf(told, summaries, took);
  lines.forEach(print);
  return figures.failed > 0 ? 1 : 0;
}

/** Returns the summaries, and the processor time of other processes in seconds. */
async function run(
  told: SimulateArguments,
  given: SimulateOptions,
): Promise<{ readonly summaries: readonly RunSummary[]; readonly cpu: number }> {
  const { harness, bug, plan, checkers, played, seconds } = told;
  const options = { harness, bug, ...(checkers && { checkers }) };
  if (played) return { summaries: [await playScript(options, played.script, seconds)], cpu: 0 };
  showProgress(`seeds ${plan.seeds.join('..')}`);
  const ran =
    given.jobs === 1
      ? { summaries: campaign(options, plan, reporter(told)), cpu: 0 }
      : await campaignOver(given, plan, reporter(told));
  for (const summary of ran.summaries.filter(({ failures }) => failures.length > 0)) {
    showProgress(`${summary.nodes} nodes: shrinking the first failure`);
    explainFirst(options, plan, summary);
  }
  return ran;
}

function reporter({ plan }: SimulateArguments): (summary: RunSummary) => void {
  const total = plan.seeds[1] - plan.seeds[0] + 1;
  return ({ nodes, runs, events, failures }) => {
    const failed = failures.length > 0 ? `, ${failures.length} failed` : '';
    showProgress(`${nodes} nodes: ${runs} of ${total} seeds, ${events} events${failed}`);
  };
}

/** Processor time and real time since `begun`, in seconds. */
function spent(begun: Spent): Spent {
  const { user, system } = process.cpuUsage();
  return { cpu: (user + system) / 1e6 - begun.cpu, wall: performance.now() / 1e3 - begun.wall };
}
