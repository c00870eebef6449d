/** The tables that every protocol has on a wall, and how a table fits many seats. */
import type { InstanceSpec } from '#protocols/shared/contract/instances.ts';
import { noCommandLabel } from '#ui/cluster/model/batch-text.ts';
import { instanceRows } from '#ui/cluster/model/consensus-instances.ts';
import type { SeatView } from '#runtime/cluster/seat-view.ts';
import { filteredValueColour } from '#ui/cluster/model/value-labels.ts';
import type { ProtocolUi } from '#ui/cluster/protocols/protocol-ui.ts';
import {
  wallBatchCell,
  wallTextCell,
  type WallCell,
  type WallTableInput,
  type WallTable,
} from '#ui/cluster/protocols/wall-table.ts';
import {
  logRows,
  notStoredReasonAt,
  type LogCell,
  type LogRow,
} from '#ui/cluster/stage/log/log-rows.ts';
import { logTailMax } from '#protocols/shared/contract/display/summary.ts';

const factsMax = 7;
/** The number of rows that every wall can show, even with many seats. */
const factsMin = 4;

function decisionsTable({ seats }: WallTableInput, { values }: InstanceSpec): WallTable {
  const facts = instanceRows(seats, factsMax)
    .toReversed()
    .map(({ instance, cells }) => ({
      head: `${instance}`,
      cells: cells.map((cell): WallCell | null => {
        const bit = cell?.decision ?? cell?.input ?? null;
        if (bit === null) return null;
        const state = cell?.decision === null ? 'open' : 'done';
        return { text: values[bit], state, colour: filteredValueColour(values[bit]) };
      }),
    }));
  const note = facts.length > 0 ? 'Solid: decided. Dashed: only its wish.' : 'Nothing yet.';
  return { title: 'What each has decided', facts, note };
}

/** Converts a log cell to a wall cell; `null` only if the log of `seat` does not reach `index`. */
function logCellOf(cell: LogCell, seat: SeatView | undefined, index: number): WallCell | null {
  if (cell.kind === 'none' || !seat) return null;
  const state = cell.committed ? 'done' : 'open';
  if (cell.kind === 'older')
    return wallTextCell(isCompacted(seat, index) ? 'snapshot' : '…', state);
  const { kind, batch } = cell.entry;
  if (kind === 'noop') return wallTextCell(noCommandLabel, state);
  const notStored = notStoredReasonAt(seat, index);
  if (notStored)
    return wallTextCell(notStored === 'only in memory' ? 'not on disk' : 'lost', 'fault');
  return kind === 'config' ? wallTextCell('new members', state) : wallBatchCell(batch, state);
}

/** The newest of `rows` that have a command. The `conflict` row is always included. */
function rowsToShow(rows: readonly LogRow[], conflict: LogRow | undefined): readonly LogRow[] {
  const known = rows.filter(({ versions }) => versions.some(({ kind }) => kind !== 'noop'));
  if (conflict) {
    const newest = known
      .slice(-factsMin)
      .map((row) => (row.index === conflict.index ? conflict : row));
    return newest.includes(conflict) ? newest : [conflict, ...newest.slice(1)];
  }
  // Just after a checkpoint, all entries are compacted. Keep one such row to show each replica's progress.
  const forgotten = rows.findLast(({ versions }) => versions.length === 0);
  return known.length === 0 && forgotten ? [forgotten] : known.slice(-factsMax);
}

/** The newest entries of all logs, with a row for each index. `conflict` is the row on which the logs differ. */
export function wallLogsTable(
  given: WallTableInput,
  { instances }: ProtocolUi,
  conflict?: LogRow,
): WallTable {
  if (instances) return decisionsTable(given, instances);
  const { seats } = given;
  const rows = logRows(seats, logTailMax);
  const shown = rowsToShow(rows, conflict);
  const facts = shown.map((row) => ({
    head: row === conflict ? `${row.index} ≠` : `${row.index}`,
    cells: row.cells.map((cell, i) => logCellOf(cell, seats[i], row.index)),
  }));
  const title = conflict
    ? `The committed entries in row ${conflict.index} differ`
    : 'The log of each replica';
  return { title, facts, note: noteOn(shown, rows, seats) };
}

const isCompacted = ({ summary }: SeatView, index: number): boolean =>
  index <= (summary?.snapshotIndex ?? 0);

/** The sentences below the table. `rows` are the newest rows of the logs, and the table has those in `shown`. */
function noteOn(shown: readonly LogRow[], rows: readonly LogRow[], seats: readonly SeatView[]) {
  const [oldest] = shown;
  if (!oldest) return (rows[0]?.index ?? 1) === 1 ? 'No command yet.' : 'No new command.';
  const hasSnapshot = seats.some(
    (seat, i) => oldest.cells[i]?.kind === 'older' && isCompacted(seat, oldest.index),
  );
  const key = 'Solid: committed. Dashed: it waits.';
  return hasSnapshot ? `${key} A snapshot keeps only the result of old commands.` : key;
}

export interface WallGridRow {
  readonly head: string;
  readonly cells: readonly (WallCell | null)[];
}

/** A wall table as it is drawn: the column headers, and the rows below them. */
export interface WallGrid {
  readonly heads: readonly string[];
  readonly lines: readonly WallGridRow[];
  readonly isBySeat: boolean;
}

/** The most columns and rows that fit beside the ring. */
const columnsMax = 5;
const linesMax = 9;

/** Gives each seat a column or, with more seats, a row. In a large cluster, seats with equal cells share a row. */
export function wallGridOf({ facts }: WallTable, names: readonly string[]): WallGrid {
  if (names.length <= columnsMax) return { heads: names, lines: facts, isBySeat: false };
  const shown = facts.slice(1 - columnsMax);
  const all = names.map((head, i) => ({ head, cells: shown.map(({ cells }) => cells[i] ?? null) }));
  const groups = new Map<string, WallGridRow[]>();
  for (const [i, line] of all.entries()) {
    const key = all.length > linesMax ? JSON.stringify(line.cells) : `${i}`;
    groups.set(key, [...(groups.get(key) ?? []), line]);
  }
  const lines = [...groups.values()]
    .sort((a, b) => b.length - a.length)
    .map((group) => ({
      head: group.length > 1 ? `${group.length} replicas` : (group[0]?.head ?? ''),
      cells: group[0]?.cells ?? [],
    }));
  return { heads: shown.map(({ head }) => head), lines, isBySeat: true };
}
