/**
 * Prepared runs at the limits of a room: slow paces, large clusters, long logs and large commands. They take many calls, so
 * they follow the other prepared runs of their stage, and small clusters come before large ones.
 */
import { limits } from '#protocols/shared/contract/limits.ts';
import { judgedRunLimits, type StageNumber } from '../run-schema.ts';
import { fromBothEnds, leaderLeaves } from './prepared-elections.ts';
import { blackout, electWithoutFaults } from './prepared-logs.ts';
import {
  templatesForClusterSizes,
  type ScheduleBuilder,
  type ScheduleTemplate,
} from './schedule-builder.ts';

const { replicasMax } = judgedRunLimits;
/** A log length at which the entries do not fit into one Append, even after the leader has sent a first batch. */
const longLog = limits.entriesPerAppendMax + 16;

const bareMajorityWith = (run: ScheduleBuilder, id: number): number[] =>
  [id, ...run.enoughOf(fromBothEnds(run.othersThan(id)))].sort((a, b) => a - b);

/** The votes arrive one by one, and each of them twice. Then the voter with the highest number wins in the same way. */
function countedVotes(run: ScheduleBuilder): void {
  for (const candidate of [1, run.ids.length]) {
    run.stand(candidate);
    for (const voter of fromBothEnds(run.othersThan(candidate))) {
      const vote = run.ask(candidate, voter);
      run.deliver(vote);
      if (!run.leads(candidate)) run.deliver(vote);
    }
  }
}

/** Every follower lacks many entries at a heartbeat. A bare majority must commit them before the others answer. */
function slowHalf(run: ScheduleBuilder): void {
  electWithoutFaults(run);
  run.write(1, 12);
  run.wait(1);
  run.heal({ among: bareMajorityWith(run, 1), keepsMessages: true });
  run.heal({ keepsMessages: true });
}

function steadyWrites(run: ScheduleBuilder): void {
  run.heal({ keepsMessages: true, measuresCost: true });
}

/** The leader gets a long log before any follower answers. */
function longBurst(run: ScheduleBuilder): void {
  run.elect(1);
  run.write(1, longLog);
  run.wait(1);
}

/** Two bare majorities work one after the other, and then all logs must become equal. */
function changingMajority(run: ScheduleBuilder): void {
  run.elect(1);
  run.write(1, 3);
  run.heal({ among: bareMajorityWith(run, 1) });
  run.write(1);
  const last = run.ids.length;
  run.heal({ among: [...run.enoughOf(run.ids.slice(1, -1)), last] });
  run.heal();
}

/** The commands exceed a room's message size limit, so the followers get only the first entries of each Append. */
function largeCommands(run: ScheduleBuilder): void {
  run.elect(1);
  run.writeLarge(1, 10);
  run.heal();
}

/**
 * Two long logs conflict from their first entry on. The leader must step back from the end, and then commits all
 * entries at once.
 */
function longConflict(run: ScheduleBuilder): void {
  run.elect(1);
  run.write(1, longLog);
  run.elect(2, [3]);
  run.write(2, longLog);
  run.elect(3, []);
  run.elect(2, [3]);
  run.heal({ among: [1, 2] });
}

/** A long log is committed, and committed again after a crash. Then a follower that has none of it is needed. */
function longRestart(run: ScheduleBuilder): void {
  run.elect(1);
  run.write(1, longLog);
  run.heal({ among: [1, 2] });
  run.restart(2);
  run.heal({ among: [2, 3] });
}

export const extremeSchedules: Readonly<Record<Exclude<StageNumber, 1>, ScheduleTemplate[]>> = {
  2: [
    ...templatesForClusterSizes([6, 7, 10, 16, replicasMax - 1, replicasMax], countedVotes),
    { replicas: 6, pace: 'wifi', build: leaderLeaves },
    { replicas: 9, pace: 'lecture', build: leaderLeaves },
  ],
  3: [
    { replicas: 3, build: steadyWrites },
    { replicas: 6, pace: 'lecture', build: slowHalf },
    ...templatesForClusterSizes([7, 12, replicasMax], slowHalf),
    { replicas: 3, build: longBurst },
  ],
  4: [
    { replicas: 4, pace: 'lecture', build: changingMajority },
    ...templatesForClusterSizes([10, replicasMax], changingMajority),
    { replicas: 3, build: largeCommands },
    { replicas: 3, build: longConflict },
  ],
  5: [
    { replicas: 12, pace: 'wifi', build: blackout(1) },
    { replicas: 3, build: longRestart },
  ],
};
