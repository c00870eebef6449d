/** What a screen keeps of the past: bounded, thinner where it is old, and any moment of it can be drawn. */
import { describe, expect, test } from 'vitest';
import { PictureHistory, seatPicturesMax } from '#ui/screens/room/picture-history.ts';
import { milestonesOf, stagePictureAt, type StageHistory } from '#ui/cluster/time/stage-history.ts';
import { ObjectInterner } from '#ui/cluster/time/object-interner.ts';
import {
  logEntryFixture,
  testMemberId,
  seatFixture,
  summaryFixture,
} from '../../cluster/model/fixtures.ts';
import { busyRoomPicture, pictureIntervalMs } from '../../cluster/time/busy-room-fixture.ts';
import { present } from '../../../setup/present.ts';
import { isFullSize } from '../../../setup/suite-size.ts';

const unfiltered = <T>(data: T): T => data;

/** What is left after so many minutes. */
function runOf(minutes: number, seats = 5): StageHistory {
  const history = new PictureHistory();
  for (let n = 0; n * pictureIntervalMs < minutes * 60_000; n++) {
    history.keep(busyRoomPicture(n, seats), n * pictureIntervalMs, []);
  }
  return history.filteredBy(unfiltered);
}

const gapsOf = ({ moments }: StageHistory, from: number, to: number): number[] =>
  moments.flatMap(({ at }, i) => {
    const before = moments[i - 1]?.at ?? at;
    return at > from && at <= to ? [at - before] : [];
  });

describe('the history of a screen', () => {
  const run = runOf(20, 1);
  const now = 20 * 60_000;

  test('keeps every picture of the last minute, one a second for ten, and fewer of earlier ones', () => {
    expect(new Set(gapsOf(run, now - 60_000, now))).toEqual(new Set([pictureIntervalMs]));
    expect(Math.max(...gapsOf(run, now - 600_000, now - 100_000))).toBeLessThanOrEqual(1_000);
    const oldest = gapsOf(run, 0, now - 700_000);
    expect(Math.min(...oldest)).toBeGreaterThan(5_000);
  });

  // It must exceed the limit of pictures, which takes seconds.
  if (isFullSize) {
    test('is bounded by the pictures of seats, so that large rooms keep fewer moments', () => {
      const large = runOf(2, 31);
      expect(large.moments.length * 31).toBeLessThan(seatPicturesMax + 31);
      expect(large.moments.at(-1)?.at).toBe(2 * 60_000 - pictureIntervalMs);
    });
  }

  test('draws any moment as the first picture since', () => {
    for (const time of [0, 1_234, 300_000, now - 1_001]) {
      const last = stagePictureAt(run, time)?.seats[0]?.summary?.lastIndex ?? NaN;
      const at = (last / 100) * pictureIntervalMs;
      expect(at).toBeGreaterThanOrEqual(time);
      expect(at - time).toBeLessThan(now - time > 650_000 ? 10_500 : 1_250);
    }
  });
});

test('the first picture of an epoch has no message of the one before', () => {
  const history = new PictureHistory();
  const room = busyRoomPicture(1);
  history.keep({ ...room, flights: [{ id: 1 }] }, 1_000, []);
  history.keep({ ...room, flights: [], header: { ...room.header, epoch: 9 } }, 2_000, []);
  expect(stagePictureAt(history.filteredBy(unfiltered), 2_000).flights).toEqual([]);
});

test('equal parts of pictures are one object', () => {
  const sharing = new ObjectInterner();
  const [a, b] = [busyRoomPicture(7), busyRoomPicture(7)].map((view) => sharing.share(view.seats));
  expect(b).toBe(a);
  expect(a).toEqual(busyRoomPicture(7).seats);
  expect(a?.[0]?.summary?.log).toBe(present(a?.[1]?.summary).log);
  const c = sharing.share(busyRoomPicture(8).seats);
  expect(c).not.toBe(a);
  expect(c[0]?.summary?.configuration).toBe(present(a?.[0]?.summary).configuration);
  expect(sharing.share({ a: '1' })).not.toEqual(sharing.share({ a: 1 }));
  expect(sharing.share({ a: [] })).not.toEqual(sharing.share({ a: {} }));
});

