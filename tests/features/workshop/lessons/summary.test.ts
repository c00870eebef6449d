import { expect, test } from 'vitest';
import {
  describeFinding,
  withGroupRecord,
  workshopSummaryOf,
} from '#features/workshop/lessons/summary.ts';
import type { GroupResult } from '#runtime/hall/group-messages.ts';

const raft: GroupResult = {
  protocol: 'Raft',
  clusters: 20,
  replacedLeader: 19,
  lostQuorum: 0,
  withLiar: 18,
  broken: 17,
  convicted: 0,
  beyondTolerance: { clusters: 0, broken: 0 },
};

test('the last slide counts only what groups have tried, and each group once', () => {
  const beyondTolerance = { clusters: 2, broken: 1 };
  const pbft = {
    ...raft,
    protocol: 'PBFT',
    clusters: 18,
    replacedLeader: 1,
    broken: 0,
    beyondTolerance,
  };
  const past = withGroupRecord(withGroupRecord([], [raft]), [raft, pbft]);
  expect(workshopSummaryOf(past, null).findings.map(describeFinding)).toEqual([
    '19 of 20 Raft clusters replaced a crashed leader.',
    '17 of 18 Raft clusters broke when a replica lied.',
    '0 of 18 PBFT clusters broke when a replica lied.',
    '1 of 2 PBFT clusters broke when too many lied.',
  ]);
});
