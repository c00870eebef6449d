/** A room splits into groups at any time. Each is a cluster that the wall shows, and one press brings everybody back. */
import { describe, expect, test } from 'vitest';
import { roomProtocolNames } from '#protocols/registry.ts';
import { searchFingerprintOf } from '#runtime/room/moderation/hidden-text-search.ts';
import { hiddenTextsMax } from '#runtime/hall/group-limits.ts';
import { protocolRows } from '../../protocols/fixtures/protocol-rows.ts';
import { present } from '../../setup/present.ts';
import { bySuiteSize, isFullSize } from '../../setup/suite-size.ts';
import type { Person } from '../person.ts';
import type { SimulatedRoom } from '../simulated-room.ts';
import { performAction, writeKey } from './helpers/actions.ts';
import {
  expectCommittingGroups,
  groupPicturesOn,
  groupWaitMsMax,
  peopleInGroup,
  splitIntoGroups,
} from './helpers/groups.ts';
import { sessionOf, storeKeysOn, viewOf } from './helpers/screen.ts';
import {
  expectOnScreens,
  expectWithin,
  inLobby,
  inRoom,
  plainDevices,
  screenWaitMsMax,
  waitFor,
} from './helpers/story.ts';

type Three = readonly [Person, Person, Person];
const hasKey = (key: string) => (viewer: Person) => storeKeysOn(viewer)?.includes(key);
const statesOn = (viewer: Person) => groupPicturesOn(viewer).map(({ state }) => state);
const codeOf = (person: Person) => person.groups?.place?.code;
const namesOn = ({ view }: Person) => view?.seats.map(({ name }) => name) ?? [];

