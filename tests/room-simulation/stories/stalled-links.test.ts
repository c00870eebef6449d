/** A direct link that is open but delivers nothing gives way to the relay. Other silences move no link. */
import { expect, test } from 'vitest';
import { SeededRandom } from '#runtime/simulator/random.ts';
import { describeLink } from '#ui/cluster/model/link-text.ts';
import { present } from '../../setup/present.ts';
import { isFullSize } from '../../setup/suite-size.ts';
import type { Person } from '../person.ts';
import type { SimulatedRoom } from '../simulated-room.ts';
import { cutOff, performAction, sendCommand, storeValue, writeKey } from './helpers/actions.ts';
import { splitIntoGroups } from './helpers/groups.ts';
import { eventsOn, seatOn, storeKeysOn, viewOf } from './helpers/screen.ts';
import {
  expectOnScreens,
  expectWithin,
  inRoom,
  plainDevices,
  screenWaitMsMax,
  waitFor,
} from './helpers/story.ts';

/** Both are needed for a commit. */
const pair = { people: plainDevices(2) };
const switchMsMax = 16_000;
const nothing = { sent: 0, received: 0 };
const onlySmall = { sent: 800, received: 800 };

const linkOn = (viewer: Person, other: Person) => present(seatOn(viewer, other)?.link);

/** Waits until all screens show all links between people as up, and with this path. */
function expectPath(room: SimulatedRoom, path: 'direct' | 'relayed', msMax: number) {
  const shown = () =>
    room.people.flatMap((viewer) =>
      room.people
        .filter((other) => other !== viewer)
        .map((other) => linkOn(viewer, other))
        .map((link) => `${link.state} ${link.path}`),
    );
  return expectWithin(room, msMax, () => [...new Set(shown())], [`up ${path}`]);
}

const switchesOn = (viewer: Person) =>
  eventsOn(viewer).filter((line) => line.includes('through the server')).length;

test.each([{ sent: 0 }, { received: 0 }, nothing])(
  'a link that stops with the limits %o moves to the relay, and back when the network works',
  (limits) =>
    inRoom(async (room, [ana, ben]) => {
      await writeKey(room, ben, 'before');
      ben.device.channelBytesMax = limits;
      await expectPath(room, 'relayed', switchMsMax);
      await writeKey(room, ben, 'relayed', screenWaitMsMax);
      expect(describeLink(linkOn(ana, ben))).toContain('through the server');
      expect(room.people.map(switchesOn)).toEqual([1, 1]);
      ben.device.channelBytesMax = {};
      await expectPath(room, 'direct', 32_000);
      await writeKey(room, ben, 'direct');
    }, pair),
);

test.each([{ sent: 0 }, { received: 0 }, nothing])(
  'a newcomer whose handshakes never end, with the limits %o, writes through the relay',
  (limits) =>
    inRoom(async (room) => {
      const late = room.invite();
      late.device.channelBytesMax = limits;
      await waitFor(room, 18_000, () => late.view?.header.epoch === 1);
      await writeKey(room, late, 'late', screenWaitMsMax);
    }, pair),
);

test('the links to the bots of a tab follow its link to the relay', () =>
  inRoom(
    async (room, [, ben]) => {
      ben.device.channelBytesMax = nothing;
      await writeKey(room, ben, 'relayed', 25_000);
      const stale = (viewer: Person) => viewOf(viewer).seats.filter((seat) => seat.stale).length;
      await expectOnScreens(room, room.people, stale, 0);
    },
    { ...pair, bots: 2, protocol: 'pbft' },
  ));

type Fault = (room: SimulatedRoom, ben: Person, ana: Person) => unknown;
const idOf = ({ memberId }: Person) => present(memberId);

