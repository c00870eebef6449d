/** Slots and summaries of PBFT, as replicas show them. */
import type { ReplicaSummary } from '#protocols/shared/contract/summary.ts';
import { shownPut } from '../../../../protocols/fixtures/ids.ts';
import type { SlotSummary, VotesSummary } from '#protocols/pbft/summary.ts';
import { idOf, summaryOf } from '../../model/fixtures.ts';

export const none: VotesSummary = { counted: [], early: [], late: [], conflicting: [] };

export const counted = (...places: number[]): VotesSummary => ({ ...none, counted: places });

/** Slot 5 of view 0, only proposed. */
export function slotOf(over: Partial<SlotSummary> = {}): SlotSummary {
  return {
    n: 5,
    view: 0,
    digest: '3fa2b81c',
    batch: shownPut('x', '1'),
    prePrepared: true,
    prepares: none,
    commits: none,
    executed: false,
    ...over,
  };
}

/** Of four replicas. */
export function pbftSummary(
  slots: readonly SlotSummary[],
  over: Partial<ReplicaSummary> = {},
): ReplicaSummary {
  return summaryOf({
    term: 0,
    configuration: { voters: [0, 1, 2, 3].map(idOf), votersOld: [], learners: [] },
    detail: { quorum: 3, slots },
    ...over,
  });
}
