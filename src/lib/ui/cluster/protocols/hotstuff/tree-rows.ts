/** Builds the rows of the block tree, oldest first: blocks, views without a block, and the current view. */
import { describeBlock, blockStatusText } from './block-text.ts';
import { blockMarksAt, type BlockMark } from './block-marks.ts';
import { describeSkippedViews, describeCurrentView } from './view-change-text.ts';
import type { MergedBlockTree, TreeBlock } from './merged-tree.ts';

export type TreeTableRow = TreeRootRow | BlockRow | SkippedViewsRow | CurrentViewRow;

/** The top row of the block tree. It stands for genesis, or for all blocks older than those shown. */
export interface TreeRootRow {
  readonly kind: 'root';
  readonly text: string;
  readonly marks: readonly BlockMark[];
}

export interface BlockRow {
  readonly kind: 'block';
  readonly block: TreeBlock;
  readonly proposer: string;
  /** The state of the block in a word or two: `committed`. */
  readonly statusText: string;
  /** The full description of the block, in sentences. */
  readonly description: string;
  readonly marks: readonly BlockMark[];
}

/** Views that ended without a block. */
export interface SkippedViewsRow {
  readonly kind: 'gap';
  /** The label of the skipped views: `view 7`, `7 to 9`. */
  readonly views: string;
  readonly text: string;
}

/** The current view, while it has no known block. */
export interface CurrentViewRow {
  readonly kind: 'open';
  /** The label of the current view: `view 7`. */
  readonly views: string;
  readonly text: string;
}

/** The maximum number of rows for blocks and gaps: as many as fit on a phone. */
export const treeRowsMax = 9;

export function treeRowsOf(merged: MergedBlockTree): TreeTableRow[] {
  const { view } = merged.frontier.tree;
  const middle = blocksAndGaps(merged).slice(-treeRowsMax);
  const blocks = middle.flatMap((row) => (row.kind === 'block' ? [row.block] : []));
  const shown = new Set(blocks.map(({ digest }) => digest));
  const root: TreeRootRow = {
    kind: 'root',
    text: startsAtGenesis(blocks, merged) ? 'genesis' : 'older',
    marks: blockMarksAt(null, shown, merged),
  };
  if (merged.blocks.some((block) => block.view >= view)) return [root, ...middle];
  return [
    root,
    ...middle,
    { kind: 'open', views: `view ${view}`, text: describeCurrentView(merged) },
  ];
}

function startsAtGenesis([lowest]: readonly TreeBlock[], { sources }: MergedBlockTree): boolean {
  if (lowest) return lowest.parentView === 0;
  return sources.every(({ tree }) => tree.committed.view === 0);
}

function blocksAndGaps(merged: MergedBlockTree): (BlockRow | SkippedViewsRow)[] {
  const { blocks, frontier } = merged;
  const rows: (BlockRow | SkippedViewsRow)[] = [];
  const first = blocks[0];
  let last = first && first.parentView > 0 ? first.view - 1 : 0;
  const skipTo = (view: number): void => {
    const from = last + 1;
    const to = view - 1;
    if (from <= to)
      rows.push({
        kind: 'gap',
        views: viewsText(from, to),
        text: describeSkippedViews(to, merged),
      });
    last = view;
  };
  for (const block of blocks) {
    if (block.view > last) skipTo(block.view);
    rows.push(rowOf(block, merged));
  }
  if (first || frontier.tree.tcs.length > 0) skipTo(Math.max(last, frontier.tree.view));
  return rows;
}

function viewsText(from: number, to: number): string {
  if (from === to) return `view ${from}`;
  return `${from} to ${to}`;
}

function rowOf(block: TreeBlock, merged: MergedBlockTree): BlockRow {
  const shown = new Set([block.digest]);
  return {
    kind: 'block',
    block,
    proposer: merged.names[block.proposer] ?? '?',
    statusText: blockStatusText(block, merged),
    description: describeBlock(block, merged),
    marks: blockMarksAt(block.digest, shown, merged),
  };
}
