/** Tabs are a cluster: they elect a leader, commit, and survive what people do to their own replicas and links. */
import { expect, test } from 'vitest';
import { timingOf } from '#protocols/shared/contract/timing.ts';
import { describeLinkFault } from '#ui/cluster/model/link-text.ts';
import type { SeatView } from '#runtime/cluster/seat-view.ts';
import { present } from '../../../setup/present.ts';
import type { SimulatedRoom } from '../../simulated-room.ts';
import type { Person } from '../../person.ts';
import {
  runCommand,
  cutOff,
  performAction,
  press,
  sendCommand,
  writeKey,
} from '../helpers/actions.ts';
import { closeDesk, deskOn, openDesk } from '../helpers/desk.ts';
import {
  deviceFaultsOn,
  eventsOn,
  expectSameLogs,
  storeKeysOn,
  commandLineOn,
  toleranceTextOn,
  seatOn,
  sessionOf,
  nodeStatusOn,
  storeOn,
  viewOf,
  quorumLineOn,
  waitForLeader,
  peopleExcept,
} from '../helpers/screen.ts';
import {
  expectOnScreens,
  inRoom,
  plainDevices,
  screenWaitMsMax,
  waitFor,
} from '../helpers/story.ts';

const five = { people: plainDevices(5) };
const { electionTicksMax: electionMs } = timingOf('wifi');

const ownSeat = (person: Person): SeatView => present(seatOn(person, person));
const termOf = (person: Person): number => present(ownSeat(person).summary).term;
const otherThan = (room: SimulatedRoom, ...some: Person[]): Person =>
  present(peopleExcept(room.people, ...some)[0]);

const expectStanding = (room: SimulatedRoom, viewers: Person[], owner: Person, words: string) =>
  expectOnScreens(room, viewers, (viewer) => nodeStatusOn(viewer, owner), words);

/** Waits until the replica says that it has restarted, with the term and the entries of `before`. */
async function expectBackWith(
  room: SimulatedRoom,
  person: Person,
  before: SeatView,
): Promise<void> {
  const { term, lastIndex } = present(before.summary);
  const back = `${person.name} is back with term ${term} and ${lastIndex} entries on its disk`;
  await waitFor(room, screenWaitMsMax, () => eventsOn(person).some((text) => text.includes(back)));
}

test('five tabs elect a leader and commit what any of them writes', () =>
  inRoom(async (room) => {
    const names = room.people.map(({ name }) => name);
    await waitForLeader(room, room.people);
    for (const person of room.people) await writeKey(room, person, person.name);
    await expectOnScreens(room, room.people, storeKeysOn, names);
    const log = await expectSameLogs(room, room.people);
    expect(log.flatMap((entry) => /put (\w+) = x/.exec(entry)?.[1] ?? [])).toEqual(names);
    await expectOnScreens(room, room.people, quorumLineOn, '5 replicas, 5 reachable, 3 needed');
  }, five));

test('the room survives a crash of its leader, which comes back with its disk', () =>
  inRoom(async (room, [ana]) => {
    await writeKey(room, ana, 'before', screenWaitMsMax);
    await expectSameLogs(room, room.people);
    const old = await waitForLeader(room, room.people);
    const before = ownSeat(old);
    await press(room, old, 'Crash');
    const next = await waitForLeader(room, peopleExcept(room.people, old));
    expect(termOf(next)).toBeGreaterThan(present(before.summary).term);
    await expectStanding(room, room.people, old, 'crashed');
    await expectOnScreens(room, room.people, quorumLineOn, '3 replicas, 2 reachable, 2 needed');
    await writeKey(room, otherThan(room, old, next), 'after');
    await press(room, old, 'Restart');
    await expectOnScreens(room, room.people, storeKeysOn, ['after', 'before']);
    await expectSameLogs(room, room.people);
    await expectBackWith(room, old, before);
  }));

test('a 3–2 partition commits on the side of three only, and heals without a loss', () =>
  inRoom(async (room) => {
    const old = await waitForLeader(room, room.people);
    await writeKey(room, old, 'before');
    await expectOnScreens(room, room.people, storeKeysOn, ['before']);
    const term = termOf(old);
    const few = [old, otherThan(room, old)];
    const many = peopleExcept(room.people, ...few);
    for (const person of few) cutOff(person, many);
    sendCommand(old, 'put few = x');
    const next = await waitForLeader(room, many);
    expect(termOf(next)).toBeGreaterThan(term);
    await writeKey(room, otherThan(room, ...few, next), 'many');
    await expectOnScreens(room, many, storeKeysOn, ['before', 'many']);
    await expectOnScreens(room, few, toleranceTextOn, 'cannot commit here: 1 more needed');
    // No screen claims to know the other side.
    for (const other of many) await expectStanding(room, few, other, 'no news');
    await expectStanding(room, many, old, 'no news');
    await waitFor(room, screenWaitMsMax, () => nodeStatusOn(old, old) !== 'leader');
    expect(commandLineOn(old, 'put few = x')).toMatchObject({ state: 'waiting' });
    expect(few.map(storeKeysOn)).toEqual([['before'], ['before']]);

    for (const person of few) performAction(person, { type: 'healLinks' });
    await expectOnScreens(
      room,
      [old],
      (viewer) => commandLineOn(viewer, 'put few = x')?.state,
      'done',
    );
    await expectOnScreens(room, room.people, storeKeysOn, ['before', 'few', 'many']);
    await expectSameLogs(room, room.people);
  }, five));

