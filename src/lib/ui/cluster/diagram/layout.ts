/** Where the columns and rows of the diagram are, in pixels, and which of them are in sight. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';

export const diagramRowHeight = 28;
/** The width of the column of timestamps, left of the first replica, in pixels. */
export const timeColumnWidth = 64;
const columnWidth = { min: 36, max: 150 } as const;

export interface DiagramColumns {
  /** The centre of each replica's column. */
  readonly x: ReadonlyMap<ReplicaId, number>;
  /** The distance between the centres of two adjacent columns. */
  readonly step: number;
  readonly width: number;
}

/** Lays out one column per seat within `width`. Columns have a minimum width, so many seats may exceed `width`. */
export function layoutDiagramColumns(seats: readonly ReplicaId[], width: number): DiagramColumns {
  const share = (width - timeColumnWidth) / Math.max(1, seats.length);
  const step = Math.min(columnWidth.max, Math.max(columnWidth.min, share));
  const x = new Map(seats.map((seat, i) => [seat, timeColumnWidth + (i + 0.5) * step]));
  return { x, step, width: timeColumnWidth + seats.length * step };
}

export const rowCentreY = (row: number): number => (row + 0.5) * diagramRowHeight;

/** The part of `sorted` whose rows are in [first, last]. */
export function itemsInRowRange<T extends { readonly row: number }>(
  sorted: readonly T[],
  first: number,
  last: number,
): readonly T[] {
  return sorted.slice(firstIndexAtRow(sorted, first), firstIndexAtRow(sorted, last + 1));
}

/** The index of the first element with at least this `row`. */
export function firstIndexAtRow(sorted: readonly { readonly row: number }[], row: number): number {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((sorted[middle]?.row ?? Infinity) < row) low = middle + 1;
    else high = middle;
  }
  return low;
}
