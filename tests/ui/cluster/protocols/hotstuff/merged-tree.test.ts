/** The block tree of all replicas together, and its rows. */
import { describe, expect, test } from 'vitest';
import type { SeatView } from '#runtime/cluster/seat-view.ts';
import {
  treeRowsOf,
  treeRowsMax,
  type TreeTableRow,
} from '#ui/cluster/protocols/hotstuff/tree-rows.ts';
import {
  mergeBlockTrees,
  type MergedBlockTree,
} from '#ui/cluster/protocols/hotstuff/merged-tree.ts';
import { seatFixture } from '../../model/fixtures.ts';
import {
  seatsWithSameTree,
  blockRefOf,
  votesForBlock,
  blockChainOf,
  markCommitted,
  seatsWithTrees,
  treeFixture,
  firstIntegers,
} from './fixtures.ts';

function merged(seats: readonly SeatView[]): MergedBlockTree {
  const tree = mergeBlockTrees(seats);
  if (!tree) throw new Error('nobody shows a tree');
  return tree;
}

const standings = (seats: readonly SeatView[]) =>
  merged(seats).blocks.map(({ name, standing, lane }) => `${name} ${standing} ${lane}`);

/** `b7 certified | commit all 4`, `7 to 8: no block`. */
function textOf(row: TreeTableRow): string {
  const marks = 'marks' in row ? row.marks.map(({ kind, text }) => ` | ${kind} ${text}`) : [];
  const what = row.kind === 'block' ? `${row.block.name} ${row.statusText}` : row.text;
  const views = 'views' in row ? `${row.views}: ` : '';
  return views + what + marks.join('');
}

const rows = (seats: readonly SeatView[]) => treeRowsOf(merged(seats)).map(textOf);
const description = (seats: readonly SeatView[], name: string): string => {
  const row = treeRowsOf(merged(seats)).find(
    (one) => one.kind === 'block' && one.block.name === name,
  );
  return row?.kind === 'block' ? row.description : '';
};

describe('blocks', () => {
  const trunk = markCommitted(blockChainOf(['b0', 'b1', 'b2', 'b3', 'b4']), 'b1');

  test('are proposed, certified or committed', () => {
    expect(standings(seatsWithSameTree(treeFixture(trunk)))).toEqual([
      'b1 committed 0',
      'b2 certified 0',
      'b3 certified 0',
      'b4 proposed 0',
    ]);
  });

  test('the newest is certified if any replica has its certificate', () => {
    const plain = treeFixture(trunk);
    const seats = seatsWithTrees([
      plain,
      plain,
      { ...plain, highQC: votesForBlock('b4', 1, 2, 3) },
      plain,
    ]);
    expect(standings(seats).at(-1)).toBe('b4 certified 0');
    expect(description(seats, 'b4')).toContain('QC 3 of 4: Ben, Cleo and Dan.');
  });

  test('blocks off the main branch are abandoned, in a separate lane', () => {
    const left = blockChainOf(['b2', 'b5'], { certificate: null });
    const more = blockChainOf(['b4', 'b6', 'b7']);
    expect(standings(seatsWithSameTree(treeFixture([...trunk, ...left, ...more])))).toEqual([
      'b1 committed 0',
      'b2 certified 0',
      'b3 certified 0',
      'b4 proposed 0',
      'b5 abandoned 1',
      'b6 certified 0',
      'b7 proposed 0',
    ]);
  });

  test('a lane is reused only after its branch has ended', () => {
    const early = blockChainOf(['b1', 'b2']);
    const long = blockChainOf(['b3', 'b5', 'b7']);
    const beside = blockChainOf(['b4', 'b6'], { certificate: null });
    const main = blockChainOf(['b0', 'b1', 'b3', 'b4', 'b8', 'b9']);
    const lanes = merged(
      seatsWithSameTree(treeFixture([...main, ...early, ...long, ...beside])),
    ).blocks;
    expect(lanes.map(({ name, lane }) => `${name} ${lane}`)).toEqual([
      'b1 0',
      'b2 1',
      'b3 0',
      'b4 0',
      'b5 1',
      'b6 2',
      'b7 1',
      'b8 0',
      'b9 0',
    ]);
  });

  test('[HB1] two blocks of one view have two names', () => {
    const mine = treeFixture(blockChainOf(['b0', 'b1', 'b4', 'b5']));
    const yours = treeFixture(blockChainOf(['b0', 'b1', 'b4', 'b5x']));
    expect(standings(seatsWithTrees([mine, mine, yours, yours])).slice(-2)).toEqual([
      'b5 proposed 1',
      'b5′ proposed 0',
    ]);
  });

  test('[CI1] commits on two branches are shown as a fork', () => {
    const other = markCommitted(blockChainOf(['b1', 'b5', 'b6', 'b7', 'b8']), 'b5');
    const seats = seatsWithTrees([
      treeFixture(trunk),
      treeFixture(other),
      treeFixture(other),
      treeFixture(other),
    ]);
    const forked = seatsWithTrees([
      treeFixture(markCommitted(trunk, 'b1', 'b2')),
      ...[1, 2, 3].map(() => treeFixture([...trunk.slice(0, 1), ...other])),
    ]);
    expect(standings(seats)).toContain('b2 abandoned 1');
    expect(rows(forked)).toContain('b2 committed: a fork');
    expect(description(forked, 'b2')).toContain(
      'Committed and executed by Ana, not yet by Ben, Cleo and Dan. The chain goes on elsewhere',
    );
  });
});

