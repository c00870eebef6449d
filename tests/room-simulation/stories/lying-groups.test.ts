/** Neighbours form groups and lie in them. The wall shows what the cores have done, and one press heals all. */
import { expect, test, vi } from 'vitest';
import { protocolNamed, protocolNames } from '#protocols/registry.ts';
import { redrawDelayMsMax } from '#ui/base/kit/redraw-scheduler.ts';
import { protocolRows } from '../../protocols/fixtures/protocol-rows.ts';
import { present } from '../../setup/present.ts';
import { bySuiteSize, isFullSize } from '../../setup/suite-size.ts';
import { menuLengthOf, startFirstLie } from '../fuzzer/first-lie-check.ts';
import { CoreHistories } from '../fuzzer/groups/core-histories.ts';
import type { Person } from '../person.ts';
import { SimulatedRoom } from '../simulated-room.ts';
import { venues } from '../world/venue.ts';
import { performAction, writeKey } from './helpers/actions.ts';
import {
  expectCommittingGroups,
  groupPicturesOn,
  groupWaitMsMax,
  peopleInGroup,
  splitIntoGroups,
} from './helpers/groups.ts';
import { sessionOf, viewOf } from './helpers/screen.ts';
import {
  expectOnScreens,
  expectWithin,
  plainDevices,
  screenWaitMsMax,
  waitFor,
} from './helpers/story.ts';

/** Everybody commits this soon after a healing, in ms. */
const healingMsMax = 30_000;
/** Time for a lie to act, in ms. */
const lieMs = 15_000;

type Table = readonly [Person, Person, Person, Person, Person];
type Story = (room: SimulatedRoom, tables: readonly [Table, Table, ...Table[]]) => Promise<void>;

/** A hall with cheap phones, which has gathered at tables of these sizes. */
const inClass = (sizes: readonly number[], story: Story) =>
  SimulatedRoom.play(
    1,
    async (room) => {
      await room.open({ people: plainDevices(1), bots: 0 });
      void room.facilitatorActions.setHall(true);
      void room.facilitatorActions.gather({ protocol: 'raft', instruction: '' });
      await room.pass(1_000);
      const tables = sizes.map((length) => Array.from({ length }, () => room.invite()));
      await waitFor(room, groupWaitMsMax, () =>
        tables.flat().every(({ groups }) => groups?.waitsFor === 'start'),
      );
      for (const [first, ...others] of tables) {
        first?.tab.app?.groupActions?.choose('new');
        const { number } = await waitFor(room, screenWaitMsMax, () => first?.groups?.place);
        for (const { tab } of others) tab.app?.groupActions?.choose(number);
      }
      await expectOnScreens(room, [room.founder], (on) => on.groups?.board?.unplaced, 0);
      expect(room.world.inspectReplicas()).toEqual([]);
      await story(room, tables as unknown as Parameters<Story>[1]);
    },
    venues.classroom,
  );

const codeOf = ({ groups }: Person) => groups?.place?.code;
const statesIn = ({ founder }: SimulatedRoom) => groupPicturesOn(founder).map(({ state }) => state);
/** For each group: how many of its seats the wall shows as convicted. */
const convictionsIn = ({ founder }: SimulatedRoom) =>
  groupPicturesOn(founder).map(
    ({ seats }) => seats.filter(({ liar }) => liar === 'convicted').length,
  );

const coreOf = ({ device, screen }: Person) =>
  [...device.replicas]
    .flatMap((replica) => replica.inspect() ?? [])
    .find(
      ({ id, cluster }) =>
        id === screen?.session.id && cluster === screen.session.run?.setting.cluster,
    );

function lie(person: Person): void {
  expect(startFirstLie(person)).not.toBeNull();
}