describe.each(bySuiteSize({ quick: ['hall'], full: ['hall', 'links'] }))('over the %s', (way) => {
  /** Six guests in two groups under Raft. */
  const inGroups = (story: (room: SimulatedRoom, one: Three, two: Three) => Promise<void>) =>
    inLobby(
      async (room) => {
        if (way === 'hall') {
          void room.facilitatorActions.setHall(true);
          await waitFor(room, screenWaitMsMax, () =>
            room.people.slice(1).every(({ guest }) => guest?.state.name),
          );
        }
        await splitIntoGroups(room, 'raft', [3, 3]);
        const three = (number: number) => peopleInGroup(room, number) as unknown as Three;
        await story(room, three(1), three(2));
      },
      { people: plainDevices(7) },
    );

  test('the wall shows crashes, and each phone obeys the instruction and the healing', () =>
    inGroups(async (room, one, two) => {
      const { founder, facilitatorActions } = room;
      const { seats, leader } = present(groupPicturesOn(founder)[0]);
      const leading = viewOf(one[0]).seats.find(({ summary }) => summary?.role === 'leader');
      expect(seats[present(leader)]?.name).toBe(present(leading).name);
      expect(JSON.stringify(one[0].groups)).not.toContain(codeOf(two[0]));
      expect(one[0].groups?.board).toBeNull();
      expect(one.map((member) => viewOf(member).header.facilitator)).toEqual([false, false, false]);

      void facilitatorActions.instructGroups('Crash your leader');
      await expectOnScreens(room, room.people, (on) => on.groups?.instruction, 'Crash your leader');
      performAction(one[1], { type: 'crash' });
      performAction(one[2], { type: 'cutAll' });
      await expectOnScreens(room, [founder], statesOn, ['no quorum', 'commits']);
      expect(groupPicturesOn(founder)[0]?.seats).toContainEqual({
        name: one[1].name,
        condition: 'crashed',
        liar: null,
      });
      void facilitatorActions.healGroups();
      await expectCommittingGroups(room, [3, 3]);
    }));

  if (!isFullSize) return;

  test('a person changes groups, a latecomer joins the smallest, and both stores stay', () =>
    inGroups(async (room, one, two) => {
      await writeKey(room, one[1], 'one', screenWaitMsMax);
      await writeKey(room, two[1], 'two', screenWaitMsMax);
      two[2].tab.app?.groupActions?.choose(9);
      await expectOnScreens(room, [two[2]], (on) => on.groups?.request?.refusal, 'no such group');
      two[2].tab.app?.groupActions?.choose(1);
      await expectCommittingGroups(room, [4, 2]);
      const late = room.invite();
      await expectCommittingGroups(room, [4, 3]);
      await expectOnScreens(room, [...one, two[2]], hasKey('one'), true);
      await expectOnScreens(room, [two[0], late], hasKey('two'), true);
    }));

  test('a removed person leaves the cluster with name and values, and a new name reaches the group', () =>
    inGroups(async (room, [first, rude, third]) => {
      await writeKey(room, rude, 'rude', screenWaitMsMax);
      await expectOnScreens(room, [first, third], hasKey('rude'), true);
      void room.facilitatorActions.rename(sessionOf(third).id, 'Zoe');
      void room.facilitatorActions.remove(sessionOf(rude).id);
      await expectOnScreens(room, [first, third], namesOn, [first.name, 'Zoe', 'Bot 1']);
      await expectCommittingGroups(room, [2, 3]);
      await expectOnScreens(room, [first, third], hasKey('rude'), false);
      expect(rude.place).toMatchObject({ notice: 'removed' });
    }));

  test('a full list of hidden texts reaches the group', () =>
    inGroups(async (room, [first, second]) => {
      await writeKey(room, first, 'rude', screenWaitMsMax);
      await expectOnScreens(room, [second], hasKey('rude'), true);
      const texts = Array.from({ length: hiddenTextsMax }, (_, i) => (i ? `junk ${i}.` : 'rude'));
      void room.facilitatorActions.hide(texts.map(searchFingerprintOf), true);
      await expectOnScreens(room, [first, second], hasKey('rude'), false);
    }));

  test('a group outlives its first member, and is formed anew once it stops', () =>
    inGroups(async (room, [first, second, third], two) => {
      const codes = [second, two[0]].map(codeOf);
      first.tab.close();
      await room.pass(30_000);
      await writeKey(room, second, 'old', screenWaitMsMax);
      expect(codeOf(second)).toBe(codes[0]);
      performAction(third, { type: 'crash' });
      await waitFor(room, groupWaitMsMax, () => codeOf(second) !== codes[0]);
      first.comeBack();
      await expectCommittingGroups(room, [3, 3]);
      await expectOnScreens(room, [first, second, third], hasKey('old'), false);
      expect(codeOf(two[0])).toBe(codes[1]);
    }));

  test('a phone reloads while the wall is away, the wall returns, and a sleeper misses the return', () =>
    inGroups(async (room, [first, second, sleeper], two) => {
      const codes = room.people.map(codeOf);
      await writeKey(room, first, 'kept', screenWaitMsMax);
      room.founder.tab.close();
      second.tab.reload();
      await expectOnScreens(room, [second], hasKey('kept'), true);
      room.founder.comeBack();
      await expectCommittingGroups(room, [3, 3]);
      expect(room.people.map(codeOf)).toEqual(codes);

      for (const { device } of [sleeper, ...two]) device.sleep();
      await expectWithin(room, groupWaitMsMax, () => statesOn(room.founder), ['commits', 'silent']);
      void room.facilitatorActions.callBack();
      await room.pass(5_000);
      for (const person of room.people) person.comeBack();
      const isBack = (on: Person) =>
        !on.groups && (on.guest !== null || on.view?.header.group === null);
      await expectOnScreens(room, room.people, isBack, true);
    }));

  test('bots replace people who have left with the quorum, but nobody who has cut the links', () =>
    inGroups(async (room, [, ...leavers], [, ...cutters]) => {
      for (const { tab } of leavers) tab.close();
      for (const person of cutters) performAction(person, { type: 'cutAll' });
      await room.pass(45_000);
      expect(statesOn(room.founder)).toEqual(['no quorum', 'no quorum']);
      await room.pass(45_000);
      expect(statesOn(room.founder)).toEqual(['commits', 'no quorum']);
    }));

  test('a removal of many takes their phones out of their groups', () =>
    inGroups(async (room, [, ...removed]) => {
      void room.facilitatorActions.removeAll(removed.map((person) => sessionOf(person).id));
      await expectOnScreens(room, removed, ({ sessions }) => sessions.length, 0);
      await expectCommittingGroups(room, [1, 3]);
    }));

  test('a screen that only watches gets the board, and no place', () =>
    inGroups(async (room) => {
      const screen = room.invite({}, 'watch');
      await expectCommittingGroups(room, [3, 3], screen);
      expect(screen.groups?.place).toBeNull();
    }));

  test('a person who wipes the disk comes back to the same group', () =>
    inGroups(async (room, one, [, wiper]) => {
      const { id } = sessionOf(wiper);
      one[2].tab.close();
      performAction(wiper, { type: 'crash' });
      void wiper.tab.app?.wipe();
      await waitFor(
        room,
        groupWaitMsMax,
        () => wiper.memberId !== id && wiper.view?.header.group && wiper.view.header.seated,
      );
      await expectCommittingGroups(room, [2, 3]);
    }));
});