test('[K12] a tree with a circle is drawn without errors', () => {
  const circle = [...blockChainOf(['b3', 'b2']), ...blockChainOf(['b2', 'b3'])];
  const seats = seatsWithTrees([
    treeFixture(blockChainOf(['b0', 'b1'])),
    treeFixture(circle, { committed: blockRefOf('b3') }),
  ]);
  expect(standings(seats)).toHaveLength(3);
  expect(rows(seats)).toHaveLength(4);
});

describe('rows', () => {
  test('views without a block have a row that names who gave them up', () => {
    const blocks = markCommitted(blockChainOf(['b0', 'b2', 'b3', 'b6']), 'b2');
    const tcs = [{ view: 5, signers: [0, 1, 3], highView: 3 }];
    expect(rows(seatsWithSameTree(treeFixture(blocks, { tcs })))).toEqual([
      'genesis | commit all 4 | lock all 4',
      'view 1: no block',
      'b2 committed',
      'b3 certified',
      '4 to 5: no block, given up by Ana, Ben and Dan',
      'b6 proposed',
    ]);
  });

  test('the current view has a row while it has no block', () => {
    const blocks = blockChainOf(['b0', 'b1', 'b2']);
    const open = (over: Parameters<typeof treeFixture>[1]) =>
      rows(seatsWithSameTree(treeFixture(blocks, { view: 3, ...over }))).at(-1);
    expect(open({})).toBe('view 3: Dan has not proposed yet');
    expect(open({ resting: true })).toBe('view 3: nothing to order, so Dan waits');
    expect(open({ timeouts: { view: 3, signers: [1], highView: 1 } })).toBe(
      'view 3: no block by Dan, given up by Ben',
    );
    expect(open({ view: 5 })).toBe('view 5: Ben has not proposed yet');
    expect(rows(seatsWithSameTree(treeFixture(blocks, { view: 5 }))).at(-2)).toBe(
      '3 to 4: no block',
    );
    expect(rows(seatsWithSameTree(treeFixture([])))).toEqual([
      'genesis | commit all 4 | lock all 4',
      'view 1: Ben has not proposed yet',
    ]);
  });

  test('that row says why a leader is absent, if that is known', () => {
    const statusText = (over: Partial<SeatView>, tree: Parameters<typeof treeFixture>[1] = {}) => {
      const seats = seatsWithSameTree(
        treeFixture(blockChainOf(['b0', 'b1', 'b2']), { view: 3, ...tree }),
      );
      return rows(seats.map((seat, i) => (i === 3 ? { ...seat, ...over } : seat))).at(-1);
    };
    const resting = { resting: true };
    expect(statusText({ condition: 'crashed' }, resting)).toBe(
      'view 3: nothing to order, and Dan has crashed',
    );
    expect(statusText({ stale: true }, resting)).toBe(
      'view 3: nothing to order, and Dan is silent',
    );
    expect(statusText({ stale: true, slow: { why: 'silent', ms: 9_000 } }, resting)).toBe(
      'view 3: nothing to order, and Dan is slow, not dead',
    );
    expect(statusText({ condition: 'paused' })).toBe('view 3: Dan is paused');
    expect(
      statusText({ condition: 'crashed' }, { timeouts: { view: 3, signers: [1], highView: 1 } }),
    ).toBe('view 3: no block by Dan, who has crashed, given up by Ben');
  });

  test('votes being collected are shown with their block', () => {
    const blocks = blockChainOf(['b0', 'b1', 'b2']);
    const tree = treeFixture(blocks);
    const seats = seatsWithTrees([
      tree,
      tree,
      tree,
      { ...tree, collected: votesForBlock('b2', 1, 3) },
    ]);
    expect(rows(seats).at(-1)).toBe('b2 proposed, votes 2 of 3');
    const certified = { ...tree, highQC: votesForBlock('b2', 0, 1, 2) };
    expect(rows([...seats.slice(1), ...seatsWithTrees([certified])]).at(-1)).toBe('b2 certified');
    const phases = ['prepare', 'pre-commit'] as const;
    const [highQC, collected] = phases.map((phase) => ({ ...votesForBlock('b2', 0, 1, 2), phase }));
    const basic = { ...tree, ...(highQC && { highQC }), collected: collected ?? null };
    expect(rows(seatsWithSameTree(basic)).at(-1)).toBe('b2 pre-commit votes 3 of 3');
    expect(rows(seatsWithSameTree({ ...basic, collected: null })).at(-1)).toBe('b2 prepared');
  });

  test('only as many are shown as fit on a phone, and the first row stands for all older ones', () => {
    const blocks = blockChainOf(['b3', ...firstIntegers(12).map((i) => `b${i + 4}`)]);
    const lines = rows(
      seatsWithSameTree(
        treeFixture(blocks, { lock: blockRefOf('b13'), committed: blockRefOf('b4') }),
      ),
    );
    expect(lines).toHaveLength(1 + treeRowsMax);
    expect(lines[0]).toBe('older | commit all 4');
    expect(lines).toContain('b13 certified | lock all 4');
  });
});

