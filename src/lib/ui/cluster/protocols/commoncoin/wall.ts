/** The table for the wall: the shares of one coin, and what each replica did once it was revealed. */
import { wallTextCell, type WallTableBuilder } from '#ui/cluster/protocols/wall-table.ts';
import { describeCoin, coinOutcomeOf, coinRoundsOf, bitLabel } from './rounds.ts';

const shareCells = {
  given: wallTextCell('given', 'done'),
  false: wallTextCell('false', 'fault'),
  missing: null,
} as const;

export const buildWallTable: WallTableBuilder = ({ seats }) => {
  const shown = coinRoundsOf(seats)?.shown;
  if (!shown) return null;
  const { round, envelope, binding } = shown;
  const honest = shown.cells.map((cell, i) => (seats[i]?.liar ? undefined : cell));
  const votes = honest.map((cell) => {
    const [one, other] = cell?.left ?? [];
    return one === undefined
      ? null
      : wallTextCell(other === undefined ? bitLabel(one) : 'both', 'open');
  });
  const outcomes = honest.map((cell) => {
    if (!cell || cell.coin === null) return null;
    const { verb, word } = coinOutcomeOf(cell.left, cell.coin);
    return wallTextCell(`${verb} ${word}`, verb === 'decides' ? 'done' : 'open');
  });
  return {
    title: `Round ${round}. ${describeCoin(envelope)}`,
    facts: [
      { head: 'Saw votes for', cells: votes },
      { head: 'Its share', cells: envelope.seals.map(({ share }) => shareCells[share]) },
      { head: 'So it', cells: outcomes },
    ],
    note: binding.text,
  };
};
