/** Guests come through one forwarded port. They are far away, and all their links use the server's relay. */
import { expect, test } from 'vitest';
import { shortWorkshop } from '#features/workshop/lessons/content/index.ts';
import { present } from '../../setup/present.ts';
import { isFullSize } from '../../setup/suite-size.ts';
import { lecturePlanOf } from '../lectures/lecture-plan.ts';
import { playLecture } from '../lectures/lecture.ts';
import { closingCountsOn, countsTaughtBy, SimulatedWorkshop } from '../lectures/workshop.ts';
import type { Person } from '../person.ts';
import { SimulatedRoom, type RoomSetup } from '../simulated-room.ts';
import { remoteGuest, venues } from '../world/venue.ts';
import { press, writeKey } from './helpers/actions.ts';
import { addYourPhone, hasRunningReplica, inDemo } from './helpers/demo-guests.ts';
import { groupWaitMsMax } from './helpers/groups.ts';
import {
  epochOn,
  peopleExcept,
  replicaSummaryOf,
  viewOf,
  waitForLeader,
} from './helpers/screen.ts';
import { expectOnScreens, inLobby, inRoom, waitFor } from './helpers/story.ts';

/** Time for a write or a new cluster of far guests, also if some elections come first. */
const farWaitMsMax = 60_000;

const paceOn = ({ view }: Person) => view?.header.profile;

const founderWith = (guests: number, traits = remoteGuest()): RoomSetup['people'] => [
  {},
  ...Array.from({ length: guests }, () => traits),
];

async function start(room: SimulatedRoom): Promise<void> {
  void room.facilitatorActions.start();
  await expectOnScreens(room, room.people, epochOn, 1);
}

test('Raft replaces its leader although a round trip takes longer than a timeout of Wi-Fi', () =>
  inLobby(
    async (room, [ana]) => {
      await start(room);
      await writeKey(room, ana, 'before', farWaitMsMax);
      const leader = await waitForLeader(room, room.people);
      const { term } = replicaSummaryOf(leader);
      await press(room, leader, 'Crash');
      const survivor = present(peopleExcept(room.people, leader).at(-1));
      await writeKey(room, survivor, 'after', farWaitMsMax);
      expect(replicaSummaryOf(survivor).term).toBeLessThanOrEqual(term + 3);
    },
    { people: founderWith(4, remoteGuest(300, 200)) },
  ));

test.each([
  ['far guests', founderWith(2), { tripMs: 300 }],
  ['guests who answer very late', founderWith(2, remoteGuest(700)), { tripMs: 400 }],
  ['one such guest among others', [...founderWith(1, remoteGuest(700)), {}], 'wifi'],
  ['near guests on the relay', founderWith(2, { isIsolated: true }), 'wifi'],
])('the automatic pace for %s', (_, people, pace) =>
  inLobby(
    async (room) => {
      await start(room);
      await expectOnScreens(room, room.people, paceOn, pace);
    },
    { people },
  ),
);

test('a pace that the facilitator has chosen stays, also in the next epoch', () =>
  inRoom(
    async (room, [ana]) => {
      expect(paceOn(ana)).toBe('wifi');
      void room.facilitatorActions.changeCluster({ state: 'empty' });
      await expectOnScreens(room, room.people, epochOn, 2);
      expect(paceOn(ana)).toBe('wifi');
    },
    { pace: 'wifi', people: founderWith(2) },
  ));

test('the pace follows a far guest who gets the seat of a bot, and who leaves again', () =>
  inLobby(
    async (room, [ana]) => {
      await start(room);
      await writeKey(room, ana, 'before', farWaitMsMax);
      expect(paceOn(ana)).toBe('wifi');
      const ben = room.invite(remoteGuest());
      await waitFor(room, farWaitMsMax, () => epochOn(ben));
      await room.pass(1_000);
      void room.facilitatorActions.giveSeat(present(viewOf(ana).seatTransfers[0]));
      await expectOnScreens(room, [ana, ben], paceOn, { tripMs: 300 });
      await writeKey(room, ben, 'after', farWaitMsMax);

      ben.tab.close('goodbye');
      await room.pass(5_000);
      void room.facilitatorActions.changeCluster({ state: 'empty' });
      await expectOnScreens(room, [ana], paceOn, 'wifi');
    },
    { people: founderWith(0), fillsSeats: true },
  ));

test('a demo follows the far phones that it seats', () =>
  inDemo(async (room, ana) => {
    addYourPhone(ana);
    const phones = [room.invite(remoteGuest()), room.invite(remoteGuest())];
    const seatNext = () => viewOf(ana).guests.find(({ state }) => state === 'needs a press');
    await waitFor(room, farWaitMsMax, () => {
      const guest = seatNext();
      if (guest) void room.facilitatorActions.seatGuest(guest.id);
      return phones.every(hasRunningReplica);
    });
    expect(paceOn(ana)).toEqual({ tripMs: 300 });
    await writeKey(room, present(phones[0]), 'after', farWaitMsMax);
  }));

test('a far group waits for its links, and begins with all its people and a pace for them', () =>
  inLobby(
    async (room) => {
      void room.facilitatorActions.split({ protocol: 'raft', instruction: '' });
      const guests = peopleExcept(room.people, room.founder);
      const firstGenesis = () =>
        guests
          .flatMap(({ sessions }) => sessions.flatMap(({ run }) => run?.genesis ?? []))
          .find(({ founder }) => founder !== room.founder.memberId);
      const { epoch, profile, roster } = await waitFor(room, groupWaitMsMax, firstGenesis);
      expect([epoch, profile]).toEqual([1, { tripMs: 400 }]);
      expect(
        roster.filter(({ id }) => guests.some(({ memberId }) => memberId === id)).length,
      ).toBeGreaterThan(1);
    },
    { people: founderWith(4, remoteGuest(400)) },
  ));

if (isFullSize) {
  test('12 guests on the relay finish the short workshop', { timeout: 600_000 }, () =>
    SimulatedRoom.play(
      1,
      async (room) => {
        const workshop = new SimulatedWorkshop(room);
        await workshop.open(shortWorkshop, { students: 12, manner: 'obey' });
        await workshop.playToEnd();
        const { played, surprises, predictions } = workshop;
        expect(surprises).toEqual([]);
        for (const person of room.people) {
          expect(closingCountsOn(person)).toEqual([
            ...countsTaughtBy(present(played[0]).outcomes.length),
            `${predictions.right} of ${predictions.all} predictions came true.`,
          ]);
        }
      },
      venues.remote,
    ),
  );

  test('a question waits for far guests after the lecturer has reloaded just before it', async () => {
    const choice = { lesson: 'collect-the-votes', seed: 1, people: 3, venue: 'remote' } as const;
    const reload = { who: 'the lecturer', step: 2, phase: 'result', afterMs: 250 } as const;
    const { failure } = await playLecture({ ...lecturePlanOf(choice), reload });
    expect(failure).toBeNull();
  });
}
