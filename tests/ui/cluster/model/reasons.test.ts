import { expect, test } from 'vitest';
import { whyWaiting } from '#ui/cluster/model/reasons.ts';
import { seatOf, summaryOf } from './fixtures.ts';

test('a waiting command names what this screen misses', () => {
  const leader = seatOf(1, { summary: summaryOf({ role: 'leader' }) });
  const away = [seatOf(2, { stale: true }), seatOf(3, { membership: 'learner' })];
  expect(whyWaiting([leader, ...away], 2).text).toContain(
    'needs 2 replicas, and this screen hears 1',
  );
  expect(whyWaiting([seatOf(2), seatOf(3)], 2).lesson).toBe('who-takes-over');
  expect(whyWaiting([leader, seatOf(2)], 2).lesson).toBe('no-answer-yet');
});
