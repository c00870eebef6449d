/** For a wall: each seat's value of the newest keys, in the colour of its writer, and the lost writes. */
import { wallTextCell, type WallTableBuilder } from '#ui/cluster/protocols/wall-table.ts';
import { describeConvergence, storeKeyRows, lostWrites } from './store-copies.ts';

const rowsMax = 4;
const lossesMax = 2;
/** Keys are truncated to this many characters, so that they do not cover the values. */
const headCharactersMax = 10;

export const buildWallTable: WallTableBuilder = ({ seats, people }) => {
  const facts = storeKeyRows(seats, rowsMax, people).map(({ key, cells }) => ({
    head: key.length > headCharactersMax ? `${key.slice(0, headCharactersMax - 1)}…` : key,
    cells: cells.map((cell) => {
      if (typeof cell === 'string') return cell === 'absent' ? wallTextCell('–') : null;
      return { text: cell.value ?? 'deleted', state: 'plain', colour: cell.colour } as const;
    }),
  }));
  // Everybody reads the wall, so no write is called "your" write.
  const lost = lostWrites(
    seats.map((seat) => ({ ...seat, mine: false })),
    { ...people, isSelf: () => false },
  );
  const texts = lost.slice(0, lossesMax).map(({ text }) => text);
  const note =
    texts.length > 0
      ? `Acknowledged, and overwritten unseen. ${texts.join(' ')}`
      : `${describeConvergence(seats)} Each writer has a colour.`;
  const title = 'The copy of each replica';
  return { title, facts, note: facts.length > 0 ? note : 'Nothing is written yet.' };
};
