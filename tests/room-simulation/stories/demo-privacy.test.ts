/** Until *Add your phone*, a demo contacts no third party, and lets nobody in. */
import { describe, expect, test } from 'vitest';
import { present } from '../../setup/present.ts';
import { loadTab, pressRun } from '../demo.ts';
import { Person } from '../person.ts';
import { SimulatedRoom } from '../simulated-room.ts';
import { writeKey } from './helpers/actions.ts';
import { addYourPhone, seatPhone } from './helpers/demo-guests.ts';
import { entryPageOn, tryToJoin } from './helpers/guests.ts';
import { viewOf } from './helpers/screen.ts';
import { expectOnScreens, screenWaitMsMax, waitFor } from './helpers/story.ts';

const stun = 'stun:stun.test:3478';
const hasCommitted = ({ view }: Person) => (view?.store.total ?? 0) > 0;
const contactsOf = ({ world }: SimulatedRoom) => ({
  sockets: world.peerServer.sockets.length,
  ice: [...world.usedIceServers],
});
const noContacts = { sockets: 0, ice: [] };

async function reloadAll(room: SimulatedRoom): Promise<void> {
  for (const { tab } of room.people) tab.reload();
  await room.pass(500);
  await expectOnScreens(room, room.people, hasCommitted, true);
}

describe.each([
  ['a PeerServer', ['peers.test', 'stun.test']],
  ['our own server', ['stun.test']],
] as const)('a demo at %s', (server, thirdParties) => {
  /** Ana, Ben and a bot run Raft. The browser has blocked Eva's tab. */
  const inPrivateDemo = (story: (room: SimulatedRoom, ana: Person) => Promise<void>) =>
    SimulatedRoom.play(1, async (room) => {
      const app = await waitFor(room, 1_000, () => (room.people[0] ?? room.invite()).tab.app);
      room.world.peerServer.kind = 'public';
      room.world.server.iceServers = [{ urls: stun }];
      if (server === 'a PeerServer')
        app.rendezvous.actions.choose({ server: 'https://peers.test/', ice: stun });
      const ana = await pressRun(room, 'raft', ['opens', 'blocked']);
      await expectOnScreens(room, room.people, hasCommitted, true);
      room.shareLink();
      await story(room, ana);
    });

  test('contacts nobody, also after reloads, in later tabs and in groups', () =>
    inPrivateDemo(async (room, ana) => {
      loadTab(room, ana, 'Eva');
      room.people.push(new Person(room.world, ana.browser, ana.link, 'Zoe'));
      await expectOnScreens(room, room.people, hasCommitted, true);
      // The browser keeps only its newest demos in this list.
      present(ana.tab.page).platform.browserStorage.drop('synod-demo');
      await reloadAll(room);
      void room.facilitatorActions.split({ protocol: 'raft', instruction: '' });
      await waitFor(room, 45_000, () => room.people.some(({ view }) => view?.header.group));
      await room.pass(2_000);
      expect(contactsOf(room)).toEqual(noContacts);
    }));

  test('refuses a stranger with the link, names its third parties, and then seats a phone', () =>
    inPrivateDemo(async (room, ana) => {
      const stranger = await tryToJoin(room, 'Tom');
      await room.pass(8_000);
      expect(stranger.view).toBeNull();
      if (server === 'our own server') expect(entryPageOn(stranger)).toBe('roomLocked');
      stranger.tab.close();
      expect(viewOf(ana).people.all.map(({ name }) => name)).not.toContain('Tom');
      expect(ana.tab.app?.thirdParties).toEqual(thirdParties);

      addYourPhone(present(room.people[1]));
      await expectOnScreens(room, room.people, ({ tab }) => tab.app?.isPrivateDemo, false);
      await reloadAll(room);
      await writeKey(room, await seatPhone(room, 'Zoe'), 'phone', screenWaitMsMax);
      expect(contactsOf(room).ice).toEqual([stun]);
    }));
});
