/** One plan or story for each fault that a pair of faults has shown. `npm run lab -- play-pairs` plays all pairs. */
import { expect, test } from 'vitest';
import { glanceMs, holdMsOf } from '#ui/cluster/headline/reading-time.ts';
import { present } from '../../setup/present.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';
import { startFirstLie } from '../fuzzer/first-lie-check.ts';
import { headlineOn, headlineTextOn } from '../fuzzer/headline-check.ts';
import { parseFuzzPlan } from '../fuzzer/plan.ts';
import { playFuzzPlan } from '../fuzzer/play-plan.ts';
import { press, startLying, startNextEpoch, writeKey } from './helpers/actions.ts';
import { ownLiarViewOn } from './helpers/evidence.ts';
import { peopleExcept, seatOn, sessionOf, viewOf, waitForLeader } from './helpers/screen.ts';
import { expectOnScreens, expectText, inOrderedRoom } from './helpers/story.ts';

const plans = [
  ['raft', 'a lie waits for its crashed victim', 'crash 0 0 8000, lie from the menu 1 0 0'],
  ['raft', 'a reopened liar is offered a new cluster', 'lie from the menu 1 0 8000, close 1 0 0'],
  [
    'pbft',
    'a liar that is cut off reads what its lie waits for',
    'cut 1 0 8000, lie from the menu 1 0 0',
  ],
  [
    'hotstuff',
    'the collector of its own votes is convicted',
    'close 0 0 8000, lie from the menu 2 0 0',
  ],
  [
    'hotstuff',
    'a far vote does not outlast its lie',
    'lie from the menu 1 33 8000, lie 1 0 1000, crash 0 0 0',
  ],
  ['hotstuff', 'amnesia loses no timer', 'lie from the menu 0 13 8000, lie 0 0 1000, crash 1 0 0'],
  ['hotstuff', 'a partition does not hide a closed tab', 'press partition 1 0 8000, close 2 0 0'],
  [
    'raft',
    'two sides are no quorum together',
    'crash 2 0 300, press partition 0 0 50, lie from the menu 1 0 0',
  ],
  [
    'raft',
    'a lie waits for a leader that a slow disk prevents',
    'close 0 0 8000, slow disk 1 45 3000, lie from the menu 1 0 8000',
  ],
  [
    'pbft',
    'a primary that lies before it learns of the new view is convicted',
    'close 0 0 8000, lie from the menu 0 0 0',
  ],
] as const;

test.each(plans.slice(0, bySuiteSize({ quick: 1, full: plans.length })))(
  '%s: %s',
  async (protocol, _title, faults) => {
    const people = protocol === 'raft' ? 'Ana, Ben, Cleo' : 'Ana, Ben, Cleo, Dan';
    const checks = 'read the screens 0 0 0, undo 0 0 0, expect an answer 0 0 0';
    const plan = parseFuzzPlan(`1 ${protocol} wifi writing demo; ${people}; ${faults}, ${checks}`);
    expect(await playFuzzPlan(plan)).toMatchObject({ failure: null, plan });
  },
);

test('a lie is told and drawn only when its victim is back', () =>
  inOrderedRoom({ protocol: 'raft', seats: 3 }, async (room) => {
    const leader = await waitForLeader(room, room.people);
    const victim = present(peopleExcept(room.people, leader)[0]);
    await press(room, victim, 'Crash');
    startFirstLie(leader, { victims: [present(seatOn(leader, victim)).index], accomplices: [] });
    await expectOnScreens(
      room,
      [leader],
      (one) => ownLiarViewOn(one).waitsFor,
      `${victim.name} to come back`,
    );
    await writeKey(room, leader, 'lunch');
    await room.pass(12_000);
    expect(ownLiarViewOn(leader).isTold).toBe(false);
    await press(room, victim, 'Restart');
    const receiversOn = () =>
      viewOf(leader).lie?.versions.find(({ value }) => value === 'sushi')?.to;
    await expectOnScreens(room, [leader], receiversOn, [sessionOf(victim).id]);
  }));

test.each(['empty', 'carried'] as const)('a cut ends with its cluster; the store is %s', (state) =>
  inOrderedRoom({ protocol: 'pbft' }, async (room, [ana, ben]) => {
    await press(room, ben, 'Cut off');
    await expectText(room, () => headlineTextOn(ana), /The others go on/);
    await startNextEpoch(room, { state });
    await writeKey(room, ben, 'lunch');
    await expectText(room, () => headlineTextOn(ana), /all four agree/);
  }),
);

test('the numbers of lies go on after a restart, because a repeated key stops their list', () =>
  inOrderedRoom({ protocol: 'pbft' }, async (room, [ana, ben]) => {
    await startLying(room, ben, { what: 'PB23' });
    await writeKey(room, ana, 'first');
    await room.pass(1_000);
    const before = ownLiarViewOn(ben).lies.length;
    await press(room, ben, 'Crash');
    await press(room, ben, 'Restart');
    await room.pass(2_000);
    await writeKey(room, ana, 'second');
    await room.pass(1_000);
    const numbers = ownLiarViewOn(ben).lies.map(({ number }) => number);
    expect(numbers.length).toBeGreaterThan(before);
    expect(numbers).toEqual([...new Set(numbers)]);
  }));

test.each([
  ['Cut off', 'Reconnect'],
  ['Crash', 'Restart'],
])('a headline about %s gives way soon after %s', (fault, opposite) =>
  inOrderedRoom({ protocol: 'pbft' }, async (room, [ana, ben]) => {
    await press(room, ben, fault);
    await expectText(room, () => headlineTextOn(ana), /The others go on/);
    const shown = present(headlineOn(ana));
    await press(room, ben, opposite);
    await expectText(room, () => headlineTextOn(ana), /all four agree/);
    expect(holdMsOf(shown, present(headlineOn(ana)))).toBe(glanceMs);
  }),
);
