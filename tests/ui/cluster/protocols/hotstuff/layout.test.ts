/** Positions of blocks and certificates. */
import { expect, test } from 'vitest';
import {
  treeRowHeight,
  treeLaneX,
  layoutBlockTree,
} from '#ui/cluster/protocols/hotstuff/layout.ts';
import { treeRowsOf, type TreeTableRow } from '#ui/cluster/protocols/hotstuff/tree-rows.ts';
import {
  mergeBlockTrees,
  type MergedBlockTree,
} from '#ui/cluster/protocols/hotstuff/merged-tree.ts';
import type { TreeSummary } from '#protocols/hotstuff/summary.ts';
import { seatsWithSameTree, votesForBlock, blockChainOf, treeFixture } from './fixtures.ts';
import { nonEmpty } from '../../../../setup/present.ts';

function laidOut(tree: TreeSummary, n = 4) {
  const merged = mergeBlockTrees(seatsWithSameTree(tree, n)) as MergedBlockTree;
  const rows = treeRowsOf(merged);
  return { rows, layout: layoutBlockTree(rows, merged) };
}

/** The first and the last point of a path. */
function ends(path: string): { from: number[]; to: number[] } {
  const numbers = path
    .split(/[A-Z ]/)
    .filter((text) => text !== '')
    .map(Number);
  return { from: numbers.slice(0, 2), to: numbers.slice(-2) };
}

const forked = [
  ...blockChainOf(['b0', 'b1', 'b2', 'b5']),
  ...blockChainOf(['b1', 'b4'], { certificate: null }),
];

test('rows follow each other without a gap, and blocks are high enough for a thumb', () => {
  const { rows, layout } = laidOut(treeFixture(forked));
  for (const [i, top] of nonEmpty(layout.tops).entries()) {
    const next = layout.tops[i + 1] ?? layout.height;
    expect(next - top).toBe(treeRowHeight(rows[i] as TreeTableRow));
  }
  for (const row of nonEmpty(rows.filter(({ kind }) => kind === 'block'))) {
    expect(treeRowHeight(row)).toBeGreaterThanOrEqual(44);
  }
});

test('each block is connected to its parent', () => {
  const { rows, layout } = laidOut(treeFixture(forked));
  const rowOf = (name: string) =>
    rows.findIndex((row) => row.kind === 'block' && row.block.name === name);
  const inside = (y: number, row: number): boolean => {
    const top = layout.tops[row] ?? NaN;
    return y > top && y < top + treeRowHeight(rows[row] as TreeTableRow);
  };
  const parents: [string, string | null, number][] = [
    ['b1', null, 0],
    ['b2', 'b1', 0],
    ['b4', 'b1', 1],
    ['b5', 'b2', 0],
  ];
  for (const [name, parent, lane] of parents) {
    const line = layout.lines.find(({ key }) => key === name);
    const { from, to } = ends(line?.path ?? '');
    expect(from[0]).toBe(treeLaneX(0));
    expect(inside(from[1] ?? NaN, parent === null ? 0 : rowOf(parent)), name).toBe(true);
    expect(to[0]).toBe(treeLaneX(lane));
    expect(inside(to[1] ?? NaN, rowOf(name)), name).toBe(true);
    expect(line?.faded).toBe(name === 'b4');
  }
  expect(layout.width).toBeGreaterThan(treeLaneX(1));
});

test('[H2] a certificate shows its number of signers, and more signers make a thicker line', () => {
  const by = (signers: number[]) => ({ phase: 'generic', signers }) as const;
  const many = Array.from({ length: 21 }, (_, i) => i);
  const of = (signers: number[]) =>
    laidOut(treeFixture(blockChainOf(['b0', 'b1', 'b2'], { certificate: by(signers) })), 31);
  const few = of([0, 1, 2]);
  const more = of(many);
  const lineOf = ({ layout }: typeof few) => layout.lines.find(({ key }) => key === 'b2');
  expect(lineOf(few)?.label).toBe('QC 3/31');
  expect(lineOf(more)?.label).toBe('QC 21/31');
  expect(lineOf(more)?.width).toBeGreaterThan(lineOf(few)?.width ?? Infinity);
  expect(more.layout.lines.find(({ key }) => key === 'b1')?.label).toBe('');
});

test('the highest certificate leads to the place of the next block', () => {
  const certified = treeFixture(blockChainOf(['b0', 'b1']), {
    view: 2,
    highQC: votesForBlock('b1', 0, 1, 2),
  });
  const { layout } = laidOut(certified);
  const line = layout.lines.find(({ key }) => key === 'to the next block');
  expect(line?.label).toBe('QC 3/4');
  expect(ends(line?.path ?? '').to[1]).toBeGreaterThan(layout.tops.at(-1) ?? Infinity);
  expect(laidOut(treeFixture(blockChainOf(['b0', 'b1']))).layout.lines).toHaveLength(1);
});
