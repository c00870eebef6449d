/** A link carries a large message only if its other end lacks it. */
import { expect, test } from 'vitest';
import { gossipTimeoutMs } from '#runtime/room/gossip/gossip.ts';
import { present } from '../../../setup/present.ts';
import { isFullSize } from '../../../setup/suite-size.ts';
import type { Person } from '../../person.ts';
import type { SimulatedRoom } from '../../simulated-room.ts';
import { measureTraffic } from '../../traffic.ts';
import { cutOff, requestEpoch, sendCommand, startLying } from '../helpers/actions.ts';
import { expectFork } from '../helpers/evidence.ts';
import { epochOn, sessionOf } from '../helpers/screen.ts';
import {
  expectOnScreens,
  inLobby,
  inOrderedRoom,
  inRoom,
  plainDevices,
  screenWaitMsMax,
  waitFor,
} from '../helpers/story.ts';

const offerOn = ({ screen }: Person) => screen?.session.files.state.offer?.source;
const allowsLies = (person: Person) => sessionOf(person).roomConfig?.lies;

/** Replaces all links of a tab, which keeps its memory. */
async function relink(room: SimulatedRoom, person: Person): Promise<void> {
  const { mesh, clock } = sessionOf(person);
  const began = clock.now();
  person.setNetwork('offline');
  person.setNetwork('online');
  await waitFor(room, screenWaitMsMax, () =>
    mesh.links().every(({ since }) => (since ?? 0) > began),
  );
  await room.pass(2 * gossipTimeoutMs);
}

test('new links repeat no config, proof or file, and a latecomer gets one copy', () =>
  inOrderedRoom({ protocol: 'pbft' }, async (room, [ana, ben, cleo, dan]) => {
    sessionOf(ana).files.offer('// a file');
    await startLying(room, ben, { what: 'PB5', along: [ana] });
    await startLying(room, ana, { what: 'PB5', along: [ben] });
    await startLying(room, ana, { what: 'PB1', to: [dan], along: [ben] });
    sendCommand(cleo, 'put two = stories');
    sendCommand(dan, 'put two = lists');
    await expectFork(room, room.people, [ana, ben]);
    await room.pass(2 * gossipTimeoutMs);
    const again = await measureTraffic(() => relink(room, dan));
    const large = ['roomConfig', 'evidence', 'fork', 'fileOffer'];
    expect(large.filter((kind) => again.byKind.has(kind))).toEqual([]);

    const { byKind } = await measureTraffic(async () => {
      const eva = room.invite();
      await expectOnScreens(room, [eva], epochOn, 1);
      await expectOnScreens(room, [eva], offerOn, '// a file');
      await expectFork(room, [cleo, eva], [ana, ben]);
    });
    expect(['roomConfig', 'fork'].map((kind) => byKind.get(kind)?.messages)).toEqual([1, 1]);
  }));

test('[T5] an order that reached one member reaches all, though the first announcer never delivers', () =>
  inLobby(
    async (room, [ana, ben, cleo, dan]) => {
      const { router } = sessionOf(ana).network;
      router.multicast = (_, message) => {
        router.send(sessionOf(ben).id, message);
        sessionOf(ana).clock.setTimeout(() => router.send(sessionOf(cleo).id, message), 300);
      };
      sessionOf(ben).network.gossip.onWanted = () => undefined;
      void room.facilitatorActions.allowLies(false);
      await room.pass(gossipTimeoutMs);
      expect([cleo, dan].map(allowsLies)).toEqual([false, true]);
      await waitFor(room, gossipTimeoutMs, () => !allowsLies(dan));
    },
    { people: plainDevices(4) },
  ));

test('a seat that gets the config of an epoch late learns who has cut it off', () =>
  inRoom(async (room, [ana, ben, cleo]) => {
    const { config } = sessionOf(cleo);
    const offer = config.store.offer.bind(config.store);
    config.store.offer = () => Promise.resolve(null);
    requestEpoch(ana, { state: 'empty' });
    await expectOnScreens(room, [ben], epochOn, 2);
    cutOff(ben, [cleo]);
    await room.pass(500);
    const cutBy = new Set<string>();
    sessionOf(cleo).listen((event) => {
      if (event.type === 'faults' && event.faults.length > 0) cutBy.add(event.from);
    });
    void offer(present(sessionOf(ana).signedConfig));
    await waitFor(room, screenWaitMsMax, () => cutBy.has(sessionOf(ben).id));
  }));

if (isFullSize) {
  test('the seats do not all send each other an order that came along the relay tree', () =>
    inRoom(
      async (room, [ana]) => {
        void sessionOf(ana).config.store.update(() => ({ relayed: true }));
        const deputy = room.invite();
        await expectOnScreens(room, [deputy, room.invite()], epochOn, 1);
        void room.facilitatorActions.delegate(sessionOf(deputy).id);
        await room.pass(15_000);
        const { byKind } = await measureTraffic(async () => {
          void deputy.screen?.facilitatorActions.allowLies(false);
          await room.pass(3 * gossipTimeoutMs);
        });
        expect(room.people.filter(allowsLies)).toHaveLength(0);
        expect(byKind.get('roomConfig')?.messages).toBeLessThan(3 * room.people.length);
      },
      { people: plainDevices(8) },
    ));
}
