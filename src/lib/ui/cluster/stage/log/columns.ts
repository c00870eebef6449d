/** How the log table shares its width between the commands and the replicas. All widths are in px. */

export interface LogColumns {
  readonly indexPx: number;
  /** The minimum width of the command column. It also gets any width that the replicas' columns do not use. */
  readonly commandPx: number;
  /** The width of each replica's column. If the columns do not all fit, the table scrolls sideways. */
  readonly cellPx: number;
  /** Whether the names are written vertically, because their columns are too narrow. */
  readonly isUpright: boolean;
  /** Whether a cell is so narrow that its value label goes below the term instead of beside it. */
  readonly isStacked: boolean;
  /** The length of the longest word that fits into a cell. */
  readonly charactersMax: number;
}

/** The mean width of a letter or a digit in a cell. */
const characterPx = 6.3;
/** The range of a cell's width: from enough for a term, to enough for a term and a word. */
const cellPxRange = { min: 24, max: 84 };
/** From this cell width on, a name is truncated rather than rotated, and a word fits beside the term. */
const roomyCellPx = 60;

/**
 * Computes the column widths of the log table.
 * @param highest the highest index in the table, and its longest term label
 */
export function logColumns(
  tablePx: number,
  names: readonly string[],
  highest: { readonly index: number; readonly mark: string },
): LogColumns {
  const pxOf = (text: string): number => Math.ceil(text.length * characterPx);
  const indexPx = pxOf(String(highest.index).padEnd(2)) + 12;
  const commandPx = tablePx < 420 ? 104 : 150;
  const sharePx = Math.floor((tablePx - indexPx - commandPx) / Math.max(1, names.length));
  const leastPx = Math.max(cellPxRange.min, pxOf(highest.mark) + 10);
  // Let cells grow with the table: in a wide table, narrow cells would be far from their commands.
  const mostPx = Math.max(cellPxRange.max, Math.floor(tablePx / 7));
  const cellPx = Math.min(mostPx, Math.max(leastPx, sharePx));
  const isStacked = cellPx < roomyCellPx;
  const isUpright = isStacked && names.some((name) => pxOf(name) + 5 > cellPx);
  const charactersMax = Math.floor(
    (cellPx - 5 - (isStacked ? 0 : pxOf(highest.mark) + 4)) / characterPx,
  );
  return { indexPx, commandPx, cellPx, isUpright, isStacked, charactersMax };
}
