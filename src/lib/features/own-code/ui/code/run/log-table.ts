/** The logs of a step as a table that stays small, however many replicas and entries a run has. */
import { commonLogPrefixLength } from '#features/own-code/judge/checks/checked-call.ts';
import type { TracedReplica } from '#features/own-code/judge/run-trace.ts';
import type { RunFrame } from './frames.ts';
import { isCrowded } from './ring-layout.ts';

export interface RunLogRow extends Pick<TracedReplica, 'log' | 'committed'> {
  /** The ids of the replicas in this row. In a crowded cluster, replicas with equal rows share one row. */
  readonly replicas: number[];
  /** The number of entries that the step left unchanged. `oldLength` is the log's length before the step. */
  readonly kept: number;
  readonly oldLength: number;
}

/** The longest log that is shown in full. Longer logs show only the entries near an end, a commit index or a divergence. */
const wholeLengthMax = 40;
const near = [-1, 0, 1, 2];
const columnsMax = 150;

const isSameRow = (a: RunLogRow, b: RunLogRow): boolean =>
  a.committed === b.committed &&
  a.kept === b.kept &&
  a.oldLength === b.oldLength &&
  commonLogPrefixLength(a.log, b.log) === Math.max(a.log.length, b.log.length);

export function logRowsOf({ step, before }: RunFrame): RunLogRow[] {
  const rows: RunLogRow[] = [];
  for (const [i, { log, committed }] of step.replicas.entries()) {
    const old = before[i]?.log ?? log;
    const kept = commonLogPrefixLength(old, log);
    const row = { replicas: [i + 1], log, committed, kept, oldLength: old.length };
    const same = isCrowded(step.replicas.length) && rows.find((other) => isSameRow(other, row));
    if (same) same.replicas.push(i + 1);
    else rows.push(row);
  }
  return rows;
}

/** The log indices that get a column, ascending. `null` stands for a gap. */
export function logColumnsOf(rows: readonly RunLogRow[]): (number | null)[] {
  const ends = rows.flatMap(({ log, committed, kept, oldLength }, i) => [
    log.length,
    committed,
    kept,
    oldLength,
    commonLogPrefixLength(log, rows[i - 1]?.log ?? []),
  ]);
  const length = Math.max(1, ...rows.flatMap(({ log, oldLength }) => [log.length, oldLength]));
  if (length <= wholeLengthMax) return Array.from({ length }, (_, i) => i + 1);
  const indices = [...new Set(ends.flatMap((end) => near.map((offset) => end + offset)))]
    .filter((index) => index >= 1 && index <= length)
    .sort((a, b) => a - b)
    .slice(-columnsMax);
  return indices.flatMap((index, i) => (index > (indices[i - 1] ?? 0) + 1 ? [null, index] : index));
}
