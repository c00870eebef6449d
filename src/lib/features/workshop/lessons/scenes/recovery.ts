/** Pictures of a replica that is behind, or has lost its state: what it gets, and whether it may vote. */
import { memberMentionOf } from '../lesson-run.ts';
import {
  countWordInLog,
  majorityValue,
  type ObservedCluster,
  type ReportedReplica,
} from '../lesson.ts';
import {
  markedCell,
  textCell,
  valueCell,
  type SeatRow,
  type StepPicture,
  type StepTable,
} from './step-picture.ts';

/** A replica's report at the end of the previous step; in the first step of a cluster, its current report. */
export const beforeStep = ({ historyOf }: ObservedCluster, one: ReportedReplica): ReportedReplica =>
  historyOf(one).findLast(({ endsStep }) => endsStep)?.replica ?? one;

/** An arrow to `one` from the leader that it followed when it got `value`. Empty unless that was in this step. */
function catchUpArrows(
  observed: ObservedCluster,
  one: ReportedReplica,
  value: string,
): NonNullable<StepPicture['arrows']> {
  const hasValue = (then: ReportedReplica): boolean => countWordInLog(then, value) > 0;
  if (hasValue(beforeStep(observed, one))) return [];
  const history = observed.historyOf(one).map(({ replica }) => replica);
  const since = history.slice(history.findLastIndex((then) => !hasValue(then)) + 1);
  const source = since.find(({ follows }) => follows !== null)?.follows;
  return observed.all
    .filter((other) => other !== one && source && other.name === memberMentionOf(source))
    .map((leader) => [leader, one, valueCell(value)]);
}

/** Draws `table`. If replica `one` received `value` in this step, adds an arrow from its leader and marks the cell. */
export function catchUpPicture(
  observed: ObservedCluster,
  table: StepTable,
  one: ReportedReplica,
  value: string,
): StepPicture {
  const arrows = catchUpArrows(observed, one, value);
  const rows = table.rows.map((row): SeatRow => ({
    ...row,
    cellOf: (seat) => {
      const cell = row.cellOf(seat);
      const isNew = arrows.length > 0 && seat === one && cell?.text === value;
      return isNew ? markedCell({ ...cell, note: 'copied' }) : cell;
    },
  }));
  return { panels: [{ ...table, rows }], arrows };
}

/**
 * A table row that shows whether each replica may vote: it must have a seat, and must not have lost its state. A change
 * in this step is highlighted.
 */
export function mayVoteRow(observed: ObservedCluster): SeatRow {
  const mayVote = (one: ReportedReplica, all: readonly ReportedReplica[]): boolean => {
    const voters = majorityValue(all, (other) => other.voters) ?? [];
    const hasSeat = voters.map(memberMentionOf).includes(one.name);
    return hasSeat && one.condition !== 'wiped' && !one.isRecovering;
  };
  const before = observed.all.map((one) => beforeStep(observed, one));
  // Ignore wiped replicas: their list of voters is stale.
  const now = observed.all.filter(({ condition }) => condition !== 'wiped');
  return {
    label: 'may vote',
    cellOf: (one) => {
      if (one.condition === 'crashed') return null;
      const couldVote = mayVote(beforeStep(observed, one), before);
      const hasForgotten = one.condition === 'wiped' || one.isRecovering;
      if (!mayVote(one, now))
        return markedCell(textCell('no', hasForgotten ? 'fault' : 'missing'), couldVote);
      return couldVote ? textCell('yes') : markedCell({ ...textCell('yes', 'done'), note: 'now' });
    },
  };
}
