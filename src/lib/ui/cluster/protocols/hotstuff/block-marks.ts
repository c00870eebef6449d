/** Marks in the block tree that show each replica's locked block and last committed block. */
import type { BlockRef } from '#protocols/hotstuff/summary.ts';
import { eraColour } from '#ui/base/kit/graphics/colours.ts';
import { joinNames } from '#protocols/shared/contract/display/words.ts';
import type { MergedBlockTree, ReplicaTree } from './merged-tree.ts';

export type BlockMarkKind = 'lock' | 'commit';

export interface BlockMark {
  readonly kind: BlockMarkKind;
  /** The replicas in short: `all 4`, `Ana and Ben`, `12 replicas`. */
  readonly text: string;
  /** The tooltip, with all names: `locked on it: Ana, Ben and Cleo`. */
  readonly title: string;
  /** The distinct view colours of the marked replicas, as on their nodes. There are at most `coloursMax`. */
  readonly colours: readonly string[];
}

/** The maximum number of replica names beside a block. More do not fit on a phone, so a count replaces them. */
const namesMax = 2;
const coloursMax = 3;

const words: Readonly<Record<BlockMarkKind, string>> = {
  lock: 'locked on it',
  commit: 'committed up to it',
};

const stepOf = ({ tree }: ReplicaTree, kind: BlockMarkKind): BlockRef =>
  kind === 'lock' ? tree.lock : tree.committed;

/** The marks on the block with this digest or, if `block` is `null`, on all blocks older than those shown. */
export function blockMarksAt(
  block: string | null,
  shown: ReadonlySet<string>,
  { sources }: MergedBlockTree,
): BlockMark[] {
  const kinds: readonly BlockMarkKind[] = ['commit', 'lock'];
  return kinds.flatMap((kind) => {
    const here = sources.filter((source) => {
      const step = stepOf(source, kind);
      return block === null ? !shown.has(step.block) : step.block === block;
    });
    return here.length > 0 ? [markOf(kind, here, sources.length)] : [];
  });
}

function markOf(kind: BlockMarkKind, here: readonly ReplicaTree[], all: number): BlockMark {
  const names = here.map(({ seat }) => seat.name);
  const dated = here.map(({ seat }) => seat.name + (isAway(seat) ? ' (long ago)' : ''));
  const colours = new Set(here.map(({ tree }) => eraColour(tree.view, 1)));
  return {
    kind,
    text: textOf(names, all),
    title: `${words[kind]}: ${joinNames(dated)}`,
    colours: [...colours].slice(0, coloursMax),
  };
}

const isAway = ({ stale, condition }: ReplicaTree['seat']): boolean =>
  stale || condition === 'crashed' || condition === 'halted';

function textOf(names: readonly string[], all: number): string {
  if (names.length === all && all > 1) return `all ${all}`;
  return names.length > namesMax ? `${names.length} replicas` : joinNames(names);
}
