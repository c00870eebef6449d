/** For a wall: the shares of one coin, and what each replica made of it. */
import { wordCell, type WallTableOf } from '#ui/cluster/protocols/wall-table.ts';
import { envelopeSentence, outcomeOf, roundsOf, wordFor } from './rounds.ts';

const shareCells = {
  given: wordCell('given', 'done'),
  false: wordCell('false', 'fault'),
  missing: null,
} as const;

export const wallTable: WallTableOf = ({ seats, knows }) => {
  const shown = roundsOf(seats)?.shown;
  if (!shown) return null;
  const { round, envelope, binding } = shown;
  const honest = shown.cells.map((cell, i) => (seats[i]?.liar ? undefined : cell));
  const votes = honest.map((cell) => {
    const [one, other] = cell?.left ?? [];
    return one === undefined ? null : wordCell(other === undefined ? wordFor(one) : 'both', 'open');
  });
  const outcomes = honest.map((cell) => {
    if (!cell || cell.coin === null) return null;
    const { verb, word } = outcomeOf(cell.left, cell.coin);
    return wordCell(`${verb} ${word}`, verb === 'decides' ? 'done' : 'open');
  });
  const coin = envelopeSentence(envelope);
  return {
    title: knows('round') ? `Round ${round}. ${coin}` : coin,
    facts: [
      { head: 'Saw votes for', cells: votes },
      { head: 'Its share', cells: envelope.seals.map(({ share }) => shareCells[share]) },
      { head: 'So it', cells: outcomes },
    ],
    note: binding.text,
  };
};
