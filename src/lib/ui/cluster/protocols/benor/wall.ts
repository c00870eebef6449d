/** Ben-Or's table for the wall: the value that each replica prefers, and what it waits for. */
import { detailOf } from '#protocols/benor/summary.ts';
import type { Bit } from '#protocols/shared/contract/instances.ts';
import { startedInstancesOf, instanceRows } from '#ui/cluster/model/consensus-instances.ts';
import { isSeatAlive } from '#runtime/cluster/seat-view.ts';
import { filteredValueColour } from '#ui/cluster/model/value-labels.ts';
import {
  wallTextCell,
  type WallCell,
  type WallTableBuilder,
} from '#ui/cluster/protocols/wall-table.ts';
import { describeReplicaStep, bitLabel } from './phases.ts';

const bitCell = (bit: Bit | null | undefined, state: WallCell['state']): WallCell | null =>
  bit === null || bit === undefined
    ? null
    : { text: bitLabel(bit), state, colour: filteredValueColour(bitLabel(bit)) };

export const buildWallTable: WallTableBuilder = ({ seats }) => {
  const [row] = instanceRows(seats, 1);
  if (!row) return null;
  const undecided = seats.map((seat, i) =>
    isSeatAlive(seat) && (row.cells[i]?.decision ?? null) === null ? seat.summary : null,
  );
  const preferences = undecided.map((summary) => {
    const isOpen = startedInstancesOf(summary).at(-1) === summary?.instances?.open;
    return isOpen ? summary?.instances?.open.value : null;
  });
  const coins = undecided.map((summary, i) =>
    summary && detailOf(summary)?.hasFlipped ? bitCell(preferences[i], 'open') : null,
  );
  const steps = undecided.map(
    (summary) => summary && wallTextCell(describeReplicaStep(summary, row.instance)),
  );
  return {
    title: 'The newest decision',
    facts: [
      { head: 'Began with', cells: row.cells.map((cell) => bitCell(cell?.input, 'open')) },
      { head: 'Its coin', cells: coins },
      { head: 'Now', cells: steps },
      { head: 'Decided', cells: row.cells.map((cell) => bitCell(cell?.decision, 'done')) },
    ],
    note: 'Without a majority for one value, each flips its own coin, and all try again.',
  };
};
