import { expect, it } from 'vitest';
import { protocolUiOf } from '#ui/cluster/protocols/registry.ts';
import type { RoomHeader } from '#ui/cluster/status/room-header.ts';
import { describeFaultMargin, describeQuorumCounts } from '#ui/cluster/status/status-text.ts';

const raft = protocolUiOf('raft');
const pbft = protocolUiOf('pbft');

const vitals = (voters: number, alive: number, quorum: number) =>
  ({ voters, learners: 0, alive, quorum }) as RoomHeader;

it('says how many more failures the room can take', () => {
  expect(describeQuorumCounts(vitals(5, 4, 3))).toBe('5 replicas, 4 reachable, 3 needed');
  const learning = { ...vitals(5, 4, 3), learners: 1 };
  expect(describeQuorumCounts(learning)).toBe('5 replicas and 1 learner, 4 reachable, 3 needed');
  const { terms } = raft;
  expect(describeFaultMargin(vitals(5, 4, 3), terms, 0)).toEqual({
    tone: 'ok',
    text: '1 more may fail',
  });
  expect(describeFaultMargin(vitals(5, 3, 3), terms, 0).tone).toBe('unknown');
  expect(describeFaultMargin(vitals(5, 1, 3), terms, 0)).toEqual({
    tone: 'fail',
    text: 'cannot commit here: 2 more needed',
  });
});

it('raises no alarm about seats that were never heard yet', () => {
  const starting = { ...vitals(5, 1, 3), unheard: 4 };
  expect(describeFaultMargin(starting, raft.terms, 0)).toEqual({
    tone: 'plain',
    text: 'no news of 4 yet',
  });
  const lost = { ...vitals(5, 1, 3), unheard: 1 };
  expect(describeFaultMargin(lost, raft.terms, 0).text).toBe('cannot commit here: 2 more needed');
});

it('promises no more than f for PBFT, though a quorum of six would survive two crashes', () => {
  expect(describeFaultMargin(vitals(6, 6, 4), pbft.terms, 0).text).toBe('1 more may fail or lie');
  expect(describeFaultMargin(vitals(6, 5, 4), pbft.terms, 0).text).toBe('no more may fail or lie');
  expect(describeFaultMargin(vitals(6, 3, 4), pbft.terms, 0).tone).toBe('fail');
  expect(describeFaultMargin(vitals(4, 4, 3), pbft.terms, 1).text).toBe('no more may fail or lie');
  expect(describeFaultMargin(vitals(4, 4, 3), pbft.terms, 2).text).toBe('no more may fail or lie');
});
