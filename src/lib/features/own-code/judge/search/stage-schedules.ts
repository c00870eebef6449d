/** The runs of each stage, in the order in which they play. */
import { JudgedRunPlayer, type JudgedRunOutcome, type PlayedFiles } from '../playing/run-player.ts';
import type { StageNumber } from '../run-schema.ts';
import { ScheduleBuilder, type ScheduleTemplate } from './schedule-builder.ts';
import { faultFreeElectionSchedules, faultyElectionSchedules } from './prepared-elections.ts';
import { extremeSchedules } from './prepared-extremes.ts';
import { faultFreeLogSchedules, crashSchedules, faultyLogSchedules } from './prepared-logs.ts';
import { crashAfterDeliveries, buildRandomSchedule } from './random-tactics.ts';

/** A variant of `template` in which a follower crashes after each message that it gets. This exposes unpersisted state. */
const withCrashes = (template: ScheduleTemplate): ScheduleTemplate => ({
  ...template,
  build(run) {
    crashAfterDeliveries(run, 1_000, (id) => run.at(id).role === 'follower');
    template.build(run);
  },
});

export const preparedSchedules: Readonly<Record<StageNumber, readonly ScheduleTemplate[]>> = {
  1: faultFreeElectionSchedules,
  2: [...faultyElectionSchedules, ...extremeSchedules[2]],
  3: [...faultFreeLogSchedules, ...extremeSchedules[3]],
  4: [...faultyLogSchedules, ...extremeSchedules[4]],
  5: [
    ...crashSchedules,
    ...[...faultyElectionSchedules, ...faultyLogSchedules]
      .filter(({ replicas }) => replicas === 3)
      .map(withCrashes),
    ...extremeSchedules[5],
  ],
};

/**
 * The cluster sizes of the random runs. Small clusters give short runs, but some bugs need an even size, or two
 * followers that are not yet a majority.
 */
const randomSizes = [3, 5, 3, 4, 3, 5, 3, 4, 3, 5, 3, 6, 3, 5, 3, 4, 3, 7, 3, 4] as const;

/**
 * Spaces out the run seeds of different judge seeds, so that they do not overlap. It is odd, so every judge seed has a
 * different first run seed.
 */
const seedStride = 1_000_003;

/**
 * Plays one run of a stage.
 * @param index from 0. The prepared runs come first, and all later runs are random.
 * @param judgeSeed from 0 (which the page uses) to 2³¹ − 1. It decides the timers of all runs, and the steps of the
 * random ones.
 */
export function playStageRun(
  judged: PlayedFiles,
  stage: StageNumber,
  index: number,
  judgeSeed: number,
): JudgedRunOutcome {
  const seed = (judgeSeed * seedStride + index) % 2 ** 31;
  const random = {
    replicas: randomSizes[index % randomSizes.length] as number,
    build: buildRandomSchedule,
  };
  const { build, ...cluster } = preparedSchedules[stage][index] ?? random;
  const player = new JudgedRunPlayer(judged, { stage, seed, ...cluster });
  return player.play(() => build(new ScheduleBuilder(player)));
}
