/** `npm run rooms`: simulates whole rooms by seed, or plays one plan. */
import { print, runCommand } from '#cli/command.ts';
import { workOver } from '#cli/simulation/jobs.ts';
import { roomsArguments, usage, type RoomsArguments } from './fuzzer/arguments.ts';
import { failureLines, progressLine, reportOf, type SeedOutcome } from './fuzzer/campaign.ts';
import { playPlan, playSeed } from './fuzzer/play.ts';

async function playOne(options: RoomsArguments): Promise<number> {
  const narrate = options.isVerbose ? (text: string) => text.split('\n').forEach(print) : undefined;
  const { plan, seeds } = options;
  const run = await (plan ? playPlan(plan, narrate) : playSeed(seeds[0], options, narrate));
  if (run.failure) failureLines(run).forEach(print);
  print(`run ${run.digest}: ${run.failure ? 'FAILED' : 'the room has kept its promises'}`);
  return run.failure ? 1 : 0;
}

async function playCampaign(
  { seeds: [first, last], jobs }: RoomsArguments,
  args: readonly string[],
): Promise<number> {
  const seeds = Array.from({ length: last - first + 1 }, (_, i) => first + i);
  const outcomes: SeedOutcome[] = [];
  const worker = new URL('./fuzzer/job.ts', import.meta.url);
  print(`Seeds ${first}..${last}`);
  await workOver(
    { jobs: Math.min(jobs, seeds.length), worker, args },
    seeds.values(),
    (outcome: SeedOutcome) => {
      print(`${outcomes.push(outcome)} of ${seeds.length}: ${progressLine(outcome)}`);
      for (const line of outcome.failure ?? []) print(`    ${line}`);
    },
  );
  const { lines, hasPassed } = reportOf(outcomes);
  lines.forEach(print);
  return hasPassed ? 0 : 1;
}

await runCommand(usage, (args) => {
  const options = roomsArguments(args);
  return options.plan || options.isVerbose ? playOne(options) : playCampaign(options, args);
});
