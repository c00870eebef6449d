/** Merges the block trees that all replicas report into one tree, with a main branch and abandoned branches. */
import { treeOf, type BlockSummary, type TreeSummary } from '#protocols/hotstuff/summary.ts';
import { joinNames } from '#protocols/shared/contract/display/words.ts';
import { batchText } from '#ui/cluster/model/batch-text.ts';
import {
  mostCommonText,
  highestPlausibleNumber,
  isCorroborated,
  highestCorroboratedNumber,
} from '#runtime/membership/corroboration.ts';
import type { SeatView } from '#runtime/cluster/seat-view.ts';

/** A seat together with the block tree that its replica has reported. */
export interface ReplicaTree {
  readonly seat: SeatView;
  readonly tree: TreeSummary;
}

/**
 * The status of a block in the merged tree:
 * - `proposed`: no certificate is known
 * - `certified`: a quorum voted for it
 * - `committed`: this tab's replica or f + 1 replicas have committed it; for an empty block, one is enough
 * - `abandoned`: it is not committed, and the chain continues without it
 */
export type BlockStatus = 'proposed' | 'certified' | 'committed' | 'abandoned';

export interface TreeBlock extends BlockSummary {
  /** The block's label, such as `b7` in view 7. Further blocks of that view are `b7′`, `b7′′` and so on. */
  readonly name: string;
  readonly standing: BlockStatus;
  /** The column in which the block is drawn; 0 for the main branch. */
  readonly lane: number;
}

export interface MergedBlockTree {
  readonly sources: readonly ReplicaTree[];
  /** The reachable replica in the highest view. */
  readonly frontier: ReplicaTree;
  /** The seat of each voter, by its index in the configuration; `undefined` if this screen has no such seat. */
  readonly voters: readonly (SeatView | undefined)[];
  /** The names of the voters, in the order of `voters`. */
  readonly names: readonly string[];
  /** All known blocks, sorted by ascending view. */
  readonly blocks: readonly TreeBlock[];
  /** The blocks of the main branch, oldest first. Each is the parent of the next. */
  readonly chain: readonly TreeBlock[];
}

/** How many views a replica may be ahead and still be drawn. An honest leader enters its view before the others. */
const viewsAheadMax = 2;

/** Merges the block trees that the seats report; `null` if none has reported one. */
export function mergeBlockTrees(seats: readonly SeatView[]): MergedBlockTree | null {
  const treeIn = ({ summary }: SeatView) => summary && treeOf(summary);
  const lastView = highestPlausibleNumber(seats, (seat) => treeIn(seat)?.view, viewsAheadMax);
  const sources = seats.flatMap((seat) => {
    const tree = treeIn(seat);
    if (!tree || tree.view > lastView) return [];
    return { seat, tree: { ...tree, blocks: tree.blocks.filter(({ view }) => view <= lastView) } };
  });
  const frontier = frontierOf(sources);
  if (!frontier) return null;
  const allBlocks = mergedBlocks(sources);
  const main = mainBranch(allBlocks);
  const lanes = lanesOf(allBlocks, main);
  const blocks = allBlocks.map((block, i): TreeBlock => {
    const isMain = main.includes(block);
    return {
      ...block,
      name: nameOf(block, allBlocks.slice(0, i)),
      standing: standingOf(block, isMain ? null : (main.at(-1) ?? null)),
      lane: lanes.get(block.digest) ?? 0,
    };
  });
  const voters = votersOf(frontier, seats);
  return {
    sources,
    frontier,
    voters,
    names: voters.map((seat) => seat?.name ?? '?'),
    blocks,
    chain: blocks.filter(({ lane }) => lane === 0),
  };
}

function votersOf({ seat }: ReplicaTree, seats: readonly SeatView[]): (SeatView | undefined)[] {
  const voters = seat.summary?.configuration.voters ?? [];
  return voters.map((id) => seats.find((other) => other.id === id));
}

/** Lists the names of the voters with these indexes: `Ana, Ben and Cleo`. */
export const formatVoterNames = (
  places: readonly number[],
  { names }: Pick<MergedBlockTree, 'names'>,
): string => joinNames(places.map((place) => names[place] ?? '?'));

const isHeard = ({ seat }: ReplicaTree): boolean =>
  !seat.stale && (seat.condition === 'running' || seat.condition === 'frozen');

/**
 * Picks the replica that defines the current view: an honest, reachable one in the highest corroborated view, or the
 * next leader if it has already entered its own view.
 */
function frontierOf(sources: readonly ReplicaTree[]): ReplicaTree | null {
  const heard = sources.filter((one) => isHeard(one) && !one.seat.liar);
  const candidates = heard.length > 0 ? heard : sources;
  const usual = usualOf(candidates, sources);
  if (!usual) return null;
  const { view, quorum, leaders } = usual.tree;
  const [, ...following] = leaders;
  // Votes go to the next leader, so it enters its view first. While the chain is idle, the others stay behind.
  const isNextLeader = ({ seat, tree }: ReplicaTree): boolean =>
    seat.index === following[0] &&
    tree.view === view + 1 &&
    tree.quorum === quorum &&
    following.every((place, i) => tree.leaders[i] === place);
  return candidates.find(isNextLeader) ?? usual;
}