describe('marks', () => {
  const blocks = markCommitted(blockChainOf(['b0', 'b1', 'b2', 'b3', 'b4']), 'b1', 'b2');

  test('[C5] [C7] name the replicas that are locked on a block, or committed it last', () => {
    const ahead = treeFixture(blocks, { lock: blockRefOf('b3'), committed: blockRefOf('b2') });
    const behind = treeFixture(blocks, { lock: blockRefOf('b2'), committed: blockRefOf('b1') });
    const seats = seatsWithTrees([ahead, behind, behind, ahead]);
    expect(rows(seats)).toEqual([
      'genesis',
      'b1 committed | commit Ben and Cleo',
      'b2 committed | commit Ana and Dan | lock Ben and Cleo',
      'b3 certified | lock Ana and Dan',
      'b4 proposed',
    ]);
    expect(description(seats, 'b2')).toBe(
      'b2, view 2, height 2, by Cleo, on the block of view 1: put x = 2. QC 3 of 4: Ana, Ben and Cleo. ' +
        'Committed and executed by all 4. Committed up to it: Ana and Dan. Locked on it: Ben and Cleo. Digest b2.',
    );
  });

  test('of 31 replicas show a number, with the colours of their views', () => {
    const tree = (i: number) =>
      treeFixture(blocks, {
        quorum: 21,
        view: 4 + (i % 2),
        lock: blockRefOf(i < 12 ? 'b2' : 'b3'),
      });
    const seats = seatsWithTrees(firstIntegers(31).map(tree));
    const marked = treeRowsOf(merged(seats)).flatMap((row) => ('marks' in row ? row.marks : []));
    expect(marked.map(({ kind, text, colours }) => `${kind} ${text} ${colours.length}`)).toEqual([
      'commit all 31 2',
      'lock 12 replicas 2',
      'lock 19 replicas 2',
    ]);
    expect(marked[1]?.title).toContain('Seat 10 and Seat 11');
  });

  test('of silent replicas are marked as old', () => {
    const [ana, ben, ...rest] = seatsWithSameTree(treeFixture(blocks, { lock: blockRefOf('b3') }));
    const old = { ...(ben as SeatView), stale: true };
    expect(description([ana as SeatView, old, ...rest], 'b3')).toContain('Ben (long ago)');
  });
});

test('the reachable replica in the highest view is shown, and of several this tab’s', () => {
  const seats = [4, 9, 6, 6].map((view, i) => {
    const [seat] = seatsWithTrees([treeFixture([], { view })]);
    return seatFixture(i, { mine: i === 3, stale: i === 1, summary: seat?.summary ?? null });
  });
  expect(merged(seats).frontier.seat.name).toBe('Dan');
  expect(mergeBlockTrees([seatFixture(0, { summary: null })])).toBeNull();
});
