/** Careless combinations: a reload in the middle of an order, and presses that get in each other's way. */
import { describe, expect, test } from 'vitest';
import { twoAreLeftLesson } from '#features/workshop/lessons/content/crashes/two-are-left.ts';
import { present } from '../../setup/present.ts';
import type { SimulatedRoom } from '../simulated-room.ts';
import type { Person } from '../person.ts';
import {
  startNextEpoch,
  requestEpoch,
  performAction,
  press,
  sendCommand,
  writeKey,
} from './helpers/actions.ts';
import { inviteAs } from './helpers/guests.ts';
import { becomeWall, roomLessonsOf, startLesson } from './helpers/lessons.ts';
import { epochOn, expectStored, memberNamesOn, sessionOf, viewOf } from './helpers/screen.ts';
import {
  expectOnScreens,
  expectRecovery,
  inLobby,
  inRoom,
  plainDevices,
  screenWaitMsMax,
  waitFor,
} from './helpers/story.ts';

/** Time for a reload, and for whatever the new page takes up again, in ms. */
const settleMs = 25_000;

/** Like `waitFor`, which looks only every 250 ms and so misses the moment between two steps of an order. */
async function catchMoment(room: SimulatedRoom, hasCome: () => unknown): Promise<void> {
  for (let ms = 0; ms < 2_000 && !hasCome(); ms++) await room.pass(1);
  expect(hasCome(), hasCome.toString()).toBeTruthy();
}

/** After a reload no screen lists the write of `before`, so this looks for its key. */
async function expectRecoveryWithWrite(room: SimulatedRoom): Promise<void> {
  await expectRecovery(room);
  const members = room.people.filter(({ guest }) => !guest);
  await expectStored(room, members, { before: 'x' });
}

function placeOf({ guest, view }: Person): string {
  if (guest) return 'in the hall';
  if (!view) return 'outside';
  return view.header.seated ? 'seated' : 'a member without a seat';
}

/** Opens the hall, and lets Cleo enter it. */
async function cleoInHall(room: SimulatedRoom): Promise<Person> {
  void room.facilitatorActions.setHall(true);
  await room.pass(1_000);
  const cleo = inviteAs(room, 'Cleo', new URL(viewOf(room.founder).header.inviteUrl).hash);
  await waitFor(room, screenWaitMsMax, () => room.founder.view?.hall.guests.length);
  return cleo;
}

describe('the facilitator reloads in the middle of an order', () => {
  test('a guest who has left the hall still gets the seat', () =>
    inRoom(
      async (room, [ana]) => {
        await writeKey(room, ana, 'before');
        const cleo = await cleoInHall(room);
        void room.facilitatorActions.giveSeats(viewOf(ana).hall.guests.map(({ id }) => id));
        await catchMoment(room, () => !cleo.guest);
        ana.tab.reload();
        await room.pass(settleMs);
        await expectRecoveryWithWrite(room);
        expect([placeOf(cleo), epochOn(cleo)]).toEqual(['seated', 2]);
      },
      { people: plainDevices(2) },
    ));

  test('the room leaves a lesson, or stays in it', () =>
    inLobby(
      async (room, [wall, ben]) => {
        await becomeWall(room);
        await startLesson(room, wall, twoAreLeftLesson);
        await expectOnScreens(room, room.people, epochOn, 1);
        await room.pass(2_000);
        const session = sessionOf(wall);
        void roomLessonsOf(wall).controls.dispatch({ type: 'leave' });
        await catchMoment(room, () => session.roomConfig?.genesis?.genesis.epoch === 2);
        wall.tab.reload();
        await room.pass(settleMs);
        const shown = { epoch: epochOn(ben), isInLesson: roomLessonsOf(ben).isOn };
        await expectRecovery(room);
        expect([
          { epoch: 1, isInLesson: true },
          { epoch: 2, isInLesson: false },
        ]).toContainEqual(shown);
      },
      { people: plainDevices(2) },
    ));

  test('a deputy is withdrawn with its bots, or not at all', () =>
    inRoom(
      async (room, [ana, ben]) => {
        await writeKey(room, ana, 'before');
        const { id } = sessionOf(ben);
        void room.facilitatorActions.delegate(id);
        await waitFor(room, screenWaitMsMax, () => ben.view?.header.facilitator);
        void present(ben.screen).facilitatorActions.addBots(1);
        await expectOnScreens(room, room.people, (one) => memberNamesOn(one).length, 3);
        const session = sessionOf(ana);
        void room.facilitatorActions.withdraw(id);
        await catchMoment(room, () => !session.facilitators.includes(id));
        ana.tab.reload();
        await room.pass(settleMs);
        await expectRecoveryWithWrite(room);
        expect([
          { isDeputy: true, bots: 1 },
          { isDeputy: false, bots: 0 },
        ]).toContainEqual({
          isDeputy: viewOf(ben).header.facilitator,
          bots: viewOf(ana).bots.bots.length,
        });
      },
      { people: plainDevices(2) },
    ));
});