test('a running room splits, changes the protocol of its groups, and goes on where it was', () =>
  inRoom(async (room, [ana, ben, cleo]) => {
    await writeKey(room, ben, 'before');
    const inBigRoom = room.people.map(sessionOf);
    await splitIntoGroups(room, 'raft', [1, 1]);
    expect(ben.tab.address).toMatch(`#/r/${viewOf(ana).header.code}`);
    expect(inBigRoom.map(({ freeze }) => freeze.frozen)).toEqual([true, true, true]);
    void room.facilitatorActions.setGroupProtocol('pbft');
    await expectOnScreens(
      room,
      [ben, cleo],
      ({ view }) => [view?.header.protocol, view?.seats.length],
      ['pbft', 4],
    );
    void room.facilitatorActions.callBack();
    await expectOnScreens(room, room.people, ({ view }) => view?.header.group, null);
    await writeKey(room, cleo, 'after', screenWaitMsMax);
    await expectOnScreens(room, room.people, (on) => storeKeysOn(on)?.toSorted(), [
      'after',
      'before',
    ]);
    expect(ben.sessions).toHaveLength(1);
  }));

test('a deputy splits, forms a group anew, and leads the same groups while the founder is away', () =>
  inLobby(
    async (room, [ana, ben]) => {
      void room.facilitatorActions.delegate(sessionOf(ben).id);
      await waitFor(room, screenWaitMsMax, () => ben.view?.header.facilitator);
      const { facilitatorActions } = present(ben.screen);
      void facilitatorActions.split({ protocol: 'raft', instruction: '' });
      await expectCommittingGroups(room, [2, 1], ben);
      const [first, second] = peopleInGroup(room, 1).map(({ name }) => name);
      facilitatorActions.formGroupAnew(1);
      await room.pass(3_000);
      expect(peopleInGroup(room, 1).map(({ name }) => name)).toEqual([second, first]);
      const codes = room.people.map(codeOf);
      ana.tab.close();
      room.invite();
      await expectCommittingGroups(room, [2, 2], ben);
      ana.comeBack();
      await expectCommittingGroups(room, [2, 2]);
      expect(room.people.slice(0, -1).map(codeOf)).toEqual(codes);
    },
    { people: plainDevices(5) },
  ));

const protocols = bySuiteSize({
  quick: roomProtocolNames.slice(0, 1),
  // These need students' files, and a dealer of keys.
  full: protocolRows(roomProtocolNames, ['own', 'commoncoin']),
});

test.each(protocols)(
  'a group under %s starts by itself, and the wall never says that it has stopped',
  (protocol) =>
    inLobby(
      async (room, [ana]) => {
        await splitIntoGroups(room, protocol, [1]);
        const states = new Set<string>();
        room.onPoll = () => states.add(statesOn(ana).join());
        await room.pass(25_000);
        expect([...states]).toEqual(['commits']);
      },
      { people: plainDevices(2) },
    ),
);
