import { expect, test } from 'vitest';
import type { Command } from '#protocols/shared/contract/commands.ts';
import { clientId, type MemberId } from '#protocols/shared/contract/ids.ts';
import { replicaIdOfNumber } from '#runtime/simulator/machine.ts';
import { hasUnauthorizedStop } from '#runtime/tab/replica/stop-filter.ts';

const founder = replicaIdOfNumber(0);
const guest = replicaIdOfNumber(1);
const stop = { op: 'stop', successor: 'epoch 2' } as const;

const proposal = (member: MemberId, command: Command) => {
  const request = { client: clientId(member, '00000001'), seq: 1, ackedBelow: 1, command };
  return { type: 'PrePrepare', batch: [{ ...request, proof: { key: '', signature: '' } }] };
};

test('[T1] a seat cannot pass on a stop that no facilitator has signed', () => {
  expect(hasUnauthorizedStop(proposal(guest, stop), [founder])).toBe(true);
  expect(hasUnauthorizedStop(proposal(founder, stop), [founder])).toBe(false);
  expect(hasUnauthorizedStop(proposal(guest, { op: 'get', key: 'x' }), [founder])).toBe(false);
});

test('[T1] once the end is ordered, the stop of a withdrawn deputy passes', () => {
  expect(hasUnauthorizedStop(proposal(guest, stop), 'anybody')).toBe(false);
});
