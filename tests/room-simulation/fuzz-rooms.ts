/** `npm run lab -- fuzz-rooms`: simulates whole rooms by seed, or plays one plan. */
import { BadArgumentsError, printLine, printLines, showProgress } from '#cli/command-support.ts';
import { parseChoiceOption, type SeedRange } from '#cli/options.ts';
import { runInProcessPool } from '#cli/simulation/process-pool.ts';
import { roomProtocolNames } from '#protocols/registry.ts';
import {
  excusesText,
  failureLines,
  progressLine,
  campaignReportOf,
  type CampaignOptions,
  type SeedOutcome,
} from './fuzzer/campaign.ts';
import { parseFuzzPlan } from './fuzzer/plan.ts';
import { playFuzzPlan, playFuzzSeed, type FuzzRunResult } from './fuzzer/play-plan.ts';
import { freshSeeds, seedsIn } from './seeds.ts';
import { venueNames } from './world/venue.ts';

interface FuzzRoomsOptions {
  readonly seeds?: SeedRange;
  readonly count: number;
  readonly acts: number;
  readonly protocol?: string;
  readonly venue?: string;
  readonly script?: boolean;
  readonly groups?: boolean;
  readonly jobs: number;
  readonly shrink: boolean;
  readonly plan?: string;
  readonly verbose?: boolean;
}

function reportRun(run: FuzzRunResult): number {
  if (run.failure) failureLines(run).forEach(printLine);
  const verdict = run.failure ? 'FAILED' : 'the room has kept its promises';
  printLine(`run ${run.digest}: ${verdict}${excusesText(run)}`);
  return run.failure ? 1 : 0;
}

async function playCampaign(
  [first, last]: SeedRange,
  jobs: number,
  config: CampaignOptions,
): Promise<number> {
  const seeds = seedsIn([first, last]);
  const outcomes: SeedOutcome[] = [];
  const worker = new URL('./fuzzer/job.ts', import.meta.url);
  const count = (): string => `${outcomes.length} of ${seeds.length}`;
  printLine(`Seeds ${first}..${last}`);
  showProgress(`${count()} rooms`);
  await runInProcessPool(
    { jobs: Math.min(jobs, seeds.length), worker, config },
    seeds.values(),
    (outcome: SeedOutcome) => {
      outcomes.push(outcome);
      showProgress(`${count()} rooms`);
      printLine(`${count()}: ${progressLine(outcome)}`);
      for (const line of outcome.failure ?? []) printLine(`    ${line}`);
    },
  );
  const { lines, hasPassed } = campaignReportOf(outcomes);
  lines.forEach(printLine);
  return hasPassed ? 0 : 1;
}

/** Resolves to the exit status. */
export async function fuzzRooms(options: FuzzRoomsOptions): Promise<number> {
  const { acts, plan, verbose, seeds = freshSeeds(options.count) } = options;
  const protocol =
    options.protocol === undefined
      ? undefined
      : parseChoiceOption('--protocol', options.protocol, roomProtocolNames);
  const venue =
    options.venue === undefined
      ? undefined
      : parseChoiceOption('--venue', options.venue, venueNames);
  const room = { acts, protocol, venue, hasScript: options.script, hasGroups: options.groups };
  const narrate = verbose ? printLines : undefined;
  if (plan !== undefined) return reportRun(await playFuzzPlan(parseFuzzPlan(plan), narrate));
  if (!verbose) {
    return playCampaign(seeds, options.jobs, { ...room, shrinks: options.shrink });
  }
  if (seeds[0] !== seeds[1]) {
    throw new BadArgumentsError('--verbose needs --plan, or one seed such as --seeds 7.');
  }
  return reportRun(await playFuzzSeed(seeds[0], room, narrate));
}
