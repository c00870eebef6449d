/** A facilitator gives orders without a network, and comes back. Ana is the founder; Ben and Cleo are deputies. */
import { expect, test } from 'vitest';
import { present } from '../../setup/present.ts';
import type { Person } from '../person.ts';
import { sendPut, type SimulatedRoom } from '../simulated-room.ts';
import { writeKey } from './helpers/actions.ts';
import { epochOn, expectStored, peopleExcept, sessionOf } from './helpers/screen.ts';
import { expectOnScreens, inRoom, plainDevices, screenWaitMsMax } from './helpers/story.ts';

const actionsOf = ({ screen }: Person) => present(screen).facilitatorActions;
const noticeOn = ({ view }: Person) => view?.header.problem.replace(/.*(undone|empty).*/, '$1');

function withDeputies(story: Parameters<typeof inRoom>[0]): Promise<void> {
  return inRoom(
    async (room, people) => {
      for (const deputy of people.slice(1, 3)) {
        void room.facilitatorActions.delegate(sessionOf(deputy).id);
      }
      await room.pass(3_000);
      await story(room, people);
    },
    { people: plainDevices(4) },
  );
}

async function startEmpty(room: SimulatedRoom, facilitator: Person, times = 1): Promise<void> {
  for (let i = 0; i < times; i++) {
    void actionsOf(facilitator).changeCluster({ state: 'empty' });
    await room.pass(4_000);
  }
}

/** `facilitator` changes the cluster, and writes `kept` in the new one. */
async function changeAndWrite(room: SimulatedRoom, facilitator: Person): Promise<void> {
  void actionsOf(facilitator).changeCluster({ protocol: 'vr' });
  await expectOnScreens(room, [facilitator], epochOn, 2);
  await writeKey(room, facilitator, 'kept', screenWaitMsMax);
  await room.pass(1_000);
}

test.each([
  ['the founder', 0, 1, 'nobody'],
  ['the founder', 0, 1, 'everybody'],
  ['a deputy', 1, 0, 'nobody'],
  ['one of two deputies', 2, 1, 'nobody'],
] as const)('the cluster in use stays, and %s is told (%i, %i; %s reloads)', (_, a, b, reloads) =>
  withDeputies(async (room, people) => {
    const offline = people[a];
    offline.setNetwork('silent');
    await startEmpty(room, offline, 2);
    await changeAndWrite(room, people[b]);
    await startEmpty(room, offline);
    void actionsOf(offline).allowLies(false);
    await room.pass(500);
    offline.setNetwork('online');
    if (reloads === 'everybody') for (const { tab } of people) tab.reload();
    await expectOnScreens(room, [offline], noticeOn, 'undone');
    await expectStored(room, people, { kept: 'x' });
    await expectOnScreens(room, peopleExcept(people, offline), noticeOn, '');
  }),
);

test('[T1] a withdrawal beats the cluster of that deputy, and all who had it are told', () =>
  withDeputies(async (room, [ana, ben, cleo, dan]) => {
    ana.setNetwork('silent');
    void room.facilitatorActions.withdraw(sessionOf(ben).id);
    await startEmpty(room, ana, 2);
    await changeAndWrite(room, ben);
    ana.setNetwork('online');
    dan.tab.reload();
    await expectOnScreens(room, [ben, cleo, dan], noticeOn, 'undone');
    await expectOnScreens(room, room.people, epochOn, 3);
    expect(sessionOf(ben).isFacilitator).toBe(false);
  }));

test('a cluster that a new delegation has undone comes back, and the notice goes', () =>
  withDeputies(async (room, [ana, ben, , dan]) => {
    ana.setNetwork('silent');
    void room.facilitatorActions.delegate(sessionOf(dan).id);
    await changeAndWrite(room, ben);
    ana.setNetwork('online');
    await expectStored(room, room.people, { kept: 'x' });
    await expectOnScreens(room, room.people, noticeOn, '');
  }));

test.each([0, 60_000, -60_000])(
  'an order for an empty cluster gets a notice only if it comes late, by a clock that is %i ms off',
  (skewMs) =>
    inRoom(
      async (room, [ana, ben, cleo]) => {
        await room.pass(10_000);
        await startEmpty(room, ana);
        expect(room.people.map(noticeOn)).toEqual(['', '', '']);
        ana.setNetwork('silent');
        await startEmpty(room, ana);
        sendPut(ben, 'lost');
        await expectStored(room, [ben, cleo], { lost: 'x' });
        ana.setNetwork('online');
        await expectOnScreens(room, [ben, cleo], noticeOn, 'empty');
      },
      { people: [{ skewMs }, {}, {}] },
    ),
);

test.each([
  [10_000, 'locked', ''],
  [70_000, 'open', 'undone'],
])(
  '%i ms after a lock that loses, the door is %s, and its deputy reads “%s”',
  (ms, entry, notice) =>
    withDeputies(async (room, [ana, ben]) => {
      ana.setNetwork('silent');
      void actionsOf(ben).setEntry('locked');
      void actionsOf(ana).allowLies(false);
      void actionsOf(ana).allowHallWrites(false);
      await room.pass(ms);
      ana.setNetwork('online');
      await expectOnScreens(room, [ben], ({ view }) => view?.header.lies, false);
      await room.pass(3_000);
      expect([sessionOf(ben).door.entry, noticeOn(ben)]).toEqual([entry, notice]);
    }),
);

test('a lesson ends if its cluster is undone, and leaves the cluster in use alone', () =>
  withDeputies(async (room, [ana, ben]) => {
    ana.setNetwork('silent');
    void present(ana.screen?.lessons?.controller).start({ lesson: 'both-sides' });
    await expectOnScreens(room, [ana], epochOn, 2);
    await changeAndWrite(room, ben);
    ana.setNetwork('online');
    await expectOnScreens(room, [ana], noticeOn, 'undone');
    await room.pass(5_000);
    expect(room.people.map((one) => sessionOf(one).presenter)).toEqual([null, null, null, null]);
    await expectStored(room, room.people, { kept: 'x' });
  }));

test('a guest who has missed two changes that carry the store gets no notice', () =>
  inRoom(async (room, [ana, , cleo]) => {
    cleo.tab.close();
    await changeAndWrite(room, ana);
    void room.facilitatorActions.changeCluster({ protocol: 'raft' });
    await expectOnScreens(room, [ana], epochOn, 3);
    cleo.comeBack();
    await expectStored(room, [cleo], { kept: 'x' });
    expect(noticeOn(cleo)).toBe('');
  }));
