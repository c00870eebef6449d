/** *Start* and *Change the cluster* add the bots that are missing, and no more. */
import { expect, test } from 'vitest';
import { describeSeats } from '#ui/screens/lobby/lobby-text.ts';
import { present } from '../../setup/present.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';
import type { Person } from '../person.ts';
import { writeKey } from './helpers/actions.ts';
import { becomeWall } from './helpers/lessons.ts';
import { epochOn, replicaNamesOn, sessionOf, storeKeysOn, viewOf } from './helpers/screen.ts';
import {
  expectOnScreens,
  inLobby,
  inRoom,
  plainDevices,
  screenWaitMsMax,
} from './helpers/story.ts';

const alone = { people: plainDevices(1), fillsSeats: true };
const bots = (count: number): string[] => Array.from({ length: count }, () => 'a bot');
const freeSeatsOn = ({ view }: Person) => view?.seatPlan.missingBots;
const actionsOf = ({ screen }: Person) => present(screen).facilitatorActions;

test('Raft alone gets three replicas, also if Start is pressed twice', () =>
  inLobby(async (room, [ana]) => {
    void room.facilitatorActions.start();
    void room.facilitatorActions.start();
    await expectOnScreens(room, [ana], replicaNamesOn, ['Ana', ...bots(2)]);
    await writeKey(room, ana, 'lunch', screenWaitMsMax);
    expect([epochOn(ana), ana.sessions.length]).toEqual([1, 3]);
  }, alone));

test('fewer seats are possible, and a bot that runs already then goes', () =>
  inLobby(
    async (room, [ana]) => {
      void room.facilitatorActions.chooseSeats(1);
      void room.facilitatorActions.start();
      await expectOnScreens(room, [ana], replicaNamesOn, ['Ana']);
      expect(ana.sessions).toHaveLength(1);
    },
    { ...alone, bots: 1 },
  ));

test('a guest sees the free seats, and takes one of them', () =>
  inLobby(async (room, [ana]) => {
    void room.facilitatorActions.chooseProtocol('pbft');
    await expectOnScreens(room, [ana], freeSeatsOn, 3);
    const ben = room.invite();
    await expectOnScreens(room, [ana, ben], freeSeatsOn, 2);
    expect(describeSeats(viewOf(ben))).toBe(
      'PBFT needs at least 4 replicas. Bots take the seats that stay free.',
    );
    void room.facilitatorActions.chooseSeats(5);
    await expectOnScreens(room, [ana, ben], freeSeatsOn, 3);
    void room.facilitatorActions.start();
    await expectOnScreens(room, [ana, ben], replicaNamesOn, ['Ana', 'Ben', ...bots(3)]);
  }, alone));

test('quick presses count on from the number of seats that the last one has left', () =>
  inLobby(async (room, [ana]) => {
    const { chooseProtocol, chooseSeats } = room.facilitatorActions;
    const oneMore = () => chooseSeats(viewOf(ana).seatPlan.size + 1);
    void chooseProtocol('pbft').then(oneMore).then(oneMore);
    await expectOnScreens(room, [ana], (one) => viewOf(one).seatPlan.size, 6);
  }, alone));

test('a wall starts a cluster of bots', () =>
  inLobby(async (room, [wall]) => {
    await becomeWall(room);
    void room.facilitatorActions.start();
    await expectOnScreens(room, [wall], replicaNamesOn, bots(3));
    await writeKey(room, wall, 'lunch', screenWaitMsMax);
  }, alone));

test.each(bySuiteSize({ quick: [0, 40], full: [0, 10, 40, 150] }))(
  'two facilitators press Start within %i ms',
  (ms) =>
    inLobby(
      async (room, [ana, ben]) => {
        void room.facilitatorActions.chooseProtocol('pbft');
        void room.facilitatorActions.delegate(sessionOf(ben).id);
        await expectOnScreens(room, [ben], ({ view }) => view?.header.facilitator, true);
        void actionsOf(ana).start();
        await room.pass(ms);
        void actionsOf(ben).start();
        await room.pass(5_000);
        await writeKey(room, ben, 'lunch', screenWaitMsMax);
        // Whoever was faster has the first seat.
        const sortedOn = (viewer: Person) => replicaNamesOn(viewer).sort();
        await expectOnScreens(room, [ana, ben], sortedOn, ['Ana', 'Ben', ...bots(2)]);
        await expectOnScreens(room, [ana, ben], ({ view }) => view?.header.alive, 4);
        expect(ana.sessions.length + ben.sessions.length).toBe(4);
        expect([ana, ben].map((one) => [epochOn(one), viewOf(one).header.problem])).toEqual([
          [1, ''],
          [1, ''],
        ]);
      },
      { people: plainDevices(2), fillsSeats: true },
    ),
);

test('the same room under PBFT gets one bot, and keeps its keys', () =>
  inRoom(async (room, [ana, ben]) => {
    await writeKey(room, ben, 'before', screenWaitMsMax);
    const people = replicaNamesOn(ana);
    void room.facilitatorActions.changeCluster({ protocol: 'pbft' });
    void room.facilitatorActions.changeCluster({ protocol: 'pbft' });
    await expectOnScreens(room, room.people, replicaNamesOn, [...people, 'a bot']);
    await writeKey(room, ben, 'after', screenWaitMsMax);
    await expectOnScreens(room, room.people, storeKeysOn, ['after', 'before']);
    expect([epochOn(ana), viewOf(ana).header.protocol, ana.sessions.length]).toEqual([
      2,
      'pbft',
      2,
    ]);
  }));

test('a late press of Try it under PBFT does not empty the cluster that the first has started', () =>
  inRoom(async (room, [ana, ben]) => {
    void room.facilitatorActions.repeatLieUnder('pbft');
    await expectOnScreens(room, room.people, epochOn, 2);
    await writeKey(room, ben, 'lunch', screenWaitMsMax);
    void room.facilitatorActions.repeatLieUnder('pbft');
    await room.pass(2_000);
    expect([epochOn(ana), storeKeysOn(ana)]).toEqual([2, ['lunch']]);
  }));
