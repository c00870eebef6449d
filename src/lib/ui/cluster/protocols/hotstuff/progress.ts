/** The text under a node of the ring: the votes that it collects. */
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import { treeOf } from '#protocols/hotstuff/summary.ts';
import type { SeatProgress } from '#runtime/cluster/seat-view.ts';
import { describeCollectedVotes } from './block-text.ts';

/** The votes that a replica is collecting. `null` if it has timed out of its view, which its label already says. */
export function hotStuffProgressOf(summary: ReplicaSummary): SeatProgress | null {
  const tree = treeOf(summary);
  if (!tree?.collected || summary.role === 'candidate') return null;
  return describeCollectedVotes(tree.collected, tree.quorum);
}
