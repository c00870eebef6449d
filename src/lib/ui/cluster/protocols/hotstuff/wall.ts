/** The newest blocks for a wall, and how far each replica is with them. */
import { batchWord, wordCell, type WallTableOf } from '#ui/cluster/protocols/wall-table.ts';
import type { SeatView } from '#ui/cluster/model/seat.ts';
import { hasCommitted } from './block-words.ts';
import { drawTree, type DrawnTree, type TreeBlock } from './tree.ts';

/** A block, and the three that make it final. */
const blocksMax = 4;

function cellOf(seat: SeatView, block: TreeBlock, drawn: DrawnTree) {
  const source = drawn.witnesses.find((one) => one.seat === seat);
  if (!source) return null;
  if (block.standing === 'committed' && hasCommitted(source, block, drawn)) {
    return wordCell('final', 'done');
  }
  if (!source.tree.blocks.some(({ digest }) => digest === block.digest)) return null;
  if (block.standing === 'abandoned') return wordCell('dropped');
  if (source.tree.lock.block === block.digest) return wordCell('locked', 'open');
  const hasVoted = block.certificate?.signers.includes(drawn.voters.indexOf(seat));
  return wordCell(hasVoted ? 'voted' : 'has it', 'open');
}

export const wallTable: WallTableOf = ({ seats, knows }) => {
  const drawn = drawTree(seats);
  const blocks = drawn?.blocks.filter(({ view }) => view > 0) ?? [];
  if (!drawn || blocks.length === 0) return null;
  // In a chain that rests, the newest command stays in sight.
  const newest = blocks.findLastIndex(({ batch }) => batch.command);
  const first = drawn.foremost.tree.resting && newest >= 0 ? newest : Infinity;
  const shown = blocks.slice(Math.max(0, Math.min(first, blocks.length - blocksMax)));
  const facts = shown.slice(0, blocksMax).map((block) => ({
    head: `${drawn.names[block.proposer] ?? '?'}: ${batchWord(block.batch)}`,
    cells: seats.map((seat) => cellOf(seat, block, drawn)),
  }));
  const view = knows('view') ? `This is view ${drawn.foremost.tree.view}. ` : '';
  return {
    title: 'The newest blocks, and who proposed them',
    facts,
    note: `${view}A block needs ${drawn.foremost.tree.quorum} votes.`,
  };
};
