/** A host whose device has a wrong clock. Its world counts true time; a stall is 300 ticks. */
import { expect, test } from 'vitest';
import { clockRates, type ClockRate } from '#protocols/shared/contract/device-clock.ts';
import { leaseTimer } from '#protocols/shared/contract/replica.ts';
import { SleepDetector } from '#runtime/platform/clock.ts';
import { TestHostEnvironment } from './test-environment.ts';

/** Its core sets one timer of 1,000 ticks when it starts. */
function started(rate: ClockRate): TestHostEnvironment {
  const timer = { type: 'setTimer', timer: 'election', ticksMin: 1_000, ticksMax: 1_000 } as const;
  const world = new TestHostEnvironment(({ type }) => (type === 'start' ? [timer] : []));
  world.host.setClockRate(rate);
  return world.start();
}

/** Time passes tick by tick, so no alarm is late. */
function run(world: TestHostEnvironment, ticks: number): void {
  for (let i = 0; i < ticks; i++) world.pass(1);
}

/** The true ticks until the core gets its next event. */
function untilEvent(world: TestHostEnvironment): number {
  const { time, events } = world;
  const { length } = events;
  while (events.length === length && world.time - time < 1e6) world.pass(1);
  return world.time - time;
}

test.each(clockRates)(
  '[CK2, CK4] at rate %d, the core gets the usual timeout at another time',
  (rate) => {
    const world = started(rate);
    expect(untilEvent(world)).toBe(1_000 / rate);
    expect(world.events.slice(1)).toEqual([{ type: 'timeout', timer: 'election' }]);
    expect(world.traces.at(-1)).toMatchObject({
      at: world.time,
      cause: { silentTicks: 1_000 / rate },
    });
  },
);

test.each([
  [1, 10, 60],
  [1, 0.01, 60_000],
  [0.01, 1, 600],
  [10, 0.5, 1_200],
] as const)(
  '[CK2] from rate %d to %d, the rest of a running timer takes %d',
  (before, after, rest) => {
    const world = started(before);
    run(world, 400 / before);
    world.host.setClockRate(after);
    expect(world.host.runningTimers).toEqual([
      { name: 'election', ticks: 1_000 / after, leftTicks: rest },
    ]);
    expect(untilEvent(world)).toBe(rest);
  },
);

test('[CK4, K13] a slow clock does not hide that the machine slept', () => {
  const world = started(0.01);
  world.pass(5_000);
  expect(world.events.at(-1)).toEqual({ type: 'wake', elapsedTicks: 5_000 - 75 });
});

test('[CK4, K13] a fast clock does not turn a short delay into sleep', () => {
  const world = started(10);
  world.pass(100 + 250);
  expect(world.events.at(-1)?.type).toBe('timeout');
});

test('[CK4, K13] a new rate does not hide that the machine slept', () => {
  const world = started(1);
  world.time += 5_000;
  world.host.setClockRate(10);
  expect(world.events.slice(1)).toEqual([{ type: 'wake', elapsedTicks: 4_000 }]);
});

test.each([0.01, 10] as const)(
  '[CK4] at rate %d, the core learns the true length of a pause',
  (rate) => {
    const world = started(rate);
    world.host.pause();
    world.pass(2_000);
    world.host.wake();
    expect(world.events.at(-1)).toEqual({ type: 'wake', elapsedTicks: 2_000 });
  },
);

test('[CK5] a freeze stops a fast clock, and a rate set meanwhile counts from its end', () => {
  const world = started(10);
  run(world, 40);
  world.host.freeze();
  run(world, 500);
  world.host.setClockRate(0.5);
  run(world, 5_000);
  world.host.unfreeze();
  expect(untilEvent(world)).toBe(1_200);
});

test('[K13] a sleep in a freeze shortens the lease, and no other timer', () => {
  const set = (timer: string) => ({ type: 'setTimer', timer, ticksMin: 200, ticksMax: 200 });
  const world = new TestHostEnvironment(({ type }) =>
    type === 'start' ? [set('election'), set(leaseTimer)] : [],
  ).start();
  const missed = [150];
  Object.assign(world, { takeMissedTicks: () => missed.pop() ?? 0 });
  world.host.freeze();
  world.host.alarm();
  expect(world.host.runningTimers).toMatchObject([
    { name: leaseTimer, leftTicks: 50 },
    { name: 'election', leftTicks: 200 },
  ]);
});

test('[K13] short sleeps add up, jitter does not, and a clock that was set back hides no later sleep', () => {
  let offset = 0;
  const detector = new SleepDetector({ now: () => 0, wallClock: () => offset });
  const missedAt = (offsets: number[]) =>
    offsets.map((ms) => {
      offset = ms;
      return detector.takeMissedMs();
    });
  expect(missedAt([0.6, 1.2, 1.8, 2.4])).toEqual([0, 1, 0, 1]);
  expect(missedAt([-14, 2, -14, 2])).toEqual([0, 0, 0, 0]);
  expect(missedAt([-5_000, -4_900])).toEqual([0, 100]);
});