test.each<[string, Fault]>([
  ['cut', (_, ben, ana) => cutOff(ben, [ana])],
  [
    'loss',
    (_, ben, ana) =>
      performAction(ben, { type: 'setLink', fault: { peer: idOf(ana), loss: 1_000 } }),
  ],
  ['pause', (_, ben) => performAction(ben, { type: 'pause' })],
  ['partition', (room, ben, ana) => room.facilitatorActions.partition([[idOf(ana)], [idOf(ben)]])],
])('an injected %s moves no link, and stays in force over the relay', (_, inject) =>
  inRoom(async (room, [ana, ben]) => {
    inject(room, ben, ana);
    await room.pass(20_000);
    expect(room.people.map(switchesOn)).toEqual([0, 0]);
    ben.device.channelBytesMax = nothing;
    sendCommand(ana, 'put held = x');
    await expectPath(room, 'relayed', switchMsMax);
    await room.pass(10_000);
    expect(room.people.flatMap(storeKeysOn)).toEqual([]);
    void room.facilitatorActions.healAll();
    performAction(ben, { type: 'wake' });
    await writeKey(room, ben, 'healed', screenWaitMsMax);
  }, pair),
);

test.each<[string, number, (person: Person) => void]>([
  ['sleeps', 13_000, ({ device }) => device.sleep()],
  ['has a frozen tab', 40_000, ({ tab }) => tab.freeze()],
  [
    'has stalled channels',
    12_000,
    ({ tab }) => tab.page?.channels.forEach(({ connection }) => connection?.stall(12_000)),
  ],
])('a phone that %s for %i ms keeps direct links', (_, ms, silence) =>
  inRoom(async (room, [ana, ben]) => {
    for (const person of [ana, ben]) {
      silence(person);
      await room.pass(ms);
      person.comeBack();
      await room.pass(6_000);
      await writeKey(room, person, person.name);
    }
    expect(room.people.map(switchesOn)).toEqual([0, 0]);
  }, pair),
);

test('a link that stalls while the server is down moves when the server is back', () =>
  inRoom(async (room, [ana, ben]) => {
    room.world.server.stop('killed');
    ben.device.channelBytesMax = nothing;
    await room.pass(30_000);
    expect(linkOn(ana, ben)).toMatchObject({ state: 'suspect', path: 'direct' });
    room.world.server.start();
    await expectPath(room, 'relayed', 30_000);
    await writeKey(room, ben, 'after', screenWaitMsMax);
  }, pair));

if (isFullSize) {
  test('a path that drops large packets stalls the room once, and is used again when it works', () =>
    inRoom(async (room, [, ben]) => {
      // Messages are compressed, so the value must not repeat itself.
      const random = new SeededRandom(1, 'value');
      const long = Array.from({ length: 200 }, () => random.next().toString(36)).join('');
      ben.device.channelBytesMax = onlySmall;
      sendCommand(ben, `put first = ${long}`);
      await expectPath(room, 'relayed', switchMsMax);
      await expectOnScreens(room, room.people, storeKeysOn, ['first']);
      for (let i = 0; i < 10; i++) {
        await room.pass(10_000);
        await expectPath(room, 'relayed', 0);
        await storeValue(room, ben, `key${i}`, long);
      }
      ben.device.channelBytesMax = {};
      await expectPath(room, 'direct', 240_000);
    }, pair));

  test('a path that passes each handshake and then dies is avoided for longer the second time', () =>
    inRoom(async (room, [ana, ben]) => {
      for (const pauseMs of [30_000, 240_000]) {
        ben.device.channelBytesMax = nothing;
        await expectPath(room, 'relayed', switchMsMax);
        ben.device.channelBytesMax = {};
        await room.pass(pauseMs - 3_000);
        expect(linkOn(ana, ben).path).toBe('relayed');
        await expectPath(room, 'direct', 6_000);
      }
    }, pair));

  test('groups commit and come back on a network that lets no data channel deliver', () =>
    inRoom(
      async (room) => {
        for (const { device } of room.people) device.channelBytesMax = nothing;
        await expectPath(room, 'relayed', switchMsMax);
        await splitIntoGroups(room, 'raft', [3, 3]);
        void room.facilitatorActions.callBack();
        await waitFor(room, 60_000, () =>
          room.people.every(
            ({ groups, view }) => !groups && view?.header.epoch && !view.header.group,
          ),
        );
        for (const person of room.people) await writeKey(room, person, person.name, 45_000);
      },
      { people: plainDevices(7) },
    ));
}
