import { expect, test } from 'vitest';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { inCausalOrder, type MarkedLife } from '#runtime/replay/order.ts';
import { replicaNumbered } from '#runtime/simulator/machine.ts';

const hour = 3_600_000;

/**
 * It starts at `at`, and 10 ms later receives a message of the other's first step. The clock of replica 1 is an hour
 * ahead.
 */
function life(self: 0 | 1, epoch: number, at: number, isLater = false): MarkedLife {
  const heard = { from: replicaNumbered(1 - self), steps: 1 };
  const marks = [
    { at: at + self * hour, heard: null },
    { at: at + self * hour + 10, heard },
  ];
  return { member: replicaNumbered(self), epoch, isLater, marks };
}

const startOf = (lives: readonly MarkedLife[]) =>
  [...inCausalOrder(lives)].find((turn) => turn.life === lives.length - 1)?.at;

test('the clock of somebody who joined in a later epoch is estimated from that epoch', () => {
  expect(startOf([life(0, 1, 0), life(0, 2, 60_000), life(1, 2, 60_000)])).toBe(60_000);
});

test('messages of an incarnation that a reload has lost are not taken for those of the next incarnation', () => {
  const ana = life(0, 1, 0);
  const ben = life(1, 1, 60_000, true);
  const later = { at: 60_010 + hour, heard: { from: ana.member, steps: 3 } };
  const lives = [
    { ...ana, marks: [...ana.marks, { at: 60_000, heard: null }] },
    { ...ben, marks: [later] },
  ];
  expect(startOf(lives)).toBe(60_000);
});

test('[T4] a recording with false times cannot begin the next epoch before the others end theirs', () => {
  const life = (member: string, epoch: number, times: readonly number[]) => {
    const marks = times.map((at) => ({ at, heard: null }));
    return { member: member as ReplicaId, epoch, isLater: false, marks };
  };
  const lives = [life('ana', 1, [10, 20]), life('ben', 1, [11, 20]), life('eve', 2, [0, 1])];
  expect([...inCausalOrder(lives)].map((turn) => turn.life)).toEqual([0, 1, 0, 1, 2, 2]);
});
