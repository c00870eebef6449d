/** The ballots of one slot for a wall. */
import {
  wallValueCell,
  wallTextCell,
  type WallTableBuilder,
} from '#ui/cluster/protocols/wall-table.ts';
import { ballotGridOf, currentSlotOf } from './ballot-grid.ts';

export const buildWallTable: WallTableBuilder = ({ seats, knows }) => {
  const slot = currentSlotOf(seats);
  if (slot === undefined) return null;
  const { rows, text } = ballotGridOf(seats, slot);
  const facts = rows.toReversed().map(({ ballot, owner, cells, chosen }) => ({
    head: knows('ballot') ? `Ballot ${ballot}: ${owner}` : `${owner} asks`,
    cells: cells.map(({ card, promise }) => {
      if (!card) return promise && wallTextCell('promised');
      const cell = wallValueCell(card, card === chosen ? 'done' : 'open');
      return card.text === 'a no-op' && !knows('no-op') ? { ...cell, text: 'nothing new' } : cell;
    }),
  }));
  const title = 'What each has promised and accepted';
  return { title: knows('slot') ? `${title} in slot ${slot}` : title, facts, note: text };
};
