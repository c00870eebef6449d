/** A replica with a seat in the epoch's roster counts its steps; a newcomer without one only passes on counts. */
import { expect, test } from 'vitest';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { LogicalClock } from '#runtime/host/trace/logical-clock.ts';

const [self, other, third, newcomer] = ['a', 'b', 'c', 'd'].map((digit) => digit.repeat(32)) as [
  ReplicaId,
  ReplicaId,
  ReplicaId,
  ReplicaId,
];
const voters = [self, other, third];
const headerAt = (lamport: number, incarnation = 1) => ({ incarnation, lamport, clock: [4, 0, 2] });

test('a replica without a seat keeps the counts of the others', () => {
  const clock = new LogicalClock(newcomer, voters);
  clock.tick(1);
  clock.observe(other, headerAt(7));
  clock.tick(2);
  expect(clock.vector()).toEqual([4, 0, 2]);
  expect(clock.lamport).toBe(8);
});

test('a restarted replica counts from the beginning again, also in the clocks of others', () => {
  const clock = new LogicalClock(self, voters);
  clock.observe(other, { ...headerAt(9), clock: [0, 300, 0] });
  clock.observe(other, { ...headerAt(2, 2), clock: [0, 1, 0] });
  expect(clock.vector()).toEqual([0, 1, 0]);
});

test('a liar cannot push the clock beyond what others accept, neither at once nor step by step', () => {
  const clock = new LogicalClock(self, voters);
  clock.observe(other, headerAt(limits.integerMax));
  clock.tick(1);
  expect(clock.lamport).toBe(1);
  while (clock.lamport < limits.integerMax) {
    clock.observe(
      other,
      headerAt(Math.min(clock.lamport + limits.clockLeadMax, limits.integerMax)),
    );
  }
  clock.tick(2);
  expect(clock.lamport).toBe(limits.integerMax);
});

test('keeps the latest moment of another replica, even if older messages come later', () => {
  const clock = new LogicalClock(self, voters);
  clock.observe(other, headerAt(9));
  clock.observe(other, headerAt(7));
  expect(clock.heard.get(other)).toEqual([1, 9]);
  clock.observe(other, headerAt(2, 2));
  expect(clock.heard.get(other)).toEqual([2, 2]);
});

test('replicas follow a new interval, but not an impossible one of a liar', () => {
  const clock = new LogicalClock(self, voters);
  const follower = new LogicalClock(other, voters);
  clock.tick(1);
  expect(follower.isOfLaterInterval(clock.lamport)).toBe(false);
  clock.beginInterval();
  expect(follower.isOfLaterInterval(clock.lamport)).toBe(true);
  follower.observe(other, headerAt(clock.lamport));
  expect(follower.isOfLaterInterval(clock.lamport)).toBe(false);
  expect(follower.isOfLaterInterval(limits.integerMax)).toBe(false);
});