/** Picks a candidate in the highest corroborated view: this tab's, or else one that agrees with most others. */
function usualOf(
  candidates: readonly ReplicaTree[],
  sources: readonly ReplicaTree[],
): ReplicaTree | null {
  const views = sources.map(({ seat, tree }) => ({ ...seat, view: tree.view }));
  const last = highestCorroboratedNumber(views, ({ view }) => view) ?? Infinity;
  const inStep = candidates.filter(({ tree }) => tree.view <= last);
  const near = inStep.length > 0 ? inStep : candidates;
  const highest = Math.max(...near.map(({ tree }) => tree.view));
  const there = near.filter(({ tree }) => tree.view === highest);
  const outlookOf = ({ tree }: ReplicaTree): string => `${tree.quorum} ${tree.leaders.join()}`;
  const usual = mostCommonText(there.map(outlookOf));
  return (
    there.find(({ seat }) => seat.mine) ?? there.find((one) => outlookOf(one) === usual) ?? null
  );
}

/**
 * Merges the replicas' reports of each block. A block with too few reports is kept only if its proposer reports it or
 * is a known liar. Its certificate is then dropped: if it were real, its signers would also report the block.
 */
function mergedBlocks(sources: readonly ReplicaTree[]): BlockSummary[] {
  const copies = new Map<string, Map<SeatView, BlockSummary>>();
  for (const { seat, tree } of sources) {
    for (const block of tree.blocks) {
      copies.set(block.digest, (copies.get(block.digest) ?? new Map()).set(seat, block));
    }
  }
  const certified = new Map(sources.map(({ tree: { highQC } }) => [highQC.block, highQC]));
  const liars = sources.flatMap(({ seat }) => (seat.liar ? seat.index : []));
  return [...copies]
    .flatMap(([digest, held]) => joined(held, certified.get(digest) ?? null, liars))
    .toSorted((a, b) => a.view - b.view || (a.digest < b.digest ? -1 : 1));
}

/** The fields that a block's digest determines. Honest replicas report the same values for them. */
const contentOf = ({ parent, view, height, proposer }: BlockSummary): string =>
  [parent, view, height, proposer].join();

function joined(
  held: ReadonlyMap<SeatView, BlockSummary>,
  highQC: BlockSummary['certificate'],
  liars: readonly number[],
): BlockSummary[] {
  const content = mostCommonText([...held.values()].map(contentOf));
  const alike = [...held].filter(([, block]) => contentOf(block) === content);
  const blocks = alike.map(([, block]) => block);
  const text = mostCommonText(blocks.map(({ batch }) => batchText(batch)));
  const block = blocks.find(({ batch }) => batchText(batch) === text) as BlockSummary;
  if (!isCorroborated(alike.map(([seat]) => seat))) {
    const isOwn = alike.some(([seat]) => seat.index === block.proposer);
    return isOwn || liars.includes(block.proposer)
      ? [{ ...block, certificate: null, committed: false }]
      : [];
  }
  const certificates = blocks.flatMap(({ certificate }) => certificate ?? []);
  const certificate = certificates.find(({ phase }) => phase === 'commit') ?? certificates.at(-1);
  const committers = alike.flatMap(([seat, one]) => (one.committed ? seat : []));
  // One report suffices for an empty block: in an idle chain, only the next leader has committed the last one.
  const committed = text === '' ? committers.length > 0 : isCorroborated(committers);
  return [{ ...block, certificate: certificate ?? highQC, committed }];
}

/** The branch of the highest certificate, from its lowest known block to its newest. */
function mainBranch(blocks: readonly BlockSummary[]): readonly BlockSummary[] {
  const top = blocks.findLast(({ certificate }) => certificate !== null);
  const above = blocks.findLast(({ parent }) => parent === (top?.digest ?? blocks[0]?.parent));
  const tip = above ?? top;
  return tip ? branchEndingAt(tip, blocks) : [];
}

/** The branch that ends at `tip`, from its lowest known block, ascending. */
export function branchEndingAt(tip: BlockSummary, blocks: readonly BlockSummary[]): BlockSummary[] {
  // An untrusted tree may contain cycles, so accept only a parent with a lower view.
  const parent = blocks.find(({ digest, view }) => digest === tip.parent && view < tip.view);
  return parent ? [...branchEndingAt(parent, blocks), tip] : [tip];
}

/** Assigns a column (lane) to each block. A side branch gets the first lane that is free from its fork to its tip. */
function lanesOf(
  blocks: readonly BlockSummary[],
  main: readonly BlockSummary[],
): ReadonlyMap<string, number> {
  const lanes = new Map(main.map(({ digest }) => [digest, 0]));
  /** For each lane, the view where its lowest branch so far begins. */
  const taken: number[] = [-1];
  for (const tip of blocks.toReversed()) {
    if (lanes.has(tip.digest)) continue;
    const branch = branchEndingAt(tip, blocks).filter(({ digest }) => !lanes.has(digest));
    const from = branch[0]?.parentView ?? 0;
    const free = taken.findIndex((lowest) => lowest > tip.view);
    const lane = free === -1 ? taken.length : free;
    taken[lane] = from;
    for (const { digest } of branch) lanes.set(digest, lane);
  }
  return lanes;
}

function nameOf({ view }: BlockSummary, before: readonly BlockSummary[]): string {
  const same = before.filter((other) => other.view === view).length;
  return `b${view}${'′'.repeat(same)}`;
}

/** A block's status. `tip` is the newest block of the main branch, or `null` if the block is on that branch. */
function standingOf(
  { committed, certificate, view }: BlockSummary,
  tip: BlockSummary | null,
): BlockStatus {
  if (committed) return 'committed';
  if (tip && tip.view > view) return 'abandoned';
  return certificate ? 'certified' : 'proposed';
}
