import { expect, test } from 'vitest';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { inCausalOrder, type IncarnationSteps } from '#runtime/replay/causal-order.ts';
import { replicaIdOfNumber } from '#runtime/simulator/machine.ts';

const hour = 3_600_000;

/**
 * It starts at `at`, and 10 ms later receives a message of the other's first step. The clock of replica 1 is an hour
 * ahead.
 */
function incarnation(self: 0 | 1, epoch: number, at: number, isLater = false): IncarnationSteps {
  const received = { from: replicaIdOfNumber(1 - self), steps: 1 };
  const marks = [
    { at: at + self * hour, received: null },
    { at: at + self * hour + 10, received },
  ];
  return { member: replicaIdOfNumber(self), epoch, isLater, marks };
}

const startOf = (incarnations: readonly IncarnationSteps[]) =>
  [...inCausalOrder(incarnations)].find((turn) => turn.incarnation === incarnations.length - 1)?.at;

test('the clock of somebody who joined in a later epoch is estimated from that epoch', () => {
  expect(
    startOf([incarnation(0, 1, 0), incarnation(0, 2, 60_000), incarnation(1, 2, 60_000)]),
  ).toBe(60_000);
});

test('messages of an incarnation that a reload has lost are not taken for those of the next incarnation', () => {
  const ana = incarnation(0, 1, 0);
  const ben = incarnation(1, 1, 60_000, true);
  const later = { at: 60_010 + hour, received: { from: ana.member, steps: 3 } };
  const incarnations = [
    { ...ana, marks: [...ana.marks, { at: 60_000, received: null }] },
    { ...ben, marks: [later] },
  ];
  expect(startOf(incarnations)).toBe(60_000);
});

test('[T4] a recording with false times cannot begin the next epoch before the others end theirs', () => {
  const incarnation = (member: string, epoch: number, times: readonly number[]) => {
    const marks = times.map((at) => ({ at, received: null }));
    return { member: member as ReplicaId, epoch, isLater: false, marks };
  };
  const incarnations = [
    incarnation('ana', 1, [10, 20]),
    incarnation('ben', 1, [11, 20]),
    incarnation('eve', 2, [0, 1]),
  ];
  expect([...inCausalOrder(incarnations)].map((turn) => turn.incarnation)).toEqual([
    0, 1, 0, 1, 2, 2,
  ]);
});
