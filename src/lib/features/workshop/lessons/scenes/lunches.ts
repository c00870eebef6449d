/** The picture of the first lessons: the order of the writes in each log, and the resulting value of the key `lunch`. */
import type { ObservedCluster } from '../lesson.ts';
import { markedCell, valueCell, type SeatRow, type StepTable } from './step-picture.ts';
import { logSeatRows, seatTable } from './tables.ts';

const ordinals = ['1st', '2nd', '3rd'];

/** Whether the table has space for long labels. With more seats, its columns are too narrow. */
const hasRoom = ({ seats }: ObservedCluster): boolean => seats <= 5;

/** Rows for up to three log indexes that hold a write, labelled 1st, 2nd and 3rd. */
export const orderedWriteRows = (
  observed: ObservedCluster,
  mark: readonly string[] = [],
): readonly SeatRow[] =>
  logSeatRows(observed, { mark })
    .filter(({ cellOf }) => observed.all.some((one) => cellOf(one)?.isValue))
    .map((row, i) => ({ ...row, label: `${ordinals[i]}${hasRoom(observed) ? ' in log' : ''}` }));

/** A table of the writes in each replica's log, with a last row for the current value of the key `lunch`. */
export const lunchOrderTable = (observed: ObservedCluster): StepTable =>
  seatTable('', [
    ...orderedWriteRows(observed),
    {
      label: hasRoom(observed) ? 'lunch now' : 'now',
      cellOf: ({ store: { lunch } }) => (lunch ? markedCell(valueCell(lunch)) : null),
    },
  ]);
