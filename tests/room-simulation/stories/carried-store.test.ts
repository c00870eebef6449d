/** A latecomer on a narrow link gets a seat in the next epoch, and needs the store that this carries. */
import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { present } from '../../setup/present.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';
import { SimulatedRoom } from '../simulated-room.ts';
import { measureTraffic } from '../traffic.ts';
import { venues } from '../world/venue.ts';
import { requestEpoch, writeKey } from './helpers/actions.ts';
import { sessionOf, storeKeysOn } from './helpers/screen.ts';
import { plainDevices, screenWaitMsMax, waitFor } from './helpers/story.ts';

/** Twenty texts of 10,000 random characters. */
async function fillStore(room: SimulatedRoom): Promise<void> {
  for (let i = 0; i < 20; i++) {
    const key = `k${i}`;
    const value = createHash('shake256', { outputLength: 7_500 }).update(key).digest('base64url');
    present(sessionOf(present(room.people[i % 3])).run).submit({ op: 'put', key, value });
    await waitFor(room, screenWaitMsMax, () => storeKeysOn(room.founder).includes(key));
  }
}

test.each(bySuiteSize({ quick: [5], full: [5], release: [5, 12] }))(
  'in a classroom with %d seats, a store of 200 kB reaches a latecomer with 100 kB/s within 5 s',
  (seats) => {
    const story = async (room: SimulatedRoom): Promise<void> => {
      const people = plainDevices(seats);
      await room.start({
        protocol: 'raft',
        pace: 'wifi',
        switches: [],
        people,
        bots: 0,
        commandBytesMax: Infinity,
      });
      await fillStore(room);
      const late = room.invite({ link: { upKBps: 100, downKBps: 100 } });
      await room.pass(8_000);
      const { byKind } = await measureTraffic(async () => {
        requestEpoch(room.founder, { state: 'carried' });
        await waitFor(room, 5_000, () => {
          const { run } = sessionOf(late);
          return run?.genesis.epoch === 2 && run.machine !== null;
        });
        await writeKey(room, late, 'mine');
      });
      await waitFor(room, screenWaitMsMax, () => storeKeysOn(late).includes('k19'));
      // A seat that has not executed the `stop` in time downloads the store too. Only the leader always has it.
      expect(present(byKind.get('piece')).bytes).toBeLessThan(seats * 200_000);
      // Two orders, each with about four copies for a member.
      expect(present(byKind.get('roomConfig')).messages).toBeLessThanOrEqual(12 * seats);
    };
    return SimulatedRoom.play(1, story, venues.classroom);
  },
);
