/** HotStuff's table for the wall: the newest blocks, and each replica's progress on each of them. */
import {
  batchLabel,
  wallTextCell,
  type WallTableBuilder,
} from '#ui/cluster/protocols/wall-table.ts';
import type { SeatView } from '#runtime/cluster/seat-view.ts';
import { hasCommitted } from './block-text.ts';
import { mergeBlockTrees, type MergedBlockTree, type TreeBlock } from './merged-tree.ts';

/** The wall shows four blocks: one block, and the three successors that commit it. */
const blocksMax = 4;

function cellOf(seat: SeatView, block: TreeBlock, merged: MergedBlockTree) {
  const source = merged.sources.find((one) => one.seat === seat);
  if (!source) return null;
  if (block.standing === 'committed' && hasCommitted(source, block, merged)) {
    return wallTextCell('final', 'done');
  }
  if (!source.tree.blocks.some(({ digest }) => digest === block.digest)) return null;
  if (block.standing === 'abandoned') return wallTextCell('dropped');
  if (source.tree.lock.block === block.digest) return wallTextCell('locked', 'open');
  const hasVoted = block.certificate?.signers.includes(merged.voters.indexOf(seat));
  return wallTextCell(hasVoted ? 'voted' : 'has it', 'open');
}

export const buildWallTable: WallTableBuilder = ({ seats }) => {
  const merged = mergeBlockTrees(seats);
  const blocks = merged?.blocks.filter((block) => block.view > 0) ?? [];
  if (!merged || blocks.length === 0) return null;
  // While the chain is idle, keep the newest block with a command visible.
  const newest = blocks.findLastIndex(({ batch }) => batch.command);
  const first = merged.frontier.tree.resting && newest >= 0 ? newest : Infinity;
  const shown = blocks.slice(Math.max(0, Math.min(first, blocks.length - blocksMax)));
  const facts = shown.slice(0, blocksMax).map((block) => ({
    head: `${merged.names[block.proposer] ?? '?'}: ${batchLabel(block.batch)}`,
    cells: seats.map((seat) => cellOf(seat, block, merged)),
  }));
  const { view, quorum } = merged.frontier.tree;
  return {
    title: 'The newest blocks, and who proposed them',
    facts,
    note: `This is view ${view}. A block needs ${quorum} votes.`,
  };
};
