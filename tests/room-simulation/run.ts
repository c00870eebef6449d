/** `npm run lab -- fuzz-rooms`: simulates whole rooms by seed, or plays one plan. */
import { randomInt } from 'node:crypto';
import { BadArguments, print, printLines, showProgress } from '#cli/command.ts';
import { oneOf, type SeedRange } from '#cli/options.ts';
import { workOver } from '#cli/simulation/jobs.ts';
import { roomProtocolNames } from '#protocols/registry.ts';
import {
  failureLines,
  progressLine,
  reportOf,
  type CampaignOptions,
  type SeedOutcome,
} from './fuzzer/campaign.ts';
import { planOfText } from './fuzzer/plan.ts';
import { playPlan, playSeed, type RoomRun } from './fuzzer/play.ts';

interface FuzzRoomsOptions {
  readonly seeds?: SeedRange;
  readonly count: number;
  readonly acts: number;
  readonly protocol?: string;
  readonly jobs: number;
  readonly shrink: boolean;
  readonly plan?: string;
  readonly verbose?: boolean;
}

function reportRun(run: RoomRun): number {
  if (run.failure) failureLines(run).forEach(print);
  print(`run ${run.digest}: ${run.failure ? 'FAILED' : 'the room has kept its promises'}`);
  return run.failure ? 1 : 0;
}

async function playCampaign(
  [first, last]: SeedRange,
  jobs: number,
  config: CampaignOptions,
): Promise<number> {
  const seeds = Array.from({ length: last - first + 1 }, (_, i) => first + i);
  const outcomes: SeedOutcome[] = [];
  const worker = new URL('./fuzzer/job.ts', import.meta.url);
  const count = (): string => `${outcomes.length} of ${seeds.length}`;
  print(`Seeds ${first}..${last}`);
  showProgress(`${count()} rooms`);
  await workOver(
    { jobs: Math.min(jobs, seeds.length), worker, config },
    seeds.values(),
    (outcome: SeedOutcome) => {
      outcomes.push(outcome);
      showProgress(`${count()} rooms`);
      print(`${count()}: ${progressLine(outcome)}`);
      for (const line of outcome.failure ?? []) print(`    ${line}`);
    },
  );
  const { lines, hasPassed } = reportOf(outcomes);
  lines.forEach(print);
  return hasPassed ? 0 : 1;
}

function freshSeeds(count: number): SeedRange {
  const first = randomInt(1_000_000, 1_000_000_000);
  return [first, first + count - 1];
}

/** Resolves to the exit status. */
export async function fuzzRooms(options: FuzzRoomsOptions): Promise<number> {
  const { acts, plan, verbose, seeds = freshSeeds(options.count) } = options;
  const protocol =
    options.protocol === undefined
      ? undefined
      : oneOf('--protocol', options.protocol, roomProtocolNames);
  const narrate = verbose ? printLines : undefined;
  if (plan !== undefined) return reportRun(await playPlan(planOfText(plan), narrate));
  if (!verbose) {
    return playCampaign(seeds, options.jobs, { acts, protocol, shrinks: options.shrink });
  }
  if (seeds[0] !== seeds[1]) {
    throw new BadArguments('--verbose needs --plan, or one seed such as --seeds 7.');
  }
  return reportRun(await playSeed(seeds[0], { acts, protocol }, narrate));
}
