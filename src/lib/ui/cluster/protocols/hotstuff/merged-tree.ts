/**
 * The block tree of all replicas together, as far as this screen knows: blocks by view, on the main branch and on
 * abandoned ones.
 */
import { treeOf, type BlockSummary, type TreeSummary } from '#protocols/hotstuff/summary.ts';
import { list } from '#protocols/shared/contract/display/words.ts';
import { batchText } from '#ui/cluster/model/batch-text.ts';
import {
  mostCommonText,
  highestPlausibleNumber,
  isCorroborated,
  highestCorroboratedNumber,
} from '#runtime/room/corroboration.ts';
import type { SeatView } from '#ui/cluster/model/seat-view.ts';

/** A seat whose tree is known. */
export interface ReplicaTree {
  readonly seat: SeatView;
  readonly tree: TreeSummary;
}

/**
 * - `proposed`: no certificate is known
 * - `certified`: a quorum voted for it
 * - `committed`: by this tab's replica or by f + 1; a block without commands, by one replica
 * - `abandoned`: not committed, and the chain goes on without it
 */
export type BlockStatus = 'proposed' | 'certified' | 'committed' | 'abandoned';

export interface TreeBlock extends BlockSummary {
  /** `b7`; further blocks of the same view are `b7′` and so on. */
  readonly name: string;
  readonly standing: BlockStatus;
  /** 0 for the main branch. */
  readonly lane: number;
}

export interface MergedBlockTree {
  readonly sources: readonly ReplicaTree[];
  /** The reachable replica in the highest view. */
  readonly frontier: ReplicaTree;
  /** By place; `undefined` if this screen has no seat for it. */
  readonly voters: readonly (SeatView | undefined)[];
  /** Of the voters, by place. */
  readonly names: readonly string[];
  /** By view, ascending. */
  readonly blocks: readonly TreeBlock[];
  /** The blocks of lane 0, ascending: each is the parent of the next. */
  readonly chain: readonly TreeBlock[];
}

/** An honest leader enters its view before the others. A tree that is further ahead is not drawn. */
const viewsAheadMax = 2;

/** `null` while no tree is known. */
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

/** `Ana, Ben and Cleo`. */
export const formatVoterNames = (
  places: readonly number[],
  { names }: Pick<MergedBlockTree, 'names'>,
): string => list(places.map((place) => names[place] ?? '?'));

const isHeard = ({ seat }: ReplicaTree): boolean =>
  !seat.stale && (seat.condition === 'running' || seat.condition === 'frozen');

/** An honest, reachable replica in the highest view that enough have reached, or the leader of the next one if it is there. */
function frontierOf(sources: readonly ReplicaTree[]): ReplicaTree | null {
  const heard = sources.filter((one) => isHeard(one) && !one.seat.liar);
  const candidates = heard.length > 0 ? heard : sources;
  const usual = usualOf(candidates, sources);
  if (!usual) return null;
  const { view, quorum, leaders } = usual.tree;
  const [, ...following] = leaders;
  // The votes go to the next leader, so it enters its view alone. In a resting chain it stays alone.
  const isNextLeader = ({ seat, tree }: ReplicaTree): boolean =>
    seat.index === following[0] &&
    tree.view === view + 1 &&
    tree.quorum === quorum &&
    following.every((place, i) => tree.leaders[i] === place);
  return candidates.find(isNextLeader) ?? usual;
}

/** Of the `candidates` in the highest view that enough `sources` have reached: this tab's, or one that agrees with most. */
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
 * All blocks, each with everything that the replicas know about it. A block that too few of them hold is drawn only if
 * its proposer shows it or is known to lie. It has no certificate: the voters of a real one would hold it.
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

/** What a digest stands for: honest replicas agree on it. */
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
  // In a resting chain, only the next leader has committed the last empty block.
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
  // Others may show circles: only a parent of a lower view counts.
  const parent = blocks.find(({ digest, view }) => digest === tip.parent && view < tip.view);
  return parent ? [...branchEndingAt(parent, blocks), tip] : [tip];
}

/** Each branch gets the first lane that is free from its fork up to its tip. */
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

/** `tip`: the newest block of the main branch, for a block that is not on it; else `null`. */
function standingOf(
  { committed, certificate, view }: BlockSummary,
  tip: BlockSummary | null,
): BlockStatus {
  if (committed) return 'committed';
  if (tip && tip.view > view) return 'abandoned';
  return certificate ? 'certified' : 'proposed';
}
