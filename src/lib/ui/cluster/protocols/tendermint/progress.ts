/** What a replica of Tendermint waits for, for its node on the ring. */
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import { detailOf, voteMarks } from '#protocols/tendermint/summary.ts';
import type { SeatProgress } from '#runtime/cluster/seat-view.ts';

/** The replica's vote count for the proposal of its current round; `null` while there is no proposal. */
export function tendermintProgressOf(summary: ReplicaSummary): SeatProgress | null {
  const detail = detailOf(summary);
  const height = detail?.heights.at(-1);
  const round = height?.rounds.at(-1);
  const value = round?.proposal?.value ?? voteMarks.unnamed;
  if (!detail || !height || !round || value === voteMarks.unnamed) return null;
  const [letters, kind] =
    height.locked?.round === round.round
      ? (['PC', 'precommits'] as const)
      : (['PV', 'prevotes'] as const);
  const count = round[kind].split(value).length - 1;
  return {
    brief: `${letters} ${count}/${detail.quorum}`,
    text: `height ${height.n}, round ${round.round}: ${kind} ${count} of ${detail.quorum}`,
  };
}