test('somebody wipes, gets a seat again, and wipes again while that epoch is ordered', () =>
  inRoom(async (room, [ana, ben]) => {
    const wipe = (): void => {
      performAction(ben, { type: 'crash' });
      performAction(ben, { type: 'restartWiped' });
    };
    await writeKey(room, ben, 'before');
    wipe();
    await room.pass(3_000);
    await startNextEpoch(room);
    await expectOnScreens(room, [ben], placeOf, 'seated');
    requestEpoch(ana);
    wipe();
    await expectOnScreens(room, room.people, epochOn, 3);
    await expectRecoveryWithWrite(room);
  }));

test('the last seat leaves, an epoch is ordered without it, and its person comes back', () =>
  inRoom(async (room, [ana, ben, cleo]) => {
    await startNextEpoch(room, { seats: [sessionOf(ben).id] });
    await writeKey(room, cleo, 'before', screenWaitMsMax);
    ben.tab.close();
    await expectOnScreens(room, [ana, cleo], memberNamesOn, ['Ana', 'Cleo']);
    requestEpoch(ana);
    await expectOnScreens(room, [ana, cleo], ({ view }) => view?.header.nextEpoch?.epoch, 3);
    ana.tab.reload();
    await room.pass(5_000);
    await expectRecoveryWithWrite(room);
    await expectOnScreens(room, room.people, epochOn, 3);
  }));

test.each(['waits', 'has just begun'])('everybody reloads while a new epoch %s', (moment) =>
  inRoom(async (room, [ana, ben]) => {
    await writeKey(room, ben, 'before');
    const session = sessionOf(ana);
    sendCommand(ben, 'put during = x');
    requestEpoch(ana);
    await catchMoment(room, () =>
      moment === 'waits' ? sessionOf(ben).roomConfig?.next : session.run?.genesis.epoch === 2,
    );
    for (const { tab } of room.people) tab.reload('killed');
    await room.pass(5_000);
    await expectRecoveryWithWrite(room);
    await expectOnScreens(room, room.people, epochOn, 2);
  }),
);

test('somebody is sent to the hall while no quorum runs, and then another epoch is ordered', () =>
  inRoom(async (room, [ana, ben, cleo]) => {
    await writeKey(room, ana, 'before');
    void room.facilitatorActions.setHall(true);
    for (const person of [ben, cleo]) await press(room, person, 'Crash');
    for (const person of [ben, cleo]) {
      void room.facilitatorActions.sendToHall(sessionOf(person).id);
      await room.pass(1_000);
    }
    // The facilitator changes her mind about Cleo.
    requestEpoch(ana, { seats: [sessionOf(ana).id, sessionOf(cleo).id] });
    await room.pass(1_000);
    ana.tab.reload();
    await room.pass(2_000);
    await expectRecoveryWithWrite(room);
    expect(room.people.map(placeOf)).toEqual(['seated', 'in the hall', 'seated']);
  }));
