import { expect, test, vi } from 'vitest';
import { WorkerClock } from '#runtime/platform/clock.ts';
import { ManualClock } from '../mesh/manual-clock.ts';

test('without a worker, a timeout that restarts with each message sets few timers of the thread', () => {
  const plain = new ManualClock();
  const set = vi.spyOn(plain, 'setTimeout');
  const clock = new WorkerClock({ clock: plain });
  const fired: number[] = [];
  let timeout = 0;
  for (let i = 0; i < 100; i++) {
    clock.clear(timeout);
    timeout = clock.setTimeout(() => fired.push(clock.now()), 300);
    plain.advance(10);
  }
  const dueAt = clock.now() + 290;
  plain.advance(1_000);
  expect(fired).toEqual([dueAt]);
  expect(set.mock.calls.length).toBeLessThan(10);
});

test('without a worker, an earlier timer replaces the one that counts down', () => {
  const plain = new ManualClock();
  const clock = new WorkerClock({ clock: plain });
  const fired: number[] = [];
  for (const ms of [300, 200, 100]) clock.setTimeout(() => fired.push(ms), ms);
  expect(plain.pending).toBe(1);
  plain.advance(300);
  expect(fired).toEqual([100, 200, 300]);
});
