/** Positions of the blocks and the lines between them, in pixels. */
import type { TreeTableRow } from './tree-rows.ts';
import type { MergedBlockTree, TreeBlock } from './merged-tree.ts';

/** A certificate, drawn from its block to the block's child, or to the place of the next block. */
export interface CertificateLine {
  readonly key: string;
  readonly path: string;
  /** The stroke width, in pixels. */
  readonly width: number;
  /** The number of signers, as `QC 3/4`. Empty if no certificate is known, as for genesis. */
  readonly label: string;
  readonly x: number;
  readonly y: number;
  readonly faded: boolean;
}

export interface BlockTreeLayout {
  /** The total width of all lanes. */
  readonly width: number;
  readonly height: number;
  /** The y coordinate of each row's top edge. */
  readonly tops: readonly number[];
  readonly lines: readonly CertificateLine[];
}

/** The height of a clickable row, which must be large enough for a thumb. */
const blockHeight = 46;
const otherHeight = 30;
/** The size of a block's box. The box is centred in its row, and the lines use the remaining height. */
export const blockBoxWidth = 38;
const boxHeight = 26;
const rise = (blockHeight - boxHeight) / 2;
const lanePitch = 48;
const margin = 4;
/** The radius of the dot that stands for genesis or for the next block. */
export const treeDotRadius = 4;

export const treeLaneX = (lane: number): number => margin + blockBoxWidth / 2 + lane * lanePitch;
export const treeRowHeight = ({ kind }: TreeTableRow): number =>
  kind === 'block' || kind === 'open' ? blockHeight : otherHeight;

export function layoutBlockTree(
  rows: readonly TreeTableRow[],
  merged: MergedBlockTree,
): BlockTreeLayout {
  const tops: number[] = [];
  let height = 0;
  for (const row of rows) {
    tops.push(height);
    height += treeRowHeight(row);
  }
  const lanes = Math.max(0, ...rows.map((row) => (row.kind === 'block' ? row.block.lane : 0)));
  const width = treeLaneX(lanes) + blockBoxWidth / 2 + margin;
  return { width, height, tops, lines: linesOf(rows, tops, merged) };
}

function linesOf(
  rows: readonly TreeTableRow[],
  tops: readonly number[],
  merged: MergedBlockTree,
): CertificateLine[] {
  const n = merged.names.length;
  const shown = rows.flatMap((row) => (row.kind === 'block' ? [row.block] : []));
  const topOf = ({ digest }: TreeBlock): number =>
    tops[rows.findIndex((row) => row.kind === 'block' && row.block.digest === digest)] ?? 0;
  const root = { x: treeLaneX(0), y: otherHeight / 2 + treeDotRadius };
  const foot = (block: TreeBlock): Point => {
    return { x: treeLaneX(block.lane), y: topOf(block) + blockHeight - rise };
  };
  const lines = shown.map((block) => {
    const of = merged.blocks.find(({ digest }) => digest === block.parent) ?? null;
    const from = of && shown.includes(of) ? foot(of) : root;
    const to = { x: treeLaneX(block.lane), y: topOf(block) + rise };
    const faded = block.standing === 'abandoned';
    return lineOf(block.digest, [from, to], { of, n, faded });
  });
  const tip = shown.findLast(({ lane, certificate }) => lane === 0 && certificate !== null);
  if (!tip || rows.at(-1)?.kind !== 'open' || shown.some(({ parent }) => parent === tip.digest)) {
    return lines;
  }
  const end = { x: treeLaneX(0), y: (tops.at(-1) ?? 0) + blockHeight / 2 - treeDotRadius };
  return [...lines, lineOf('to the next block', [foot(tip), end], { of: tip, n, faded: false })];
}

interface Point {
  readonly x: number;
  readonly y: number;
}

function lineOf(
  key: string,
  [from, to]: readonly [Point, Point],
  { of, n, faded }: { readonly of: TreeBlock | null; readonly n: number; readonly faded: boolean },
): CertificateLine {
  const signers = of?.certificate?.signers.length ?? 0;
  const bend = from.y + 2 * rise - 4;
  const curve = `C${from.x} ${from.y + 10} ${to.x} ${bend - 10} ${to.x} ${bend}`;
  return {
    key,
    path: `M${from.x} ${from.y}${from.x === to.x ? '' : curve}L${to.x} ${to.y}`,
    // More signers make a thicker line.
    width: signers === 0 ? 1.5 : 2 + (3 * signers) / n,
    label: signers === 0 ? '' : `QC ${signers}/${n}`,
    x: to.x + 7,
    y: to.y - rise + 3,
    faded,
  };
}
