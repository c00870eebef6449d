/** The worker of an idle replica wakes seldom, and still publishes updates at once. */
import { expect, test } from 'vitest';
import { Poller } from '#runtime/tab/replica/poller.ts';
import { ManualClock } from '../mesh/manual-clock.ts';

function polling(restMs: number) {
  const clock = new ManualClock();
  const start = clock.now();
  const runs: number[] = [];
  const poller = new Poller(clock, 50, () => {
    runs.push(clock.now() - start);
    return restMs;
  });
  poller.wake();
  return { clock, poller, runs };
}

test('a task without work rests, until it is woken', () => {
  const { clock, poller, runs } = polling(1_000);
  clock.advance(1_200);
  poller.wake();
  clock.advance(1_000);
  expect(runs).toEqual([50, 1_050, 1_250]);
});

test('a task with work runs at its interval, however often it is woken', () => {
  const { clock, poller, runs } = polling(0);
  for (let i = 0; i < 15; i++) {
    clock.advance(10);
    poller.wake();
  }
  expect(runs).toEqual([50, 100, 150]);
});
