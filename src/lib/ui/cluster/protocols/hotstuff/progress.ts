/** The text under a node of the ring: the votes that it collects. */
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import { treeOf } from '#protocols/hotstuff/summary.ts';
import type { SeatProgress } from '#ui/cluster/model/seat-view.ts';
import { describeCollectedVotes } from './block-text.ts';

/** `null` for a replica that gave up its view: its node's label says so. */
export function hotStuffProgressOf(summary: ReplicaSummary): SeatProgress | null {
  const tree = treeOf(summary);
  if (!tree?.collected || summary.role === 'candidate') return null;
  return describeCollectedVotes(tree.collected, tree.quorum);
}
