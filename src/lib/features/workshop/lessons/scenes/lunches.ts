/** The picture of the first lessons: the order of the writes in each log, and the lunch that follows from it. */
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

/** The logs, and under them the lunch that each replica has now. */
export const lunchOrderTable = (observed: ObservedCluster): StepTable =>
  seatTable('', [
    ...orderedWriteRows(observed),
    {
      label: hasRoom(observed) ? 'lunch now' : 'now',
      cellOf: ({ store: { lunch } }) => (lunch ? markedCell(valueCell(lunch)) : null),
    },
  ]);