/** Presses *Heal all groups*. The core of each of `people` must commit in the last seconds of the promised time. */
async function expectHealing(room: SimulatedRoom, people: readonly Person[]): Promise<void> {
  const lastMs = 8_000;
  void room.facilitatorActions.healGroups();
  await room.pass(healingMsMax - lastMs);
  const reachedBy = (person: Person) => coreOf(person)?.summary.commitIndex ?? 0;
  const before = people.map(reachedBy);
  await room.pass(lastMs);
  const stuck = people.filter((person, i) => reachedBy(person) <= present(before[i]));
  expect(stuck.map(({ name }) => name)).toEqual([]);
  expect(new Set(statesIn(room))).toEqual(new Set(['commits']));
}

/** One person at each table lies: at every second one the leader, if that is a person. Counts what the cores then show. */
async function lieAtEach(room: SimulatedRoom, tables: readonly Table[]) {
  const liars = tables.map(
    (table, i) =>
      table.find((one) => (coreOf(one)?.summary.role === 'leader') === (i % 2 === 0)) ?? table[0],
  );
  for (const { screen } of liars) screen?.show(true);
  await room.pass(redrawDelayMsMax);
  for (const liar of liars) lie(liar);
  const histories = new CoreHistories();
  for (let ms = 0; ms < lieMs; ms += 1_000) {
    await room.pass(1_000);
    for (const core of room.world.inspectReplicas()) histories.add(core);
  }
  const broken = room.world
    .inspectReplicas()
    .filter(({ cluster, summary }) => histories.hasForked(cluster) || summary.assumptionBroken);
  const evidence = tables
    .flat()
    .flatMap((one) => sessionOf(one).forensics.archive?.convictions ?? []);
  return {
    broken: new Set(broken.map(({ cluster }) => cluster)).size,
    convicted: new Set(evidence.map(({ accused }) => accused)).size,
  };
}

test(
  'a lie breaks each cluster of a class under Raft, and convicts each liar under BFT',
  { timeout: 900_000 },
  () => {
    const sizes = bySuiteSize({
      quick: [3, 3],
      full: [3, 5],
      release: [3, 3, 4, 4, 5, 6, 3, 5, 4, 3],
    });
    const n = sizes.length;
    const byzantine = ['pbft', 'hotstuff'] as const;
    return inClass(sizes, async (room, tables) => {
      const phones = tables.flat();
      // Only the liars' phones draw. That is faster, and the wall must not depend on it.
      const known = new WeakSet<object>();
      room.onPoll = () => {
        for (const screen of phones.flatMap((phone) => phone.screen ?? [])) {
          if (!known.has(screen)) screen.show(false);
          known.add(screen);
        }
      };
      await splitIntoGroups(room, 'raft', sizes);
      expect(await lieAtEach(room, tables)).toEqual({ broken: n, convicted: 0 });
      expect(
        statesIn(room).filter((state) => state === 'forked' || state === 'stopped'),
      ).toHaveLength(n);
      await expectHealing(room, phones);
      for (const protocol of isFullSize ? byzantine : []) {
        void room.facilitatorActions.setGroupProtocol(protocol);
        await room.pass(3_000);
        await expectCommittingGroups(room, sizes);
        expect(await lieAtEach(room, tables)).toEqual({ broken: 0, convicted: n });
        expect(convictionsIn(room)).toEqual(sizes.map(() => 1));
        await expectHealing(room, phones);
        room.founder.tab.reload();
        await room.pass(screenWaitMsMax);
      }
      for (const [i, table] of tables.entries())
        expect(table.map(({ groups }) => groups?.place?.number)).toEqual(table.map(() => i + 1));
    });
  },
);

