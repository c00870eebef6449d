import { expect, test } from 'vitest';
import { runInTimeSlice } from '#runtime/host/time/time-slices.ts';

/** Blocks the thread for `ms`. */
function work(ms: number): void {
  const until = performance.now() + ms;
  while (performance.now() < until);
}

test('[K11] slow computations are first come, first served, and do not block the thread', async () => {
  const order: string[] = [];
  const computing = Array.from({ length: 60 }, (_, i) =>
    runInTimeSlice(() => {
      work(1);
      order.push(`piece ${i}`);
    }),
  );
  setTimeout(() => order.push('timer'));
  await Promise.all(computing);
  const pieces = order.filter((name) => name !== 'timer');
  expect(pieces).toEqual(computing.map((_, i) => `piece ${i}`));
  expect(order.indexOf('timer')).toBeGreaterThanOrEqual(0);
  expect(order.indexOf('timer')).toBeLessThan(order.length - 1);
});
