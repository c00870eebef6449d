/** After *Add your phone*, whoever joins a demo gets a seat, and a bot returns for whoever leaves. */
import { expect, test } from 'vitest';
import { seatKeptMs } from '#app/tabs/seater.ts';
import { bothSidesLesson } from '#features/workshop/lessons/content/basics/both-sides.ts';
import { invitationProblemOf } from '#ui/screens/room/guests/guest-view.ts';
import { experimentsIn } from '#ui/screens/room/suggestions/suggestion.ts';
import { present } from '../../setup/present.ts';
import { startFirstLie } from '../fuzzer/first-lie-check.ts';
import type { Person } from '../person.ts';
import type { SimulatedRoom } from '../simulated-room.ts';
import { roomsPageHash } from '../world/tab.ts';
import { performAction, writeKey } from './helpers/actions.ts';
import {
  addYourPhone,
  guestStatesOn,
  hasRunningReplica,
  inDemo,
  pressGiveSeat,
  seatPhone,
} from './helpers/demo-guests.ts';
import { inviteAs } from './helpers/guests.ts';
import { giveLecturerCommand, startLesson } from './helpers/lessons.ts';
import {
  convictedNamesOn,
  epochOn,
  expectStored,
  replicaNamesOn,
  seatOn,
  sessionOf,
  viewOf,
  waitForLeader,
} from './helpers/screen.ts';
import {
  expectOnScreens,
  expectText,
  expectWithin,
  inRoom,
  screenWaitMsMax,
  waitFor,
} from './helpers/story.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';

const benIn = (room: SimulatedRoom): Person => present(room.people[1]);
const actionsOf = ({ screen }: Person) => present(screen).facilitatorActions;
const seatsOn = (viewer: Person) => replicaNamesOn(viewer).join(', ');
const waitTextOn = ({ view }: Person) => view?.header.unseatedBecause ?? '';

/** The guest's own replica has the old store, and executes a new write. */
async function expectCommitting(room: SimulatedRoom, guest: Person): Promise<void> {
  await waitFor(room, screenWaitMsMax, () => hasRunningReplica(guest));
  await writeKey(room, guest, guest.name, screenWaitMsMax);
  await expectStored(room, [guest], { before: 'x', [guest.name]: 'x' });
  expect(seatOn(guest, guest)?.summary?.commitIndex).toBeGreaterThan(0);
}

test.each([
  ['raft', 'one tab', 'Ana, Ben, Zoe', 'Ana, Ben, a bot'],
  ['raft', 'no tab', 'Ana, Zoe, a bot', 'Ana, a bot, a bot'],
  ['raft', 'all tabs', 'Ana, Ben, Eva, Zoe', 'Ana, Ben, Eva, a bot'],
  ['pbft', 'one tab', 'Ana, Ben, Zoe, a bot', 'Ana, Ben, a bot, a bot'],
  ['pbft', 'all tabs', 'Ana, Ben, Eva, Leo, Zoe', 'Ana, Ben, Eva, Leo, a bot'],
  ['hotstuff', 'one tab', 'Ana, Ben, Zoe, a bot', 'Ana, Ben, a bot, a bot'],
] as const)('under %s with %s, a phone gets a seat, and a bot follows it', (protocol, tabs, a, b) =>
  inDemo(
    async (room, ana) => {
      addYourPhone(present(room.people.at(-1)));
      const zoe = await seatPhone(room, 'Zoe');
      await expectOnScreens(room, room.people, seatsOn, a);
      await expectCommitting(room, zoe);
      expect([epochOn(ana), viewOf(zoe).header.facilitator]).toEqual([2, false]);

      zoe.tab.navigate(roomsPageHash);
      await expectWithin(room, seatKeptMs / 2, () => seatsOn(ana), b);
      await writeKey(room, ana, 'after', screenWaitMsMax);
      await expectStored(room, [ana], { before: 'x', Zoe: 'x', after: 'x' });
    },
    { protocol, tabs },
  ),
);

test('a guest who came before the sheet enters after it, and a watcher never gets a seat', () =>
  inDemo(async (room, ana) => {
    room.invite({}, 'watch');
    const zoe = inviteAs(room, 'Zoe');
    await room.pass(screenWaitMsMax);
    expect([epochOn(ana), zoe.view]).toEqual([1, null]);
    addYourPhone(ana);
    await expectCommitting(room, zoe);
    room.invite({}, 'watch');
    await room.pass(screenWaitMsMax);
    expect([epochOn(ana), guestStatesOn(ana)]).toEqual([2, { Zoe: 'seated' }]);
  }));

