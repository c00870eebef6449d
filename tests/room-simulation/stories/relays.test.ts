/** A room with more people than seats: watchers have few links, but still see everything and can send commands. */
import { test } from 'vitest';
import { present } from '../../setup/present.ts';
import type { SimulatedRoom } from '../simulated-room.ts';
import type { Person } from '../person.ts';
import { writeKey } from './helpers/actions.ts';
import { epochOn, storeKeysOn, sessionOf, quorumLineOn, peopleExcept } from './helpers/screen.ts';
import {
  expectOnScreens,
  expectWithin,
  inRoom,
  plainDevices,
  screenWaitMsMax,
} from './helpers/story.ts';

const parentOf = (person: Person) => sessionOf(person).network.relays.messenger.parent;
const linksOf = (person: Person): number =>
  sessionOf(person)
    .mesh.links()
    .filter(({ state }) => state === 'up').length;

/** Every watcher but one has another as its parent, every voter has a watcher, and there are no other links. */
function expectTree(room: SimulatedRoom, voters: readonly Person[], watchers: readonly Person[]) {
  const all = [...voters, ...watchers];
  const ids = watchers.map((watcher) => sessionOf(watcher).id);
  const look = () => ({
    tops: watchers.filter((watcher) => parentOf(watcher) === null).length,
    belowWatchers: all.filter((person) => ids.some((id) => id === parentOf(person))).length,
    links: all.reduce((ends, person) => ends + linksOf(person), 0) / 2,
  });
  const mesh = (voters.length * (voters.length - 1)) / 2;
  const branches = all.length - 1;
  return expectWithin(room, 30_000, look, {
    tops: 1,
    belowWatchers: branches,
    links: mesh + branches,
  });
}

test('watchers get all broadcasts along a tree, which repairs itself when one leaves, and their commands are answered', () =>
  inRoom(
    async (room, [ana, ben]) => {
      const voters = [...room.people];
      // The facilitator's tab does this by itself once there are too many people for all links.
      void sessionOf(ana).config.store.update(() => ({ relayed: true }));
      const watchers = [room.invite(), room.invite(), room.invite()];
      await expectOnScreens(room, watchers, epochOn, 1);
      await expectTree(room, voters, watchers);
      const keys = watchers.map(({ name }) => name);
      for (const watcher of watchers) await writeKey(room, watcher, watcher.name, screenWaitMsMax);
      await expectOnScreens(room, watchers, storeKeysOn, keys);

      const top = present(watchers.find((watcher) => parentOf(watcher) === null));
      top.tab.close();
      const left = peopleExcept(watchers, top);
      for (const writer of [...left, ben]) {
        keys.push(`later${writer.name}`);
        await writeKey(room, writer, `later${writer.name}`, screenWaitMsMax);
      }
      await expectOnScreens(room, left, storeKeysOn, keys.sort());
      await expectTree(room, voters, left);
      await expectOnScreens(room, left, quorumLineOn, '4 replicas, 4 reachable, 3 needed');
    },
    { protocol: 'pbft', people: plainDevices(4) },
  ));