describe('a leader that was cut off', () => {
  const log = [logEntryFixture(1, 1), logEntryFixture(2, 1)];
  const leads = summaryFixture({
    role: 'leader',
    log: log.slice(0, 1),
    lastIndex: 1,
    commitIndex: 1,
  });
  const silence = { from: 1_000, to: 9_000, summary: { ...leads, log, lastIndex: 2 } };
  const follows = summaryFixture({
    term: 2,
    log: [logEntryFixture(1, 1), logEntryFixture(2, 2)],
    lastIndex: 2,
  });
  const history = new PictureHistory();
  const room = busyRoomPicture(1);
  history.keep({ ...room, seats: [seatFixture(0, { summary: leads })] }, 1_000, []);
  history.keep({ ...room, seats: [seatFixture(0, { summary: leads, stale: true })] }, 5_000, []);
  history.keep({ ...room, seats: [seatFixture(0, { summary: follows, silence })] }, 10_000, []);
  const seatAt = (time: number) =>
    stagePictureAt(history.filteredBy(unfiltered), time)?.laterLogs[0];

  test('shows the entry that the screen heard of later, and when it was removed', () => {
    expect(seatAt(4_000)).toMatchObject({ stale: false, heardLaterMs: 5_000 });
    expect(seatAt(4_000)?.summary).toMatchObject({ role: 'leader', log });
    expect(
      stagePictureAt(history.filteredBy(unfiltered), 4_000)?.removed.get(testMemberId(0)),
    ).toEqual(new Map([[2, 6_000]]));
  });

  test('does not count an entry as removed because the next epoch has another at its index', () => {
    const epochs = new PictureHistory();
    const header = { ...room.header, epoch: room.header.epoch + 1 };
    epochs.keep({ ...room, seats: [seatFixture(0, { summary: silence.summary })] }, 1_000, []);
    epochs.keep({ ...room, header, seats: [seatFixture(0, { summary: follows })] }, 5_000, []);
    expect(
      stagePictureAt(epochs.filteredBy(unfiltered), 1_000)?.removed.get(testMemberId(0)),
    ).toEqual(new Map());
  });

  test('shows the rest as it was heard', () => {
    const { seats } = stagePictureAt(history.filteredBy(unfiltered), 4_000);
    expect(seats[0]).toMatchObject({ stale: true, summary: leads });
    expect(seatAt(900)).toMatchObject({ heardLaterMs: 0, summary: leads });
    expect(seatAt(9_500)).toMatchObject({ heardLaterMs: 0, summary: follows });
  });
});

test('an election is one milestone, and so are faults at the same moment', () => {
  const line = { at: 0, about: [], text: 'Something happened' };
  const tones = ['election', 'election', 'commit', 'fault', 'fault', 'plain', 'fault'] as const;
  const events = tones.map((tone, i) => ({
    ...line,
    id: i,
    tone,
    moment: i * 400 + (i === 6 ? 900 : 0),
  }));
  const found = (protocol: 'raft' | 'hotstuff') => {
    const history = new PictureHistory();
    for (const [room, at] of [
      [busyRoomPicture(1), 700],
      [busyRoomPicture(2), 900],
    ] as const)
      history.keep({ ...room, header: { ...room.header, protocol } }, at, events);
    return milestonesOf(history.filteredBy(unfiltered)).map(
      ({ tone, moment }) => `${tone} ${moment}`,
    );
  };
  expect(found('raft')).toEqual(['election 700', 'fault 1200', 'fault 3300']);
  expect(found('hotstuff')).toEqual(['election 0', 'fault 1200', 'fault 3300']);
});
