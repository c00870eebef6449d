/**
 * The block tree of all replicas together, as far as this screen knows: blocks by view, on the main branch and on
 * abandoned ones.
 */
import { treeOf, type BlockSummary, type TreeSummary } from '#protocols/hotstuff/summary.ts';
import { list } from '#protocols/contract/words.ts';
import type { SeatView } from '../types.ts';

/** A seat whose tree is known. */
export interface Witness {
  readonly seat: SeatView;
  readonly tree: TreeSummary;
}

/**
 * - `proposed`: no certificate is known
 * - `certified`: a quorum voted for it
 * - `committed`: by one replica at least
 * - `abandoned`: not committed, and the chain goes on without it
 */
export type Standing = 'proposed' | 'certified' | 'committed' | 'abandoned';

export interface TreeBlock extends BlockSummary {
  /** `b7`; further blocks of the same view are `b7′` and so on. */
  readonly name: string;
  readonly standing: Standing;
  /** 0 for the main branch. */
  readonly lane: number;
}

export interface DrawnTree {
  readonly witnesses: readonly Witness[];
  /** The reachable replica in the highest view. */
  readonly foremost: Witness;
  /** By place; `undefined` if this screen has no seat for it. */
  readonly voters: readonly (SeatView | undefined)[];
  /** Of the voters, by place. */
  readonly names: readonly string[];
  /** By view, ascending. */
  readonly blocks: readonly TreeBlock[];
  /** The blocks of lane 0, ascending: each is the parent of the next. */
  readonly chain: readonly TreeBlock[];
}

/** `null` while no tree is known. */
export function drawTree(seats: readonly SeatView[]): DrawnTree | null {
  const witnesses = seats.flatMap((seat) => {
    const tree = seat.summary && treeOf(seat.summary);
    return tree ? [{ seat, tree }] : [];
  });
  const foremost = foremostOf(witnesses);
  if (!foremost) return null;
  const merged = mergedBlocks(witnesses);
  const main = mainBranch(merged);
  const lanes = lanesOf(merged, main);
  const blocks = merged.map((block, i): TreeBlock => {
    const isMain = main.includes(block);
    return {
      ...block,
      name: nameOf(block, merged.slice(0, i)),
      standing: standingOf(block, isMain ? null : (main.at(-1) ?? null)),
      lane: lanes.get(block.digest) ?? 0,
    };
  });
  const voters = votersOf(foremost, seats);
  return {
    witnesses,
    foremost,
    voters,
    names: voters.map((seat) => seat?.name ?? '?'),
    blocks,
    chain: blocks.filter(({ lane }) => lane === 0),
  };
}

function votersOf({ seat }: Witness, seats: readonly SeatView[]): (SeatView | undefined)[] {
  const voters = seat.summary?.configuration.voters ?? [];
  return voters.map((id) => seats.find((other) => other.id === id));
}

/** `Ana, Ben and Cleo`. */
export const listAt = (places: readonly number[], { names }: Pick<DrawnTree, 'names'>): string =>
  list(places.map((place) => names[place] ?? '?'));

const isHeard = ({ seat }: Witness): boolean =>
  !seat.stale && (seat.condition === 'running' || seat.condition === 'frozen');

/** The reachable replica in the highest view; of several, this tab's. */
function foremostOf(witnesses: readonly Witness[]): Witness | null {
  const heard = witnesses.filter(isHeard);
  const order = (heard.length > 0 ? heard : witnesses).toSorted(
    (a, b) => b.tree.view - a.tree.view || Number(b.seat.mine) - Number(a.seat.mine),
  );
  return order[0] ?? null;
}

/** All blocks, each with everything that any replica knows about it. */
function mergedBlocks(witnesses: readonly Witness[]): BlockSummary[] {
  const known = new Map<string, BlockSummary>();
  for (const block of witnesses.flatMap(({ tree }) => tree.blocks)) {
    const other = known.get(block.digest);
    known.set(block.digest, other ? joined(block, other) : block);
  }
  const certified = new Map(witnesses.map(({ tree: { highQC } }) => [highQC.block, highQC]));
  return [...known.values()]
    .map((block) => ({
      ...block,
      certificate: block.certificate ?? certified.get(block.digest) ?? null,
    }))
    .toSorted((a, b) => a.view - b.view || (a.digest < b.digest ? -1 : 1));
}

function joined(a: BlockSummary, b: BlockSummary): BlockSummary {
  const decides = b.certificate?.phase === 'commit';
  return {
    ...a,
    certificate: decides ? b.certificate : (a.certificate ?? b.certificate),
    committed: a.committed || b.committed,
  };
}

/** The branch of the highest certificate, from its lowest known block to its newest. */
function mainBranch(blocks: readonly BlockSummary[]): readonly BlockSummary[] {
  const top = blocks.findLast(({ certificate }) => certificate !== null);
  const above = blocks.findLast(({ parent }) => parent === (top?.digest ?? blocks[0]?.parent));
  const tip = above ?? top;
  return tip ? pathTo(tip, blocks) : [];
}

/** The branch that ends at `tip`, from its lowest known block, ascending. */
export function pathTo(tip: BlockSummary, blocks: readonly BlockSummary[]): BlockSummary[] {
  // Others may show circles: only a parent of a lower view counts.
  const parent = blocks.find(({ digest, view }) => digest === tip.parent && view < tip.view);
  return parent ? [...pathTo(parent, blocks), tip] : [tip];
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
    const branch = pathTo(tip, blocks).filter(({ digest }) => !lanes.has(digest));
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
): Standing {
  if (committed) return 'committed';
  if (tip && tip.view > view) return 'abandoned';
  return certificate ? 'certified' : 'proposed';
}
