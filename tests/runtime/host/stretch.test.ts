/** A host in a slow room. Its core has a timeout of 1,000 ticks and a lease of 900; a stall is 300 ticks. */
import { expect, test } from 'vitest';
import { heartbeatTimer, leaseTimer } from '#protocols/shared/contract/replica.ts';
import { delayMsMax } from '#protocols/shared/contract/timing.ts';
import { TestHostEnvironment } from './test-environment.ts';

function started(stretch: number | null): TestHostEnvironment {
  const set = (timer: string, ticks: number) =>
    ({ type: 'setTimer', timer, ticksMin: ticks, ticksMax: ticks }) as const;
  const timers = [set('election', 1_000), set(leaseTimer, 900)];
  const world = new TestHostEnvironment(({ type }) => (type === 'start' ? timers : []));
  world.host.stretchTimeouts(stretch);
  return world.start();
}

/** Lets time pass tick by tick, and returns the timers that have expired since the start, with their times. */
function run(world: TestHostEnvironment, ticks: number) {
  for (let i = 0; i < ticks; i++) world.pass(1);
  const [{ at: startedAt }, ...later] = world.traces;
  return later.map(({ cause, at }) => [cause.timer ?? cause.type, at - startedAt]);
}

test('[K31] a stretch lengthens a timeout, and never a lease', () => {
  expect(run(started(4), 5_000)).toEqual([
    [leaseTimer, 900],
    ['election', 4_000],
  ]);
});

test('heartbeats get rarer, but stay within the timeout of a follower that has not stretched', () => {
  const heartbeat = { type: 'setTimer', timer: heartbeatTimer, ticksMin: 50, ticksMax: 50 };
  const world = new TestHostEnvironment(({ type }) => (type === 'start' ? [heartbeat] : []));
  world.host.stretchTimeouts(20);
  expect(run(world.start(), 1_000)).toEqual([[heartbeatTimer, 200]]);
});

test.each([
  [1, 4, 4_000],
  [4, 1, 1_300],
])('from %i to %i, a running timeout ends at %i', (before, after, end) => {
  const world = started(before);
  run(world, 400);
  world.host.stretchTimeouts(after);
  expect(run(world, 5_000).at(-1)).toEqual(['election', end]);
});

test('after a stall the lease ends at once, and the timeout waits for what the page has queued', () => {
  const world = started(1);
  world.pass(2_000);
  expect(run(world, 2_000)).toEqual([
    [leaseTimer, 2_000],
    ['election', 3_100],
  ]);
});

test.each([
  [null, 2_000],
  [1, 2 * delayMsMax],
])('[K13] with the stretch %s, a stall of %i is a sleep', (stretch, ticks) => {
  const world = started(stretch);
  world.pass(ticks);
  expect(run(world, 2_000)).toEqual([['wake', ticks]]);
});
