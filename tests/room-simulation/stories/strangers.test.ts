/** What keys that never make a link can cause without a facilitator's press, and that it ends. Ana's screen is the wall. */
import { expect, test, vi } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { whoseValueWinsLesson } from '#features/workshop/lessons/content/crashes/whose-value-wins.ts';
import { hallCloseDelayMs } from '#runtime/room/entry/hall-overflow.ts';
import { callMsMax } from '#runtime/room/entry/promote-guests.ts';
import { fullMeshMembersMax } from '#runtime/room/relays/relay-manager.ts';
import { present } from '../../setup/present.ts';
import { bySuiteSize, isFullSize } from '../../setup/suite-size.ts';
import { testIdentity } from '../../signaling/test-identity.ts';
import type { Person } from '../person.ts';
import type { SimulatedRoom } from '../simulated-room.ts';
import { SilentSocket } from './helpers/guests.ts';
import { becomeWall, offerPairing, pairRemote, roomLessonsOf } from './helpers/lessons.ts';
import { enterWithKeys, type ScriptedKey } from './helpers/scripted-keys.ts';
import { memberNamesOn, sessionOf, viewOf } from './helpers/screen.ts';
import {
  expectOnScreens,
  expectWithin,
  inLobby,
  inRoom,
  plainDevices,
  screenWaitMsMax,
  waitFor,
} from './helpers/story.ts';

/** More than one call can try. */
const many = bySuiteSize({ quick: 32, full: 120 });
/** A call, and the time for bots to start. */
const startMsMax = callMsMax + 2_000;

function inHall(story: (room: SimulatedRoom, wall: Person) => Promise<void>): Promise<void> {
  return inLobby(
    async (room, [wall]) => {
      void room.facilitatorActions.setHall(true);
      await becomeWall(room);
      await story(room, wall);
    },
    { people: plainDevices(1), fillsSeats: true },
  );
}

async function enterHall(room: SimulatedRoom): Promise<Person> {
  const person = room.invite();
  await expectOnScreens(room, [person], ({ guest }) => guest?.state.name, person.name);
  return person;
}

async function raiseHands(room: SimulatedRoom, who: readonly (Person | ScriptedKey)[]) {
  for (const { guest } of who) present(guest).raiseHand(true);
  await room.pass(1_000);
}

/** The names of those who have a place among the members. */
function membersOf({ founder }: SimulatedRoom): readonly string[] {
  const { door, moderation } = sessionOf(founder);
  return present(door.hall).members.map((id) => moderation.nameOf(id));
}

/** Starts a lesson with three seats. Resolves to the people among its players, and to how long that took. */
async function play(room: SimulatedRoom): Promise<{ people: readonly string[]; ms: number }> {
  const { controller, nameOf } = roomLessonsOf(room.founder);
  const began = room.now;
  void present(controller).start({ lesson: whoseValueWinsLesson.id });
  await waitFor(room, startMsMax, () => !present(controller).isBusy);
  const cast = present(controller?.run).cast.filter(({ isBot }) => !isBot);
  return { people: cast.map(({ id }) => nameOf(id)), ms: room.now - began };
}

test('keys with raised hands keep nobody from a seat, and the next lesson does not wait for them', () =>
  inHall(async (room) => {
    const ben = await enterHall(room);
    await raiseHands(room, await enterWithKeys(room, 'Key', 12));
    await raiseHands(room, [ben]);
    expect([(await play(room)).people, membersOf(room)]).toEqual([['Ben'], ['Ben']]);
    await room.pass(1_000);
    const { people, ms } = await play(room);
    expect(people).toEqual(['Ben']);
    expect(ms).toBeLessThan(1_000);
  }));

// It takes seconds, because it needs two crowds that are larger than a call.
if (isFullSize) {
  test('a hand between two crowds of keys gets a seat, and so does the next one among fresh keys that leave when called', () =>
    inHall(async (room) => {
      const ben = await enterHall(room);
      const cleo = await enterHall(room);
      const keys = await enterWithKeys(room, 'Key', many + 8);
      for (const hands of [keys.slice(0, -8), [ben], keys.slice(-8)]) await raiseHands(room, hands);
      expect((await play(room)).people).toEqual(['Ben', 'Cleo']);
      expect(sessionOf(room.founder).roomConfig?.relayed).toBe(false);

      const fresh = await enterWithKeys(room, 'Fresh', many);
      for (const key of fresh) key.connection.on(({ type }) => type === 'joined' && key.leave());
      const dan = await enterHall(room);
      for (const hands of [[...keys, ...fresh], [dan]]) await raiseHands(room, hands);
      const names = [ben, cleo, dan].map(({ name }) => name);
      expect([(await play(room)).people.toSorted(), membersOf(room).toSorted()]).toEqual([
        names,
        names,
      ]);
    }));
}

