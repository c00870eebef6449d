/** Except on Windows, only the wall clock shows that a system has slept. A wall clock that is set looks the same. */
import { describe, expect, test } from 'vitest';
import { profiles } from '#protocols/shared/contract/timing.ts';
import { present } from '../../setup/present.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';
import type { Person } from '../person.ts';
import type { SimulatedRoom } from '../simulated-room.ts';
import {
  cutOff,
  healLinks,
  runCommand,
  sendCommand,
  setClockRate,
  storeValue,
  writeKey,
} from './helpers/actions.ts';
import { commandLineOn, eventsOn, peopleExcept, storeOn, waitForLeader } from './helpers/screen.ts';
import { expectOnScreens, expectText, inRoom, waitFor } from './helpers/story.ts';

const phones = { people: Array.from({ length: 3 }, () => ({ countsSleep: false })) };

test('[K13] a leader loses its lease in a sleep that its monotonic clock misses, and the others learn of the sleep', () =>
  inRoom(async (room) => {
    const old = await waitForLeader(room, room.people);
    const others = room.people.filter((person) => person !== old);
    await storeValue(room, old, 'lunch', 'soup');
    // The cut keeps the news of a successor away. The lease is a moment older than the cut.
    await runCommand(room, old, 'get lunch by lease');
    cutOff(old, others);
    await room.pass(10);
    old.device.sleep();
    await room.pass(6_000);
    const next = await waitForLeader(room, others);
    await storeValue(room, next, 'lunch', 'rice');
    old.device.wake();
    const reading = 'get lunch by lease';
    sendCommand(old, reading);
    await room.pass(1_000);
    healLinks(old);
    await expectOnScreens(room, [old], (one) => commandLineOn(one, reading)?.outcome, '= rice');
    await expectText(room, () => eventsOn(next).join(), `${old.name}'s tab stopped for`);
  }, phones));

describe('[K13, K31] a lease', () => {
  const reading = 'get lunch by lease';
  type Pace = keyof typeof profiles;
  /** What happens to the leader's device until a successor has written. */
  type Interlude = (room: SimulatedRoom, leader: Person, pace: Pace) => Promise<void>;
  const isReplaced = ({ people }: SimulatedRoom) =>
    people.some((one) => storeOn(one).lunch === 'rice');

  /** Sleeps again and again, each time for this share of the shortest election timeout. */
  const sleeps =
    (share: number): Interlude =>
    async (room, leader, pace) => {
      const { device } = leader;
      while (!isReplaced(room)) {
        device.sleep();
        await room.pass(share * profiles[pace].electionTicksMin);
        device.wake();
        await room.pass(1);
        // Each command lets the replica look at its clocks.
        sendCommand(leader, 'get lunch by local');
        await room.pass(1);
      }
    };

  const sleepsInFreeze: Interlude = async (room, { device }) => {
    void room.facilitatorActions.freeze(true);
    await room.pass(300);
    device.sleep();
    await room.pass(300);
    void room.facilitatorActions.freeze(false);
    await waitFor(room, 60_000, () => isReplaced(room));
    device.wake();
    await room.pass(20);
  };

  /** A leader who is not the facilitator takes a lease, and is cut off. Returns its read after a successor's write. */
  async function readOfDeposedLeader(room: SimulatedRoom, pace: Pace, interlude: Interlude) {
    let old = await waitForLeader(room, room.people);
    if (old === room.founder) {
      cutOff(old, peopleExcept(room.people, old));
      old = await waitForLeader(room, peopleExcept(room.people, old));
      healLinks(room.founder);
    }
    const others = peopleExcept(room.people, old);
    await storeValue(room, old, 'lunch', 'soup');
    await runCommand(room, old, reading);
    cutOff(old, others);
    await room.pass(10);
    // Its client repeats the command until there is a successor.
    sendCommand(present(others[0]), 'put lunch = rice');
    await interlude(room, old, pace);
    sendCommand(old, reading);
    await room.pass(1_000);
    return commandLineOn(old, reading)?.state;
  }

  const ways = {
    'sleeps that are each shorter than a timeout': [sleeps(0.9), false],
    'many short sleeps': [sleeps(0.05), false],
    'a sleep that begins in a freeze': [sleepsInFreeze, false],
    'a sleep that begins in a freeze, and that the clock counts': [sleepsInFreeze, true],
  } as const;
  const rooms = bySuiteSize<[protocol: 'raft' | 'multipaxos', pace: Pace][]>({
    quick: [['raft', 'wifi']],
    full: [
      ['raft', 'wifi'],
      ['raft', 'lecture'],
      ['multipaxos', 'wifi'],
    ],
  });

  describe.each(rooms)('of %s at the pace %s', (protocol, pace) => {
    test.each(Object.entries(ways))('ends in %s', (_, [interlude, countsSleep]) =>
      inRoom(
        async (room) => expect(await readOfDeposedLeader(room, pace, interlude)).toBe('waiting'),
        { protocol, pace, people: Array.from({ length: 3 }, () => ({ countsSleep })) },
      ),
    );
  });

  test('serves a leader that is cut off after a sleep shorter than its rest', () =>
    inRoom(async (room) => {
      const leader = await waitForLeader(room, room.people);
      await storeValue(room, leader, 'lunch', 'soup');
      await runCommand(room, leader, reading);
      cutOff(leader, peopleExcept(room.people, leader));
      leader.device.sleep();
      await room.pass(150);
      leader.device.wake();
      expect((await runCommand(room, leader, reading, 300)).outcome).toContain('soup');
    }, phones));

  test('[CK5] under a slow clock outlasts a freeze, and gives a stale read', () =>
    inRoom(async (room) => {
      const old = await waitForLeader(room, room.people);
      const others = peopleExcept(room.people, old);
      await storeValue(room, old, 'lunch', 'soup');
      setClockRate([old], 0.01);
      await runCommand(room, old, reading);
      cutOff(old, others);
      for (const isFrozen of [true, false]) {
        void room.facilitatorActions.freeze(isFrozen);
        await room.pass(1_000);
      }
      await storeValue(room, await waitForLeader(room, others), 'lunch', 'rice');
      expect((await runCommand(room, old, reading)).outcome).toContain('soup');
    }, phones));
});

test.each([3_600_000, -3_600_000])('wall clocks that are set by %i ms cause no election', (ms) =>
  inRoom(async (room) => {
    const leader = await waitForLeader(room, room.people);
    const terms = () => present(leader.view).seats.map(({ summary }) => present(summary?.term));
    await writeKey(room, leader, 'before');
    const before = terms();
    for (const { device } of room.people) Object.assign(device.traits, { skewMs: ms });
    await room.pass(10_000);
    await writeKey(room, leader, 'after');
    expect(terms()).toEqual(before);
  }, phones),
);