test('a room that a facilitator leads seats nobody, and replaces nobody', () =>
  inRoom(
    async (room, [ana, ben]) => {
      inviteAs(room, 'Zoe');
      ben.tab.navigate(roomsPageHash);
      await room.pass(2 * seatKeptMs);
      expect([epochOn(ana), viewOf(ana).guests]).toEqual([1, []]);
      expect(viewOf(ana).seatTransfers).toHaveLength(1);
    },
    { bots: 2 },
  ));

test('the choice survives a reload, and the first tab being closed', () =>
  inDemo(
    async (room, ana) => {
      addYourPhone(ana);
      await room.pass(1_000);
      for (const { tab } of room.people) tab.reload();
      await room.pass(10_000);
      ana.tab.close();
      await expectCommitting(room, await seatPhone(room, 'Zoe'));
    },
    { tabs: 'all tabs' },
  ));

test.each([
  ['raft', 5],
  ...bySuiteSize({ quick: [], full: ['pbft', 'hotstuff'] }).map((protocol) => [protocol, 6]),
])('under %s, one press seats a further guest, and both may vanish', (protocol, size) =>
  inDemo(
    async (room, ana) => {
      addYourPhone(ana);
      const guests = [inviteAs(room, 'Zoe'), inviteAs(room, 'Yan')];
      const states = () => Object.values(guestStatesOn(benIn(room)));
      await expectWithin(room, screenWaitMsMax, states, ['seated', 'needs a press']);
      const second = present(guests.find(({ view }) => !view?.header.seated));
      await expectText(room, () => waitTextOn(second), 'can give you a new one');
      expect([epochOn(ana), viewOf(ana).seatTransfers]).toEqual([2, []]);

      pressGiveSeat(benIn(room), second.name);
      await expectCommitting(room, second);
      expect(viewOf(ana).seats).toHaveLength(size);
      for (const { tab } of guests) tab.close('vanished');
      await writeKey(room, ana, 'after', screenWaitMsMax);
      const people = () => replicaNamesOn(ana).filter((name) => name !== 'a bot');
      await expectWithin(room, 2 * seatKeptMs, people, ['Ana', 'Ben']);
      await expectStored(room, [ana], { before: 'x', after: 'x' });
    },
    { protocol },
  ),
);

test('a guest who waits gets the seat of one who leaves, in one new cluster', () =>
  inDemo(async (room, ana) => {
    addYourPhone(ana);
    const zoe = await seatPhone(room, 'Zoe');
    const yan = inviteAs(room, 'Yan');
    await expectOnScreens(room, [ana], guestStatesOn, { Zoe: 'seated', Yan: 'needs a press' });
    zoe.tab.navigate(roomsPageHash);
    await expectCommitting(room, yan);
    expect([epochOn(ana), seatsOn(ana)]).toEqual([3, 'Ana, Ben, Yan']);
  }));

test('a reload or a short sleep keeps the seat; after a long one the guest gets a seat again', () =>
  inDemo(async (room, ana) => {
    addYourPhone(ana);
    const zoe = await seatPhone(room, 'Zoe');
    zoe.tab.reload();
    await room.pass(10_000);
    zoe.device.sleep();
    await room.pass(15_000);
    zoe.comeBack();
    await room.pass(2 * seatKeptMs);
    expect(epochOn(ana)).toBe(2);

    zoe.device.sleep();
    await expectWithin(room, 2 * seatKeptMs, () => seatsOn(ana), 'Ana, Ben, a bot');
    zoe.comeBack();
    await expectWithin(room, 30_000, () => seatsOn(zoe) + epochOn(zoe), 'Ana, Ben, Zoe4');
    await expectCommitting(room, zoe);
  }));

test('a closed tab of the demo stays a fault, and a crashed guest keeps the seat', () =>
  inDemo(
    async (room, ana) => {
      addYourPhone(ana);
      const zoe = await seatPhone(room, 'Zoe');
      performAction(zoe, { type: 'crash' });
      benIn(room).tab.close();
      await room.pass(2 * seatKeptMs);
      expect([epochOn(ana), seatsOn(ana)]).toEqual([2, 'Ana, Ben, Eva, Zoe']);
    },
    { tabs: 'all tabs' },
  ));

test('the suggestion of a phone counts as tried once a guest has a seat', () =>
  inDemo(async (room, ana) => {
    addYourPhone(ana);
    await room.pass(3_000);
    expect(experimentsIn(viewOf(ana))).not.toContain('phone');
    await seatPhone(room, 'Zoe');
    await expectOnScreens(room, [ana], (one) => experimentsIn(viewOf(one)).includes('phone'), true);
  }));

test('a removed guest is replaced by a bot', () =>
  inDemo(async (room, ana) => {
    addYourPhone(ana);
    const zoe = await seatPhone(room, 'Zoe');
    void actionsOf(ana).remove(sessionOf(zoe).id);
    await expectWithin(room, 5_000, () => seatsOn(ana), 'Ana, Ben, a bot');
  }));

