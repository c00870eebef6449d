/** The Paxos table for the wall: what each acceptor has promised and accepted in the ballots of one slot. */
import { noCommandLabel } from '#ui/cluster/model/batch-text.ts';
import {
  wallValueCell,
  wallTextCell,
  type WallTableBuilder,
} from '#ui/cluster/protocols/wall-table.ts';
import { ballotGridOf, currentSlotOf } from './ballot-grid.ts';

export const buildWallTable: WallTableBuilder = ({ seats }) => {
  const slot = currentSlotOf(seats);
  if (slot === undefined) return null;
  const { rows, text } = ballotGridOf(seats, slot);
  const facts = rows.toReversed().map(({ ballot, owner, cells, chosen }) => ({
    head: `Ballot ${ballot}: ${owner}`,
    cells: cells.map(({ card, promise }) => {
      if (!card) return promise && wallTextCell('promised');
      const cell = wallValueCell(card, card === chosen ? 'done' : 'open');
      return card.text === 'a no-op' ? { ...cell, text: noCommandLabel } : cell;
    }),
  }));
  const note = text.replaceAll('a no-op', 'an entry without a command');
  return { title: `What each has promised and accepted in slot ${slot}`, facts, note };
};
