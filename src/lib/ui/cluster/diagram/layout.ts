/** Where the columns and rows of the diagram are, in pixels, and which of them are in sight. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';

export const rowHeight = 28;
/** Left of the first column, for the times. */
export const timesWidth = 64;
const columnWidth = { min: 36, max: 150 } as const;

export interface Columns {
  /** The centre of each replica's column. */
  readonly x: ReadonlyMap<ReplicaId, number>;
  /** Between two columns. */
  readonly step: number;
  readonly width: number;
}

/** Spreads `seats` over `width`. With many of them, the diagram is wider than that. */
export function columnsOf(seats: readonly ReplicaId[], width: number): Columns {
  const share = (width - timesWidth) / Math.max(1, seats.length);
  const step = Math.min(columnWidth.max, Math.max(columnWidth.min, share));
  const x = new Map(seats.map((seat, i) => [seat, timesWidth + (i + 0.5) * step]));
  return { x, step, width: timesWidth + seats.length * step };
}

export const yOf = (row: number): number => (row + 0.5) * rowHeight;

/** The part of `sorted` whose rows are in [first, last]. */
export function rowsBetween<T extends { readonly row: number }>(
  sorted: readonly T[],
  first: number,
  last: number,
): readonly T[] {
  return sorted.slice(placeOf(sorted, first), placeOf(sorted, last + 1));
}

/** The index of the first element with at least this `row`. */
export function placeOf(sorted: readonly { readonly row: number }[], row: number): number {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((sorted[middle]?.row ?? Infinity) < row) low = middle + 1;
    else high = middle;
  }
  return low;
}