test('a slow phone keeps its turn, and a substitute who was not needed keeps its hand up', () =>
  inHall(async (room, wall) => {
    const ben = await enterHall(room);
    const cleo = await enterHall(room);
    for (const person of [ben, cleo]) await raiseHands(room, [person]);
    const { hands } = viewOf(wall).hall;
    ben.device.sleep();
    void room.facilitatorActions.giveSeats(hands.slice(0, 1), hands.slice(1));
    await room.pass(11_000);
    expect(cleo.place?.at).toBe('room');
    ben.device.wake();
    await expectWithin(room, screenWaitMsMax, () => membersOf(room), ['Ben']);
    await expectOnScreens(room, [cleo], ({ guest }) => guest?.state.isHandRaised, true);
    await expectOnScreens(room, [wall], ({ view }) => view?.hall.hands, hands.slice(1));
  }));

test('Start gives a seat to a person who came after keys without hands', () =>
  inHall(async (room, wall) => {
    await enterWithKeys(room, 'Key', many);
    await room.pass(1_000);
    const ben = await enterHall(room);
    await room.pass(500);
    void room.facilitatorActions.start();
    await expectWithin(room, startMsMax, () => wall.view?.header.epoch, 1);
    await expectOnScreens(room, [ben], ({ view }) => view?.header.seated, true);
    expect(membersOf(room)).toEqual(['Ben']);
  }));

test('keys that were called lose their places, also if the wall reloads meanwhile', () =>
  inHall(async (room, wall) => {
    await raiseHands(room, await enterWithKeys(room, 'Key', 4));
    void room.facilitatorActions.start();
    await room.pass(2_000);
    wall.tab.reload();
    await waitFor(room, screenWaitMsMax, () => wall.view?.hall.isOpen);
    expect(membersOf(room)).toHaveLength(4);
    await expectWithin(room, 2 * callMsMax, () => membersOf(room), []);
  }));

test('[T1] the code on the wall moves nobody, and the lecturer pairs her phone while keys race for it', () =>
  inHall(async (room, wall) => {
    const keys = await enterWithKeys(room, 'Key', bySuiteSize({ quick: 6, full: 60 }));
    const steps = () => [...new Set(keys.map(({ guest }) => guest.state.pairing.step))];
    const race = async (): Promise<string> => {
      const code = offerPairing(room);
      for (const { guest } of keys) guest.askPairing(code);
      await expectWithin(room, screenWaitMsMax, steps, ['comparing']);
      return code;
    };
    const { policy } = sessionOf(wall);
    await race();
    room.facilitatorActions.endPairing();
    await expectWithin(room, screenWaitMsMax, steps, ['refused']);
    expect(sessionOf(wall).policy).toEqual(policy);

    const remote = await pairRemote(room, await race());
    await expectWithin(room, screenWaitMsMax, steps, ['refused']);
    const { facilitators, id } = sessionOf(wall);
    expect([facilitators, membersOf(room)]).toEqual([[id, sessionOf(remote).id], []]);
  }));

test('[T1] without a hall, a member who sends the code first does not use it up', () =>
  inLobby(
    async (room, [wall, ben]) => {
      const code = offerPairing(room);
      present(ben.screen).facilitatorActions.askPairing(code);
      await room.pass(1_000);
      const remote = await pairRemote(room, code);
      expect(sessionOf(wall).facilitators.slice(1)).toEqual([sessionOf(remote).id]);
    },
    { people: plainDevices(2) },
  ));

test('[T7] a socket whose dial has failed stays on the list, and goes with each removal of many', () =>
  inLobby(
    async (room, [ana]) => {
      const keys = ['Eve', 'Max', 'Zed'].map((name) => testIdentity(name));
      const sockets = keys.map((key) => new SilentSocket(room, key));
      const areOpen = () => sockets.map(({ link }) => link.isOpen);
      const members = () => ana.view?.members.length;
      await expectWithin(room, screenWaitMsMax, members, 4);
      await expectWithin(room, 60_000, members, 1);
      await room.pass(3_000);
      const { guests, unlinked } = present(viewOf(ana).door);
      expect(guests.map(({ name }) => name).sort()).toEqual(['Eve', 'Max', 'Zed']);
      expect([unlinked.length, viewOf(ana).people.all.length]).toEqual([3, 4]);

      const ids = keys.map(({ member }) => member.id as MemberId);
      void room.facilitatorActions.remove(present(ids[0]));
      await expectWithin(room, screenWaitMsMax, areOpen, [false, true, true]);
      // This one has come after the list on the screen was drawn.
      const late = new SilentSocket(room, testIdentity('Late'));
      await waitFor(room, screenWaitMsMax, () => late.heard.length > 0);
      sockets.push(late);
      void room.facilitatorActions.removeAll(ids.slice(2));
      await expectWithin(room, screenWaitMsMax, areOpen, [false, false, false, false]);
      await expectOnScreens(room, [ana], ({ view }) => view?.door?.guests, []);
    },
    { people: plainDevices(1) },
  ));

