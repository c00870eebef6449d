/** Careless combinations: a reload in the middle of an order, and presses that get in each other's way. */
import { describe, expect, test } from 'vitest';
import { twoAreLeft } from '#features/workshop/lessons/content/crashes/two-are-left.ts';
import { present } from '../../setup/present.ts';
import type { Classroom } from '../classroom.ts';
import type { Person } from '../person.ts';
import { nextEpoch, orderEpoch, perform, press, send, write } from './helpers/actions.ts';
import { inviteAs } from './helpers/guests.ts';
import { beWall, lessonsOf, start } from './helpers/lessons.ts';
import { epochOn, expectStored, namesOn, sessionOf, viewOf } from './helpers/screen.ts';
import {
  expectOnScreens,
  expectRecovery,
  inLobby,
  inRoom,
  people,
  screensMsMax,
  waitFor,
} from './helpers/story.ts';

/** Time for a reload, and for whatever the new page takes up again, in ms. */
const settleMs = 25_000;

/** Like `waitFor`, which looks only every 250 ms and so misses the moment between two steps of an order. */
async function catchMoment(room: Classroom, hasCome: () => unknown): Promise<void> {
  for (let ms = 0; ms < 2_000 && !hasCome(); ms++) await room.pass(1);
  expect(hasCome(), hasCome.toString()).toBeTruthy();
}

/** After a reload no screen lists the write of `before`, so this looks for its key. */
async function expectRecoveryWithWrite(room: Classroom): Promise<void> {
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
async function cleoInHall(room: Classroom): Promise<Person> {
  void room.orders.setHall(true);
  await room.pass(1_000);
  const cleo = inviteAs(room, 'Cleo', new URL(viewOf(room.founder).header.inviteUrl).hash);
  await waitFor(room, screensMsMax, () => room.founder.view?.hall.guests.length);
  return cleo;
}

describe('the facilitator reloads in the middle of an order', () => {
  test('a guest who has left the hall still gets the seat', () =>
    inRoom(
      async (room, [ana]) => {
        await write(room, ana, 'before');
        const cleo = await cleoInHall(room);
        void room.orders.giveSeats(viewOf(ana).hall.guests.map(({ id }) => id));
        await catchMoment(room, () => !cleo.guest);
        ana.tab.reload();
        await room.pass(settleMs);
        await expectRecoveryWithWrite(room);
        expect([placeOf(cleo), epochOn(cleo)]).toEqual(['seated', 2]);
      },
      { people: people(2) },
    ));

  test('the room leaves a lesson, or stays in it', () =>
    inLobby(
      async (room, [wall, ben]) => {
        await beWall(room);
        await start(room, wall, twoAreLeft);
        await expectOnScreens(room, room.people, epochOn, 1);
        await room.pass(2_000);
        const session = sessionOf(wall);
        void lessonsOf(wall).lead.give({ type: 'leave' });
        await catchMoment(room, () => session.roomConfig?.genesis?.genesis.epoch === 2);
        wall.tab.reload();
        await room.pass(settleMs);
        const shown = { epoch: epochOn(ben), isInLesson: lessonsOf(ben).isOn };
        await expectRecovery(room);
        expect([
          { epoch: 1, isInLesson: true },
          { epoch: 2, isInLesson: false },
        ]).toContainEqual(shown);
      },
      { people: people(2) },
    ));

  test('a deputy is withdrawn with its bots, or not at all', () =>
    inRoom(
      async (room, [ana, ben]) => {
        await write(room, ana, 'before');
        const { id } = sessionOf(ben);
        void room.orders.delegate(id);
        await waitFor(room, screensMsMax, () => ben.view?.header.facilitator);
        void present(ben.screen).orders.addBots(1);
        await expectOnScreens(room, room.people, (one) => namesOn(one).length, 3);
        const session = sessionOf(ana);
        void room.orders.withdraw(id);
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
      { people: people(2) },
    ));
});

test('somebody wipes, gets a seat again, and wipes again while that epoch is ordered', () =>
  inRoom(async (room, [ana, ben]) => {
    const wipe = (): void => {
      perform(ben, { type: 'crash' });
      perform(ben, { type: 'restartWiped' });
    };
    await write(room, ben, 'before');
    wipe();
    await room.pass(3_000);
    await nextEpoch(room);
    await expectOnScreens(room, [ben], placeOf, 'seated');
    orderEpoch(ana);
    wipe();
    await expectOnScreens(room, room.people, epochOn, 3);
    await expectRecoveryWithWrite(room);
  }));

test('the last seat leaves, an epoch is ordered without it, and its person comes back', () =>
  inRoom(async (room, [ana, ben, cleo]) => {
    await nextEpoch(room, { seats: [sessionOf(ben).id] });
    await write(room, cleo, 'before', screensMsMax);
    ben.tab.close();
    await expectOnScreens(room, [ana, cleo], namesOn, ['Ana', 'Cleo']);
    orderEpoch(ana);
    await expectOnScreens(room, [ana, cleo], ({ view }) => view?.header.nextEpoch?.epoch, 3);
    ana.tab.reload();
    await room.pass(5_000);
    await expectRecoveryWithWrite(room);
    await expectOnScreens(room, room.people, epochOn, 3);
  }));

test.each(['waits', 'has just begun'])('everybody reloads while a new epoch %s', (moment) =>
  inRoom(async (room, [ana, ben]) => {
    await write(room, ben, 'before');
    const session = sessionOf(ana);
    send(ben, 'put during = x');
    orderEpoch(ana);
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
    await write(room, ana, 'before');
    void room.orders.setHall(true);
    for (const person of [ben, cleo]) await press(room, person, 'Crash');
    for (const person of [ben, cleo]) {
      void room.orders.sendToHall(sessionOf(person).id);
      await room.pass(1_000);
    }
    // The facilitator changes her mind about Cleo.
    orderEpoch(ana, { seats: [sessionOf(ana).id, sessionOf(cleo).id] });
    await room.pass(1_000);
    ana.tab.reload();
    await room.pass(2_000);
    await expectRecoveryWithWrite(room);
    expect(room.people.map(placeOf)).toEqual(['seated', 'in the hall', 'seated']);
  }));