test.each(bySuiteSize({ quick: ['pbft'], full: ['raft', 'pbft', 'hotstuff'] }))(
  'under %s, nothing is ordered while no quorum runs, and both screens say why',
  (protocol) =>
    inDemo(
      async (room, ana) => {
        const tabs = [...room.people];
        addYourPhone(ana);
        for (const tab of tabs) performAction(tab, { type: 'crash' });
        const zoe = inviteAs(room, 'Zoe');
        await expectText(room, () => waitTextOn(zoe), 'when the faults end');
        await expectOnScreens(room, [ana], guestStatesOn, { Zoe: 'delayed' });
        expect([epochOn(ana), viewOf(ana).header.nextEpoch]).toEqual([1, null]);
        for (const tab of tabs) performAction(tab, { type: 'restart' });
        await waitFor(room, 30_000, () => hasRunningReplica(zoe));
        await expectCommitting(room, zoe);
      },
      { protocol },
    ),
);

test('a freeze and a lesson keep their cluster, and the guest gets the seat afterwards', () =>
  inDemo(async (room, ana) => {
    addYourPhone(ana);
    void actionsOf(ana).freeze(true);
    const zoe = inviteAs(room, 'Zoe');
    await expectText(room, () => waitTextOn(zoe), 'the freeze is over');
    await room.pass(5_000);
    expect(viewOf(ana).header).toMatchObject({ epoch: 1, frozen: true });
    void actionsOf(ana).freeze(false);
    await expectCommitting(room, zoe);

    await startLesson(room, ana, bothSidesLesson);
    await room.pass(5_000);
    const epoch = epochOn(ana);
    zoe.tab.navigate(roomsPageHash);
    const yan = inviteAs(room, 'Yan');
    await room.pass(screenWaitMsMax);
    expect([epochOn(ana), guestStatesOn(ana)]).toEqual([epoch, { Yan: 'paused' }]);
    await giveLecturerCommand(room, ana, { type: 'leave' });
    await waitFor(room, screenWaitMsMax, () => hasRunningReplica(yan));
  }));

test.each(['pbft', 'hotstuff'] as const)(
  'under %s, a phone joins beside a convicted liar, and is convicted of its own lie',
  (protocol) =>
    inDemo(
      async (room, ana) => {
        present(startFirstLie(ana.tab));
        await expectWithin(room, 30_000, () => convictedNamesOn(benIn(room)), ['Ana']);
        addYourPhone(ana);
        const zoe = await seatPhone(room, 'Zoe');
        await expectCommitting(room, zoe);
        await waitFor(room, screenWaitMsMax, () => startFirstLie(zoe.tab));
        await expectWithin(room, 30_000, () => convictedNamesOn(ana), ['Zoe']);
      },
      { protocol },
    ),
);

test.each([1, 2, 3])(
  'a phone joins a forked Raft, and all tabs go on with one store (%i)',
  (seed) =>
    inDemo(
      async (room, ana) => {
        const tabs = [...room.people];
        const leader = await waitForLeader(room, tabs);
        present(startFirstLie(leader.tab));
        await waitFor(room, 30_000, () => ana.view?.seats.some(({ fork }) => fork));
        addYourPhone(ana);
        const zoe = await seatPhone(room, 'Zoe');
        await expectCommitting(room, zoe);
        await expectStored(room, tabs, { before: 'x', Zoe: 'x' });
        await expectOnScreens(room, room.people, ({ view }) => view?.header.problem, '');
      },
      { tabs: 'all tabs', seed },
    ),
);

test('under another protocol, the guests keep their seats and the browser its quorum', () =>
  inDemo(
    async (room, ana) => {
      addYourPhone(ana);
      const guests = [await seatPhone(room, 'Zoe'), await seatPhone(room, 'Yan')];
      void actionsOf(ana).changeCluster({ protocol: 'pbft' });
      await expectOnScreens(room, room.people, seatsOn, 'Ana, Ben, Eva, Zoe, Yan, a bot');
      for (const { tab } of guests) tab.close();
      await writeKey(room, ana, 'after', screenWaitMsMax);
    },
    { tabs: 'all tabs' },
  ));

test('the sheet says why no phone can join', () =>
  inDemo(async (room, ana) => {
    const problem = () => invitationProblemOf(viewOf(ana).header);
    expect(problem()).toBe('');
    const local = { ...viewOf(ana).header, inviteUrl: 'http://localhost:3000/#/r/K7PQ2X' };
    expect(invitationProblemOf(local)).toContain('works only on this computer');
    void actionsOf(ana).setEntry('locked');
    await expectText(room, problem, 'locked');
    room.world.server.stop('killed');
    await expectText(room, problem, 'signaling server');
  }));