test('sockets without a link do not make the room use relays', () =>
  inLobby(
    async (room, [ana]) => {
      const isRelayed = () => sessionOf(ana).roomConfig?.relayed;
      for (let i = 0; i < fullMeshMembersMax; i++)
        void new SilentSocket(room, testIdentity(`Key ${i}`));
      const members = () => ana.view?.members.length;
      await expectWithin(room, screenWaitMsMax, members, fullMeshMembersMax + 1);
      await room.pass(1_000);
      expect(isRelayed()).toBe(false);
    },
    { people: plainDevices(1) },
  ));

/** So many sockets enter, and stay for five seconds. Resolves to a function that lets them leave. */
async function crowdIn(room: SimulatedRoom, count = 64): Promise<() => void> {
  const sockets = Array.from(
    { length: count },
    (_, i) => new SilentSocket(room, testIdentity(`Key ${i} ${Math.floor(room.now / 1_000)}`)),
  );
  await room.pass(5_000);
  return () => {
    for (const { link } of sockets) link.close();
  };
}

const isHallOpen = ({ founder }: SimulatedRoom): boolean => viewOf(founder).hall.isOpen;
const closeMs = hallCloseDelayMs + 5_000;

test('a hall that strangers forced open closes when they have left, also after a reload, and each further time', () =>
  inLobby(async (room, [ana]) => {
    const leave = await crowdIn(room);
    await room.pass(closeMs);
    expect(isHallOpen(room)).toBe(true);
    leave();
    ana.tab.reload();
    await room.pass(closeMs);
    await expectOnScreens(room, room.people, memberNamesOn, ['Ana', 'Ben', 'Cleo']);

    for (let wave = 0; wave < 3; wave++) {
      const leaveAgain = await crowdIn(room);
      leaveAgain();
      expect(isHallOpen(room)).toBe(true);
      await room.pass(closeMs);
    }
    void room.facilitatorActions.start();
    await expectOnScreens(room, room.people, ({ view }) => view?.header.seated, true);
    expect(isHallOpen(room)).toBe(false);
  }));

test('a deputy closes that hall if the founder has gone', () =>
  inLobby(async (room, [ana, ben, cleo]) => {
    void room.facilitatorActions.delegate(sessionOf(ben).id);
    const leave = await crowdIn(room);
    await waitFor(room, screenWaitMsMax, () => cleo.guest);
    ana.tab.close();
    leave();
    await room.pass(closeMs);
    await expectOnScreens(room, [ben, cleo], memberNamesOn, ['Ben', 'Cleo']);
  }));

test('a hall that the lecturer opened stays when strangers have left', () =>
  inHall(async (room) => {
    const leave = await crowdIn(room);
    leave();
    await room.pass(closeMs);
    expect(isHallOpen(room)).toBe(true);
  }));

test('relays that strangers caused end when they have left, also after a reload', () =>
  inLobby(
    async (room, [ana]) => {
      const isRelayed = () => ana.view?.header.relayed;
      // So the sockets count as linked. As many real tabs would take a minute.
      const { network, seat } = sessionOf(ana);
      vi.spyOn(network.relays, 'keyOf').mockReturnValue(seat.signer.publicKey);
      const leave = await crowdIn(room, fullMeshMembersMax);
      leave();
      ana.tab.reload();
      await room.pass(10_000);
      expect(isRelayed()).toBe(true);
      await expectWithin(room, 50_000, isRelayed, false);
    },
    { people: plainDevices(2) },
  ));

test.each(['stays', 'has gone'])('relays that a deputy has ordered end if the founder %s', (how) =>
  inLobby(async (room, [ana, ben]) => {
    void room.facilitatorActions.delegate(sessionOf(ben).id);
    await room.pass(3_000);
    const isRelayed = () => ben.view?.header.relayed;
    const { network, seat } = sessionOf(ben);
    const keyOf = vi.spyOn(network.relays, 'keyOf').mockReturnValue(seat.signer.publicKey);
    const leave = await crowdIn(room, fullMeshMembersMax);
    expect(isRelayed()).toBe(true);
    leave();
    keyOf.mockRestore();
    if (how === 'has gone') ana.tab.close();
    await expectWithin(room, 70_000, isRelayed, false);
  }),
);

test('a member who moves to the hall stays ahead of the guests who came later', () =>
  inRoom(async (room, [ana, , cleo]) => {
    const { id } = sessionOf(cleo);
    void room.facilitatorActions.setHall(true);
    await room.pass(1_000);
    const dan = await enterHall(room);
    void room.facilitatorActions.sendToHall(id);
    const order = () => sessionOf(ana).moderation.hall?.named.map((guest) => guest.id);
    await expectWithin(room, screenWaitMsMax, order, [id, dan.memberId]);
  }));
