/** What the facilitator controls: epochs, time and healing. */
import { describe, expect, test } from 'vitest';
import { timers } from '#protocols/raft/state.ts';
import { timingOf } from '#protocols/shared/contract/timing.ts';
import { describeClusterChange } from '#ui/cluster/status/status-text.ts';
import { present } from '../../../setup/present.ts';
import type { SimulatedRoom } from '../../simulated-room.ts';
import type { Person } from '../../person.ts';
import {
  runCommand,
  requestEpoch,
  performAction,
  press,
  sendCommand,
  writeKey,
} from '../helpers/actions.ts';
import { actAtDesk, deskOn, openDesk, rowOn, waitForRow } from '../helpers/desk.ts';
import {
  epochOn,
  expectSameLogs,
  storeKeysOn,
  commandLineOn,
  toleranceTextOn,
  seatOn,
  sessionOf,
  nodeStatusOn,
  viewOf,
  quorumLineOn,
  waitForLeader,
  peopleExcept,
} from '../helpers/screen.ts';
import { expectOnScreens, inRoom, screenWaitMsMax, waitFor } from '../helpers/story.ts';

const cannotCommit = 'cannot commit here: 1 more needed';

const expectLine = (room: SimulatedRoom, person: Person, typed: string, state: string) =>
  expectOnScreens<unknown>(room, [person], (viewer) => commandLineOn(viewer, typed)?.state, state);

describe('epochs', () => {
  test('a latecomer watches and sends commands; a new epoch has another roster and pace, and keeps the state', () =>
    inRoom(async (room, [ana, ben, cleo]) => {
      await writeKey(room, ben, 'carried', screenWaitMsMax);
      const dan = room.invite();
      await expectOnScreens(room, [dan], quorumLineOn, '3 replicas, 3 reachable, 2 needed');
      expect(viewOf(dan).header.unseatedBecause).toMatch(/^The cluster began without you/);
      expect((await expectSameLogs(room, [dan])).join()).toContain('put carried = x');
      await writeKey(room, dan, 'guest');

      const voters = [ana, cleo, dan];
      requestEpoch(ana, { profile: 'fast', seats: voters.map((one) => sessionOf(one).id) });
      await expectOnScreens(room, room.people, epochOn, 2);
      await waitForLeader(room, room.people);
      await expectOnScreens(room, room.people, quorumLineOn, '3 replicas, 3 reachable, 2 needed');
      expect(room.people.filter(({ view }) => view?.header.seated).map(({ name }) => name)).toEqual(
        ['Ana', 'Cleo', 'Dan'],
      );
      await writeKey(room, dan, 'votes');
      await expectOnScreens(room, voters, storeKeysOn, ['carried', 'guest', 'votes']);
      expect(await runCommand(room, ben, 'get carried')).toMatchObject({
        state: 'done',
        outcome: '= x',
      });
      expect(commandLineOn(ben, 'put carried = x')).toMatchObject({ state: 'done' });
      expect(viewOf(ben).header.profile).toBe('fast');
    }));

  test('a new epoch may start empty, even when the old one has no majority, and may be a lab with one bug in every replica', () =>
    inRoom(async (room, [ana, ben, cleo]) => {
      const labOn = ({ view }: Person) => [view?.header.epoch, view?.header.bug];
      await writeKey(room, ana, 'old', screenWaitMsMax);
      for (const person of [ben, cleo]) await press(room, person, 'Crash');
      await expectOnScreens(room, [ana], toleranceTextOn, cannotCommit);
      requestEpoch(ana, { state: 'empty', bug: 'no-entry-of-its-own' });
      await expectOnScreens(room, room.people, labOn, [2, 'no-entry-of-its-own']);
      await writeKey(room, cleo, 'first', screenWaitMsMax);
      await expectOnScreens(room, room.people, storeKeysOn, ['first']);
      // The bug: a new leader appends no entry of its own term (R11), so the first one is a command.
      const [first] = await expectSameLogs(room, room.people);
      expect(first).toMatch(/^1\/\d+ .*first/);

      requestEpoch(ana);
      await expectOnScreens(room, room.people, labOn, [3, null]);
      await writeKey(room, cleo, 'second', screenWaitMsMax);
      await expectOnScreens(room, room.people, storeKeysOn, ['first', 'second']);
    }));

  test('all screens say what a new epoch waits for, also after a reload, until it begins', () =>
    inRoom(async (room, [ana, ben, cleo]) => {
      const noteOn = ({ view }: Person) => view && describeClusterChange(view.header)?.reason;
      const waits = 'A quorum must first commit the end of this one.';
      await writeKey(room, ana, 'kept', screenWaitMsMax);
      for (const person of [ben, cleo]) await press(room, person, 'Crash');
      requestEpoch(ana);
      await expectOnScreens(room, [ben, cleo], noteOn, waits);
      ana.tab.reload();
      await expectOnScreens(room, [ana], noteOn, `${waits} One that starts empty begins at once.`);
      await press(room, ben, 'Restart');
      await expectOnScreens(room, room.people, epochOn, 2);
      await expectOnScreens(room, room.people, ({ view }) => view?.header.nextEpoch, null);
      await expectOnScreens(room, room.people, storeKeysOn, ['kept']);
    }));
});

