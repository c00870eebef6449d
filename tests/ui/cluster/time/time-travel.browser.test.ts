/** A screen that stands still in the past of a running room. */
import { expect, test } from 'vitest';
import { PictureHistory } from '#ui/screens/room/picture-history.ts';
import { TimeTravel } from '#ui/cluster/time/time-travel.svelte.ts';
import { logEntryFixture, testMemberId, seatFixture, summaryFixture } from '../model/fixtures.ts';
import { busyRoomPicture } from './busy-room-fixture.ts';

test('learns that an entry was removed later, without moving', () => {
  const history = new PictureHistory();
  const draw = (term: number, at: number): void => {
    const summary = summaryFixture({
      log: [logEntryFixture(1, term)],
      lastIndex: 1,
      commitIndex: 0,
    });
    history.keep({ ...busyRoomPicture(1), seats: [seatFixture(0, { summary })] }, at, []);
  };
  draw(1, 1);
  const timeTravel = new TimeTravel({
    run: () => history.filteredBy((data) => data),
    broadcast: () => undefined,
  });
  timeTravel.show(1);
  expect(timeTravel.picture?.removed.get(testMemberId(0))).toEqual(new Map());
  draw(2, 501);
  timeTravel.publish();
  expect(timeTravel.picture?.removed.get(testMemberId(0))).toEqual(new Map([[1, 500]]));
  expect(timeTravel.position).toBe(1);
  timeTravel.close();
});
