/** Slots and summaries of PBFT, as replicas show them. */
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import { putSummary } from '../../../../protocols/fixtures/ids.ts';
import type { SlotSummary, VotesSummary } from '#protocols/pbft/summary.ts';
import { testMemberId, summaryFixture } from '../../model/fixtures.ts';

export const noVotes: VotesSummary = { counted: [], early: [], late: [], conflicting: [] };

export const countedVotes = (...places: number[]): VotesSummary => ({
  ...noVotes,
  counted: places,
});

/** Slot 5 of view 0, only proposed. */
export function slotFixture(over: Partial<SlotSummary> = {}): SlotSummary {
  return {
    n: 5,
    view: 0,
    digest: '3fa2b81c',
    batch: putSummary('x', '1'),
    prePrepared: true,
    prepares: noVotes,
    commits: noVotes,
    executed: false,
    ...over,
  };
}

/** Of four replicas. */
export function pbftSummary(
  slots: readonly SlotSummary[],
  over: Partial<ReplicaSummary> = {},
): ReplicaSummary {
  return summaryFixture({
    term: 0,
    configuration: { voters: [0, 1, 2, 3].map(testMemberId), votersOld: [], learners: [] },
    detail: { quorum: 3, slots },
    ...over,
  });
}
