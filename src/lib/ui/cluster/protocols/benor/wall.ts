/** For a wall: what each replica wants, and what it waits for. */
import { detailOf } from '#protocols/benor/summary.ts';
import type { Bit } from '#protocols/shared/contract/instances.ts';
import { begunBy, instanceRows } from '#ui/cluster/model/instances.ts';
import { isAlive } from '#ui/cluster/model/seat.ts';
import { colourOf } from '#ui/cluster/model/values.ts';
import { wordCell, type WallCell, type WallTableOf } from '#ui/cluster/protocols/wall-table.ts';
import { doingOf, wordOf } from './room.ts';

const bitCell = (bit: Bit | null | undefined, state: WallCell['state']): WallCell | null =>
  bit === null || bit === undefined
    ? null
    : { text: wordOf(bit), state, colour: colourOf(wordOf(bit)) };

export const wallTable: WallTableOf = ({ seats }) => {
  const [row] = instanceRows(seats, 1);
  if (!row) return null;
  const undecided = seats.map((seat, i) =>
    isAlive(seat) && (row.cells[i]?.decision ?? null) === null ? seat.summary : null,
  );
  const wishes = undecided.map((summary) => {
    const isOpen = begunBy(summary).at(-1) === summary?.instances?.open;
    return isOpen ? summary?.instances?.open.value : null;
  });
  const coins = undecided.map((summary, i) =>
    summary && detailOf(summary)?.hasFlipped ? bitCell(wishes[i], 'open') : null,
  );
  const doings = undecided.map((summary) => summary && wordCell(doingOf(summary, row.instance)));
  return {
    title: 'The newest decision',
    facts: [
      { head: 'Began with', cells: row.cells.map((cell) => bitCell(cell?.input, 'open')) },
      { head: 'Its coin', cells: coins },
      { head: 'Now', cells: doings },
      { head: 'Decided', cells: row.cells.map((cell) => bitCell(cell?.decision, 'done')) },
    ],
    note: 'Without a majority for one value, each flips its own coin, and all try again.',
  };
};