describe('time', () => {
  /** Freezes the room when all have the leader's log. Resolves to the leader, and then the followers. */
  async function freeze(room: SimulatedRoom) {
    const leader = await waitForLeader(room, room.people);
    await expectSameLogs(room, room.people);
    void room.facilitatorActions.freeze(true);
    const conditionsOn = ({ view }: Person) => view?.seats.map(({ condition }) => condition);
    await expectOnScreens(room, room.people, conditionsOn, ['frozen', 'frozen', 'frozen']);
    const [first, second] = peopleExcept(room.people, leader);
    return [leader, present(first), present(second)] as const;
  }

  /** Delivers the oldest waiting message of this kind, and waits until the desk no longer offers it. */
  async function deliver(room: SimulatedRoom, person: Person, kind: string, from: Person) {
    const wanted = { kind, state: 'waiting', peer: sessionOf(from).id } as const;
    const { id } = await waitForRow(room, person, wanted);
    actAtDesk(person, { type: 'deliver', ids: [id] });
    await waitFor(room, 3_000, () => rowOn(person, wanted)?.id !== id);
  }

  async function expire(room: SimulatedRoom, person: Person, timer: string): Promise<void> {
    await waitFor(room, 3_000, () => deskOn(person)?.timers.some(({ name }) => name === timer));
    actAtDesk(person, { type: 'expire', timer });
  }

  test('freezing stops every clock, and a replica that is cut off meanwhile thaws with the room on all screens', () =>
    inRoom(async (room, [ana]) => {
      const [, guest, away] = await freeze(room);
      const states = () => viewOf(ana).seats.map(({ summary }) => [summary?.leader, summary?.term]);
      const before = states();
      expect(room.people.map(({ view }) => view?.header.frozen)).toEqual([true, true, true]);
      expect(
        viewOf(guest).replica?.moreButtons.find(({ label }) => label === 'Pause'),
      ).toMatchObject({
        press: { why: 'The room is frozen: all clocks stand still already.' },
      });
      sendCommand(guest, 'put frozen = x');
      await room.pass(2 * timingOf('wifi').electionTicksMax);
      expect(commandLineOn(guest, 'put frozen = x')).toMatchObject({ state: 'waiting' });
      expect(states()).toEqual(before);

      await press(room, away, 'Cut off');
      void room.facilitatorActions.freeze(false);
      await expectOnScreens(room, room.people, (one) => seatOn(one, away)?.condition, 'running');
      await expectLine(room, guest, 'put frozen = x', 'done');
      await press(room, away, 'Reconnect');
      await expectOnScreens(room, room.people, storeKeysOn, ['frozen']);
    }));

  test('in a frozen room, each person delivers by hand until something is committed', () =>
    inRoom(async (room) => {
      const [old, next, voter] = await freeze(room);
      void room.facilitatorActions.playByHand();
      await openDesk(room, ...room.people);
      await expectOnScreens(room, room.people, ({ view }) => view?.desk?.mayStep, true);
      await expire(room, next, timers.election);
      await expire(room, voter, timers.leaderHeard);
      await deliver(room, voter, 'PreVote', next);
      await deliver(room, next, 'PreVoteResponse', voter);
      await deliver(room, voter, 'RequestVote', next);
      await deliver(room, next, 'RequestVoteResponse', voter);
      // The old leader has let nothing in, and everybody sees that.
      const leadersOn = (viewer: Person) => [old, next].map((one) => nodeStatusOn(viewer, one));
      await expectOnScreens(room, room.people, leadersOn, ['leader', 'leader']);
      expect(present(seatOn(voter, old)).waiting).toBeGreaterThan(0);

      sendCommand(next, 'put hand = x');
      await deliver(room, next, 'requests', next);
      // The client's timer stands still, too.
      const offers = () =>
        room.people.filter((person) => rowOn(person, { kind: 'requests' })).length;
      await room.pass(2 * timingOf('wifi').clientRetryTicks);
      expect([offers(), commandLineOn(next, 'put hand = x')?.state]).toEqual([0, 'waiting']);
      expect(viewOf(next).desk?.isUnanswered).toBe(true);
      actAtDesk(next, { type: 'retry' });
      await waitFor(room, 3_000, offers);
      // First the no-op of the new term, then the command.
      for (let round = 0; round < 2; round++) {
        await deliver(room, old, 'AppendEntries', next);
        await deliver(room, next, 'AppendEntriesResponse', old);
      }
      await expectLine(room, next, 'put hand = x', 'done');
      expect(storeKeysOn(voter)).toEqual([]);
      void room.facilitatorActions.freeze(false);
      await expectOnScreens(room, room.people, storeKeysOn, ['hand']);
    }));
});

test('healing all links ends every fault that anybody set', () =>
  inRoom(async (room, [ana, ben, cleo]) => {
    const faultsOn = ({ view }: Person) => view?.faults.length;
    await waitForLeader(room, room.people);
    await press(room, ben, 'Cut off');
    performAction(cleo, { type: 'setLink', fault: { peer: sessionOf(ana).id, cut: 'both' } });
    await expectOnScreens(room, room.people, toleranceTextOn, cannotCommit);
    expect(room.people.map(faultsOn)).toEqual([0, 2, 1]);
    void room.facilitatorActions.healAll();
    await writeKey(room, cleo, 'healed', screenWaitMsMax);
    await expectOnScreens(room, room.people, storeKeysOn, ['healed']);
    await expectSameLogs(room, room.people);
    await expectOnScreens(room, room.people, faultsOn, 0);
  }));