test('a leader and a follower that slept past their timeouts disturb nobody when they wake', () =>
  inRoom(async (room) => {
    const old = await waitForLeader(room, room.people);
    const sleepers = [old, otherThan(room, old)];
    for (const sleeper of sleepers) await press(room, sleeper, 'Pause');
    await room.pass(electionMs);
    const next = await waitForLeader(room, peopleExcept(room.people, ...sleepers));
    for (const sleeper of sleepers) await expectStanding(room, room.people, sleeper, 'paused');
    await writeKey(room, next, 'asleep');
    const term = termOf(next);
    const newest = sleepers.map((sleeper) => present(viewOf(sleeper).events.at(-1)).id);

    for (const sleeper of sleepers) await press(room, sleeper, 'Wake');
    await room.pass(electionMs);
    await expectOnScreens(room, room.people, storeKeysOn, ['asleep']);
    await expectSameLogs(room, room.people);
    const news = sleepers.flatMap((sleeper, i) =>
      viewOf(sleeper).events.flatMap(({ id, text }) => (id > present(newest[i]) ? text : [])),
    );
    expect(news.join('\n')).toContain(`${old.name} no longer leads: it slept too long`);
    expect(news.join('\n')).not.toMatch(
      new RegExp(`(${old.name}|${sleepers[1]?.name}) heard nothing`),
    );
    expect(room.people.map(termOf)).toEqual(Array(5).fill(term));
  }, five));

test('closing the tab of the leader for good leaves a working room', () =>
  inRoom(async (room) => {
    const gone = await waitForLeader(room, room.people);
    gone.tab.close();
    const rest = peopleExcept(room.people, gone);
    const next = await waitForLeader(room, rest);
    await expectStanding(room, rest, gone, 'no news');
    await expectOnScreens(room, rest, quorumLineOn, '3 replicas, 2 reachable, 2 needed');
    await writeKey(room, otherThan(room, gone, next), 'enough');
    await expectOnScreens(room, rest, storeKeysOn, ['enough']);
  }));

/** The longest timer in the replica's worker, in true ms. A worker tells its timers only while its clock stands still. */
async function longestTimerMs(room: SimulatedRoom, person: Person): Promise<number> {
  const run = present(sessionOf(person).run);
  await openDesk(room, person);
  run.setTime('stopped');
  const longest = await waitFor(room, 1_000, () => deskOn(person)?.timers.at(-1)?.leftTicks);
  run.setTime('running');
  closeDesk(person);
  return longest;
}

test('[LKS6, CK3] a slow clock makes a read by lease stale; a reload keeps it, with the seat and its log', () =>
  inRoom(async (room) => {
    const old = await waitForLeader(room, room.people);
    const rest = peopleExcept(room.people, old);
    const lunchOn = (viewer: Person) => storeOn(viewer)['lunch'];
    const clockOn = (viewer: Person) => deviceFaultsOn(viewer, old);
    await runCommand(room, old, 'put lunch = tea');
    await expectOnScreens(room, room.people, lunchOn, 'tea');
    // A slow leader alone would be replaced.
    for (const person of room.people)
      performAction(person, { type: 'setDevice', device: { clock: { rate: 0.01, offsetMs: 0 } } });
    await expectOnScreens(room, room.people, clockOn, ['slow clock 1/100×']);
    expect(await runCommand(room, old, 'get dinner by lease')).toMatchObject({ state: 'done' });
    await press(room, old, 'Cut off');
    for (const person of rest) await press(room, person, 'Reset clock');
    const next = await waitForLeader(room, rest);
    expect(await runCommand(room, next, 'put lunch = soup')).toMatchObject({ state: 'done' });
    const stale = await runCommand(room, old, 'get lunch by lease');
    expect(stale).toMatchObject({ state: 'done', outcome: '= tea' });

    const before = ownSeat(old);
    old.tab.reload();
    await expectBackWith(room, old, before);
    expect(sessionOf(old).id).toBe(before.id);
    await expectOnScreens(room, room.people, lunchOn, 'soup');
    await expectOnScreens(room, room.people, clockOn, ['slow clock 1/100×']);
    expect(await longestTimerMs(room, old)).toBeGreaterThanOrEqual(25 * electionMs);
    await press(room, old, 'Reset clock');
    await expectOnScreens(room, room.people, clockOn, []);
  }));

test('writes survive links that delay, lose, duplicate and reorder messages', () =>
  inRoom(async (room) => {
    const leader = await waitForLeader(room, room.people);
    const down = otherThan(room, leader);
    const peer = sessionOf(otherThan(room, leader, down)).id;
    // Whoever leads from now on, every commit needs the bad link.
    await press(room, down, 'Crash');
    const fault = { peer, delayMs: 50, jitterMs: 50, loss: 250, duplicate: 250, reorder: 250 };
    performAction(leader, { type: 'setLink', fault });
    const shown = await waitFor(room, 1_000, () => viewOf(leader).faults[0]);
    expect(describeLinkFault(shown)).toContain('loses 25 %');
    const keys = ['n1', 'n2', 'n3', 'n4', 'n5'];
    for (const key of keys) sendCommand(leader, `put ${key} = x`);
    const statesOn = (viewer: Person) => viewOf(viewer).commands.map(({ state }) => state);
    await expectOnScreens(room, [leader], statesOn, Array(5).fill('done'));
    performAction(leader, { type: 'healLinks' });
    await press(room, down, 'Restart');
    await expectOnScreens(room, room.people, storeKeysOn, keys);
    await expectSameLogs(room, room.people);
  }));
