/** A screen that stands still in the past of a running room. */
import { expect, test } from 'vitest';
import { PictureHistory } from '#ui/screens/room/history.ts';
import { LookBack } from '#ui/cluster/time/look-back.svelte.ts';
import { entryOf, idOf, seatOf, summaryOf } from '../model/fixtures.ts';
import { busyRoom } from './busy-room.ts';

test('learns that an entry was removed later, without moving', () => {
  const history = new PictureHistory();
  const draw = (term: number, at: number): void => {
    const summary = summaryOf({ log: [entryOf(1, term)], lastIndex: 1, commitIndex: 0 });
    history.keep({ ...busyRoom(1), seats: [seatOf(0, { summary })] }, at, {});
  };
  draw(1, 1);
  const lookBack = new LookBack({ run: () => history.run, tell: () => undefined });
  lookBack.show(1);
  expect(lookBack.picture?.removed.get(idOf(0))).toEqual(new Map());
  draw(2, 501);
  lookBack.publish();
  expect(lookBack.picture?.removed.get(idOf(0))).toEqual(new Map([[1, 500]]));
  expect(lookBack.position).toBe(1);
  lookBack.close();
});
