/** Trees of HotStuff, as replicas show them. Block `b7` has the digest `b7`; its view can be given separately. */
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import type { VotesSummary, BlockSummary, TreeSummary } from '#protocols/hotstuff/summary.ts';
import { byzantineQuorum } from '#protocols/shared/contract/quorum.ts';
import type { SeatView } from '#runtime/cluster/seat-view.ts';
import { testMemberId, seatFixture, summaryFixture } from '../../model/fixtures.ts';

const viewOf = (digest: string): number => Number.parseInt(digest.slice(1), 10);
export const firstIntegers = (n: number): number[] => Array.from({ length: n }, (_, i) => i);

/** `[b4, b5, …]`: each is the parent of the next, and places 0 to 2 certify all but the last. */
export function blockChainOf(
  digests: readonly string[],
  over: Partial<BlockSummary> = {},
): BlockSummary[] {
  return digests.slice(1).map((digest, i): BlockSummary => {
    const parent = digests[i] ?? '';
    return {
      digest,
      parent,
      parentView: viewOf(parent),
      view: viewOf(digest),
      height: viewOf(parent) + 1,
      proposer: viewOf(digest) % 4,
      batch: { command: { op: 'put', key: 'x', value: String(viewOf(digest)) } },
      certificate: i < digests.length - 2 ? { phase: 'generic', signers: [0, 1, 2] } : null,
      committed: false,
      ...over,
    };
  });
}

/** Marks the named blocks as committed. */
export function markCommitted(blocks: readonly BlockSummary[], ...names: string[]): BlockSummary[] {
  return blocks.map((block) => ({ ...block, committed: names.includes(block.digest) }));
}

export const votesForBlock = (block: string, ...signers: number[]): VotesSummary => ({
  phase: 'generic',
  view: viewOf(block),
  block,
  signers,
});

export const blockRefOf = (block: string) => ({ view: viewOf(block), block });

/** A tree in the view of its newest block, without locks or commits, unless `over` says otherwise. */
export function treeFixture(
  blocks: readonly BlockSummary[],
  over: Partial<TreeSummary> = {},
): TreeSummary {
  const view = over.view ?? Math.max(1, ...blocks.map((block) => block.view));
  return {
    quorum: 3,
    leaders: firstIntegers(4).map((ahead) => (view + ahead) % 4),
    highQC: votesForBlock('b0'),
    lock: blockRefOf('b0'),
    committed: blockRefOf('b0'),
    vote: null,
    collected: null,
    timeouts: null,
    tcs: [],
    resting: false,
    ...over,
    view,
    blocks,
  };
}

export function hotStuffSummary(tree: TreeSummary, n = 4): ReplicaSummary {
  const configuration = { voters: firstIntegers(n).map(testMemberId), votersOld: [], learners: [] };
  return summaryFixture({ term: tree.view, configuration, detail: tree });
}

/** One seat for each tree, of `n` voters. The first is this tab's seat. */
export function seatsWithTrees(
  trees: readonly TreeSummary[],
  over: Partial<SeatView> = {},
): SeatView[] {
  return trees.map((tree, i) =>
    seatFixture(i, { mine: i === 0, summary: hotStuffSummary(tree, trees.length), ...over }),
  );
}

/** All `n` seats show the same tree. */
export function seatsWithSameTree(tree: TreeSummary, n = 4): SeatView[] {
  const quorum = byzantineQuorum(n);
  return seatsWithTrees(firstIntegers(n).map(() => ({ ...tree, quorum })));
}
