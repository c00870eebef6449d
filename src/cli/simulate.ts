/** `npm run simulate`: runs the simulator over many seeds, or plays one script. */
import { writeFileSync } from 'node:fs';
import { print, runCommand, warn } from './command.ts';
import { simulateArguments, type SimulateArguments } from './simulation/arguments.ts';
import { campaign, explainFirst } from '#runtime/simulator/campaign.ts';
import { campaignOver } from './simulation/jobs.ts';
import { figuresOf, reportOf, type Spent } from './simulation/report.ts';
import { playScript } from './simulation/script-file.ts';
import type { RunSummary } from '#runtime/simulator/summary.ts';

const usage = `Usage: npm run simulate -- [options]

Simulates clusters under a virtual clock, with random faults, and checks every invariant of the
protocol after every step. A campaign of several seeds also fails if no run reaches one of the protocol's deep states.

  --protocol raft     the protocol
  --nodes 3,5         cluster sizes, one after the other
  --seeds 1..500      each seed is one run
  --events 20000      length of a run; in liveness mode, length of the phase with faults
  --mode safety       faults never stop; liveness: a core is healed and must converge; busy: clients write a lot,
                      and continue after the healing. By default, the seeds alternate between all three
  --outsiders away    liveness mode: machines outside the core are down or cut off; crashed: f are down, and
                      consecutive seeds try every combination of them. By default, some can still send or receive
  --bug NAME          runs the protocol with this planted bug
  --script FILE       plays a script instead of seeds, with the protocol that it names
  --seconds 5         processor time that the script may take
  --save FILE         writes the script of the first failure to this file
  --liars 2           number of liars; by default, a random number that the protocol tolerates
  --jobs 2            number of processes
  --switches A,B      turns on optional features of the protocol
  --tactics A,B       faults that look at the cluster (faults/tactics/strategy.ts), or none; by default, each seed draws its own
  --checkers off      turns the checkers off, to measure their cost
  --json              one JSON object instead of text`;

const reportEveryMs = 3_000;

async function main(args: readonly string[]): Promise<number> {
  const told = await simulateArguments(args);
  const begun = spent({ cpu: 0, wall: 0 });
  const ran = await run(told, args);
  const { summaries } = ran;
  const { cpu, wall } = spent(begun);
  const took = { cpu: cpu + ran.cpu, wall };
  const failure = summaries.flatMap(({ failures }) => failures)[0];
  if (told.save !== null && failure?.script) {
    writeFileSync(told.save, `${JSON.stringify(failure.script, null, 2)}\n`);
  }
  const figures = figuresOf(told, summaries, took);
  const lines = told.json ? [JSON.stringify(figures)] : reportOf(told, summaries, took);
  lines.forEach(print);
  return figures.failed > 0 ? 1 : 0;
}

/** Returns the summaries, and the processor time of other processes in seconds. */
async function run(
  told: SimulateArguments,
  args: readonly string[],
): Promise<{ readonly summaries: readonly RunSummary[]; readonly cpu: number }> {
  const { harness, bug, plan, checkers, played, seconds, jobs } = told;
  const options = { harness, bug, ...(checkers && { checkers }) };
  if (played) return { summaries: [await playScript(options, played.script, seconds)], cpu: 0 };
  const ran =
    jobs === 1
      ? { summaries: campaign(options, plan, reporter(told)), cpu: 0 }
      : await campaignOver(jobs, args, plan, reporter(told));
  for (const summary of ran.summaries) explainFirst(options, plan, summary);
  return ran;
}

/** Prints the progress from time to time. */
function reporter({ plan, json }: SimulateArguments): (summary: RunSummary) => void {
  let reported = Date.now();
  const total = plan.seeds[1] - plan.seeds[0] + 1;
  return ({ nodes, runs, events, failures }) => {
    if (json || Date.now() - reported < reportEveryMs) return;
    reported = Date.now();
    const failed = failures.length > 0 ? `, ${failures.length} failed` : '';
    warn(`${nodes} nodes: ${runs} of ${total} seeds, ${events} events${failed}`);
  };
}

/** Processor time and real time since `begun`, in seconds. */
function spent(begun: Spent): Spent {
  const { user, system } = process.cpuUsage();
  return { cpu: (user + system) / 1e6 - begun.cpu, wall: performance.now() / 1e3 - begun.wall };
}

await runCommand(usage, main);
