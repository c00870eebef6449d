/**
 * Helpers for steps that run a scenario first without a safety rule, and then with it. In these scenarios, two writes
 * ("pizza" and "soup") compete for one log slot.
 */
import type { ClientCommand } from '#runtime/controls/actions.ts';
import type { ObservedCluster, ReportedReplica } from '../lesson.ts';
import {
  formatLogEntry,
  markedCell,
  valueCell,
  type SeatRow,
  type StepPicture,
} from './step-picture.ts';
import { logSeatRows, seatTable } from './tables.ts';

/** The two writes of these scenarios. A lesson that uses them lists them in its `commands`. */
export const pizzaAndSoupCommands: readonly ClientCommand[] = ['pizza', 'soup'].map((value) => ({
  op: 'put',
  key: 'x',
  value,
}));

/** The first write in a replica's log; empty unless that write is committed. */
export function firstCommittedWrite({ log, indexes, committed }: ReportedReplica): string {
  const first = log.findIndex((entry) => entry !== '');
  return (indexes[first] ?? Infinity) <= committed ? formatLogEntry(log[first] ?? '') : '';
}

/** A table with the rows of `causes`, and then a row called `label` for the first log index that has a write. */
export function causesAboveFirstWrite(
  observed: ObservedCluster,
  title: string,
  causes: readonly SeatRow[],
  label: string,
): StepPicture {
  const [first] = logSeatRows(observed, { mark: ['pizza', 'soup'] });
  const cellOf: SeatRow['cellOf'] = (one) => {
    const cell = first?.cellOf(one);
    if (!cell?.isValue) return cell ?? null;
    if (cell.state === 'lost') return cell;
    // Leave out the value that this entry replaced, since the rows above show it.
    const now = markedCell(valueCell(cell.text, cell.state));
    return { ...now, note: cell.state === 'done' ? 'committed' : 'stored' };
  };
  return {
    hasRing: false,
    hasConvictions: false,
    panels: [seatTable(title, [...causes, { ...first, label, cellOf }])],
  };
}