if (isFullSize) {
  test.each(
    protocolRows(
      protocolNames.filter((name) => menuLengthOf(name) > 0 && !protocolNamed(name).isUnordered),
    ),
  )('under %s, one press heals two lies and a crash', (protocol) =>
    inClass([4], async (room, [table]) => {
      await splitIntoGroups(room, protocol, [4]);
      table.slice(0, 2).forEach(lie);
      await room.pass(lieMs);
      performAction(table[2], { type: 'crash' });
      await expectHealing(room, table);
    }),
  );

  test('a broken group stays broken when people reload, come and go, until a healing tells it of its empty store', () =>
    inClass([4, 5], async (room, [one, two]) => {
      await splitIntoGroups(room, 'raft', [4, 5]);
      await lieAtEach(room, [one]);
      const healthy = codeOf(two[0]);
      one[0].tab.app?.groupActions?.choose(2);
      await expectOnScreens(room, [one[0]], (on) => on.groups?.request?.refusal, 'broken');
      one[0].tab.close();
      for (const { tab } of [room.founder, ...one.slice(1)]) tab.reload();
      const late = room.invite();
      await room.pass(groupWaitMsMax);
      expect(statesIn(room)).toEqual(['forked', 'commits', 'commits']);
      expect(late.groups?.place?.number).toBe(3);
      void room.facilitatorActions.healGroups();
      await expectOnScreens(room, one.slice(1), (on) => on.groups?.isFormedAnew, true);
      await expectHealing(room, room.people.slice(2));
      expect(codeOf(two[0])).toBe(healthy);
    }));

  test('a healing gives bots the seats of those who have left, and the store stays', () =>
    inClass([5], async (room, [table]) => {
      await splitIntoGroups(room, 'raft', [5]);
      await writeKey(room, table[0], 'kept', screenWaitMsMax);
      for (const { tab } of table.slice(3)) tab.close();
      performAction(table[1], { type: 'crash' });
      await room.pass(10_000);
      await expectHealing(room, table.slice(0, 3));
      expect(groupPicturesOn(room.founder)[0]?.seats.filter(({ name }) => !name)).toHaveLength(2);
      expect(coreOf(table[1])?.read('kept')).toEqual(expect.any(String));
    }));

  test('a group that has lost most people works soon after the first of many presses, and a healthy one keeps its room', () =>
    inClass([5, 3], async (room, [one, two]) => {
      await splitIntoGroups(room, 'raft', [5, 3]);
      const healthy = codeOf(two[0]);
      for (const { tab } of one.slice(2)) tab.close();
      for (let ms = 0; ms < healingMsMax; ms += 1_500) {
        void room.facilitatorActions.healGroups();
        await room.pass(1_500);
      }
      expect(statesIn(room)).toEqual(['commits', 'commits']);
      expect(codeOf(two[0])).toBe(healthy);
    }));

  test('a healing does not undo a lie or crashes that come a few seconds later', () =>
    inClass([3, 3], async (room, [one, two]) => {
      await splitIntoGroups(room, 'raft', [3, 3]);
      void room.facilitatorActions.healGroups();
      await room.pass(6_000);
      for (const person of two.slice(1)) performAction(person, { type: 'crash' });
      await lieAtEach(room, [one]);
      room.founder.tab.reload();
      await room.pass(healingMsMax);
      expect(statesIn(room)).toEqual(['forked', 'no quorum']);
    }));

  test('a healing does not undo crashes that take the quorum at once, but the next one does', () =>
    inClass([3], async (room, [table]) => {
      await splitIntoGroups(room, 'raft', [3]);
      void room.facilitatorActions.healGroups();
      await room.pass(2_000);
      for (const person of table.slice(1)) performAction(person, { type: 'crash' });
      await room.pass(healingMsMax);
      expect(statesIn(room)).toEqual(['no quorum']);
      await expectHealing(room, table);
    }));

  test.each(['sleep', 'reload'])(
    'a healing outlasts a %s of the last phones of a group',
    (mishap) =>
      inClass([5], async (room, [table]) => {
        await splitIntoGroups(room, 'raft', [5]);
        const staying = table.slice(0, 2);
        for (const { tab } of table.slice(2)) tab.close();
        void room.facilitatorActions.healGroups();
        await room.pass(3_000);
        for (const { device, tab } of staying) {
          if (mishap === 'sleep') device.sleep();
          else tab.reload();
        }
        await room.pass(20_000);
        for (const person of staying) person.comeBack();
        await expectWithin(room, healingMsMax, () => statesIn(room), ['commits']);
      }),
  );

  test('a healing waits a minute for an absent first member, because its replacement costs the store', () =>
    inClass([5], async (room, [[first, ...others]]) => {
      await splitIntoGroups(room, 'raft', [5]);
      const code = codeOf(first);
      first.tab.close();
      await expectHealing(room, others);
      await room.pass(healingMsMax + 5_000);
      expect(codeOf(others[0])).toBe(code);
      await expectHealing(room, others);
      expect(codeOf(others[0])).not.toBe(code);
    }));

  test.each(['pbft', 'hotstuff'] as const)(
    'under %s, the store outlasts a healed lie, and the next liar is the only one',
    (protocol) =>
      inClass([4], async (room, [table]) => {
        await splitIntoGroups(room, protocol, [4]);
        await writeKey(room, table[0], 'kept', screenWaitMsMax);
        for (const liar of table.slice(0, 2)) {
          lie(liar);
          await room.pass(lieMs);
          expect(convictionsIn(room)).toEqual([1]);
          await expectHealing(room, table);
        }
        expect(coreOf(table[0])?.read('kept')).toEqual(expect.any(String));
      }),
  );

  test.each(['page', 'workers', 'raft'] as const)(
    'a healing keeps the store while a latecomer loads the code of its %s',
    (slow) =>
      inClass([3], async (room, [table]) => {
        await splitIntoGroups(room, 'raft', [3]);
        await writeKey(room, table[0], 'kept', screenWaitMsMax);
        const late = room.invite();
        late.tab.address = new URL(viewOf(room.founder).header.inviteUrl).hash;
        vi.spyOn(late.browser.code, 'load').mockImplementation((parts, done) => {
          if (!parts.includes(slow)) done();
        });
        await expectOnScreens(room, [late], (on) => on.groups?.place?.number, 1);
        await room.pass(5_000);
        await expectHealing(room, table);
        expect(coreOf(late)).toBeUndefined();
        expect(coreOf(table[0])?.read('kept')).toEqual(expect.any(String));
      }),
  );

  test('nothing of a removed person stays in any store after a healing', () =>
    inClass([4, 3], async (room, [[first, rude], two]) => {
      await splitIntoGroups(room, 'raft', [4, 3]);
      await writeKey(room, rude, 'rude', screenWaitMsMax);
      rude.tab.app?.groupActions?.choose(2);
      await expectCommittingGroups(room, [3, 4]);
      lie(rude);
      await room.pass(lieMs);
      void room.facilitatorActions.remove(sessionOf(rude).id);
      await expectHealing(room, [first, ...two]);
      expect(coreOf(first)?.read('rude')).toBeNull();
    }));

  test('the wall shows each liar, and a later split keeps the groups, and has no count of free play', () =>
    inClass([4, 3], async (room, [one, two]) => {
      await splitIntoGroups(room, 'pbft', [4, 3]);
      [one[1], one[2], two[1]].forEach(lie);
      await room.pass(lieMs);
      expect(
        groupPicturesOn(room.founder).map(({ seats }) => seats.filter(({ liar }) => liar).length),
      ).toEqual([2, 1]);
      void room.facilitatorActions.callBack();
      await expectWithin(room, screenWaitMsMax, () => peopleInGroup(room, 1).length, 0);
      room.founder.tab.reload();
      await room.pass(5_000);
      await splitIntoGroups(room, 'raft', [4, 3]);
      expect(two.map(({ groups }) => groups?.place?.number)).toEqual([2, 2, 2]);
      expect(room.founder.groups?.board?.counts).toEqual([]);
    }));
}
