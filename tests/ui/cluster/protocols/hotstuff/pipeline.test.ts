/** The stages of blocks, the leaders, and why the chain does not grow, in words. */
import { describe, expect, test } from 'vitest';
import type { TreeSummary } from '#protocols/hotstuff/summary.ts';
import type { SeatView } from '#runtime/cluster/seat-view.ts';
import {
  fourPhaseVariant,
  blockPipelineOf,
  threeChainVariant,
  twoChainVariant,
} from '#ui/cluster/protocols/hotstuff/pipeline.ts';
import { hotStuffProgressOf } from '#ui/cluster/protocols/hotstuff/progress.ts';
import {
  describeLeaders,
  describeChainStall,
} from '#ui/cluster/protocols/hotstuff/view-change-text.ts';
import {
  mergeBlockTrees,
  type MergedBlockTree,
} from '#ui/cluster/protocols/hotstuff/merged-tree.ts';
import {
  seatsWithSameTree,
  blockRefOf,
  votesForBlock,
  blockChainOf,
  markCommitted,
  hotStuffSummary,
  seatsWithTrees,
  treeFixture,
} from './fixtures.ts';

const merged = (seats: readonly SeatView[]): MergedBlockTree =>
  mergeBlockTrees(seats) as MergedBlockTree;
const tree = (blocks: string[], committed: string[] = [], over: Partial<TreeSummary> = {}) =>
  treeFixture(markCommitted(blockChainOf(blocks), ...committed), over);

describe('[C6] the pipeline of a three-chain', () => {
  const describePipeline = (one: TreeSummary) => {
    const { text, waits } = blockPipelineOf(merged(seatsWithSameTree(one)), threeChainVariant);
    return [text, waits];
  };

  test('has a block in each stage while views follow each other', () => {
    expect(describePipeline(tree(['b3', 'b4', 'b5', 'b6', 'b7'], ['b4']))).toEqual([
      'view 7: prepare b7, pre-commit b6, commit b5, decide b4',
      '',
    ]);
  });

  test('fills with one block after the other', () => {
    expect(describePipeline(tree([]))[0]).toBe('view 1: no block yet');
    expect(describePipeline(tree(['b0', 'b1']))[0]).toBe('view 1: prepare b1');
    expect(describePipeline(tree(['b0', 'b1', 'b2']))[0]).toBe('view 2: prepare b2, pre-commit b1');
    const certified = tree(['b0', 'b1', 'b2'], [], {
      view: 3,
      highQC: votesForBlock('b2', 0, 1, 2),
    });
    expect(describePipeline(certified)[0]).toBe('view 3: pre-commit b2, commit b1');
  });

  test('is broken by a gap between views, and names them', () => {
    expect(describePipeline(tree(['b4', 'b5', 'b6', 'b8', 'b9'], []))).toEqual([
      'view 9: prepare b9, pre-commit b8, commit b6',
      'b5 waits: views 6 and 8 are not consecutive',
    ]);
    expect(describePipeline(tree(['b3', 'b4', 'b6', 'b7', 'b8', 'b9'], []))[1]).toBe(
      'b4 waits: views 4 and 6 are not consecutive',
    );
    const rests = tree(['b4', 'b5', 'b6', 'b8', 'b9'], [], { resting: true });
    expect(describePipeline(rests)[1]).toBe('');
  });
});

test('[C10] Jolteon commits a stage earlier, and waits for two consecutive views', () => {
  const describePipeline = (one: TreeSummary) =>
    blockPipelineOf(merged(seatsWithSameTree(one)), twoChainVariant);
  expect(describePipeline(tree(['b4', 'b5', 'b6', 'b7'], ['b5'])).text).toBe(
    'view 7: propose b7, lock b6, commit b5',
  );
  expect(describePipeline(tree(['b4', 'b5', 'b7', 'b8'])).waits).toBe(
    'b5 waits: views 5 and 7 are not consecutive',
  );
});

describe('basic: the one block of a view goes through all stages', () => {
  const describePipeline = (...trees: TreeSummary[]) => {
    const { text, stages, waits } = blockPipelineOf(
      merged(seatsWithTrees(trees)),
      fourPhaseVariant,
    );
    expect(waits).toBe('');
    return `${text} ${stages.map(({ done }) => Number(done)).join('')}`;
  };
  const proposed = tree(['b6', 'b7']);
  const prepared: TreeSummary = {
    ...proposed,
    highQC: { ...votesForBlock('b7', 0, 1, 2), phase: 'prepare' },
  };

  test.each([
    ['no certificate', [proposed], 'view 7: prepare b7 0000'],
    ['its prepare certificate', [proposed, prepared], 'view 7: pre-commit b7 1000'],
    ['a lock on it', [prepared, { ...prepared, lock: blockRefOf('b7') }], 'view 7: commit b7 1100'],
    ['a commit', [prepared, tree(['b6', 'b7'], ['b7'])], 'view 7: decide b7 1110'],
    ['its view given up', [{ ...prepared, view: 8 }], 'view 8: no block yet 0000'],
  ])('%s', (_what, trees, text) => {
    expect(describePipeline(...trees)).toBe(text);
  });
});

describe('[C20] [C21] timeouts', () => {
  const words = (over: Partial<TreeSummary>) =>
    describeChainStall(merged(seatsWithSameTree(tree(['b4', 'b5', 'b6'], [], over))), '');

  test('are counted while a view is being given up', () => {
    expect(words({ view: 7, timeouts: { view: 7, signers: [0, 1], highView: 5 } })).toBe(
      'Gave up on view 7: Ana and Ben (2 of 3, one more).',
    );
    expect(words({ view: 8, timeouts: { view: 7, signers: [0, 1], highView: 5 } })).toBe('');
    const gaveUp = (...signers: number[]) =>
      treeFixture([], { view: 7, timeouts: { view: 7, signers, highView: 5 } });
    const [ana, ben] = seatsWithTrees([gaveUp(0, 1), gaveUp(0, 1, 3)]) as [SeatView, SeatView];
    expect(describeChainStall(merged([ana, { ...ben, stale: true }]), '')).toContain(
      '2 of 3, one more',
    );
  });

  test('of a quorum form the certificate that began the next view', () => {
    const tcs = [{ view: 7, signers: [0, 1, 3], highView: 5 }];
    expect(words({ view: 8, tcs })).toBe(
      'View 7 ended by timeouts of Ana, Ben and Dan (TC); highest certificate among them: view 5.',
    );
    expect(words({ view: 9, tcs })).toBe('');
    expect(words({ view: 8, tcs: [{ view: 7, signers: [0, 1, 3], highView: 0 }] })).toContain(
      'only that of genesis',
    );
  });
});

test('[C28] the leaders of this view and the next ones', () => {
  expect(describeLeaders(merged(seatsWithSameTree(treeFixture([], { view: 7 }))))).toBe(
    'Dan leads view 7, next Ana, Ben and Cleo.',
  );
  expect(
    describeLeaders(
      merged(seatsWithSameTree(treeFixture([], { view: 7, leaders: [1], resting: true }))),
    ),
  ).toBe('Ben will lead view 7.');
});

test('[C27] a node shows the votes that it collects', () => {
  const progress = (over: Partial<TreeSummary>, role?: 'candidate') =>
    hotStuffProgressOf({ ...hotStuffSummary(treeFixture([], over)), ...(role && { role }) });
  expect(progress({})).toBeNull();
  expect(progress({ collected: votesForBlock('b7', 1, 2) })).toEqual({
    brief: 'votes 2 of 3',
    text: 'view 7: votes for b7 2 of 3, one more',
  });
  expect(progress({ collected: { ...votesForBlock('b7', 1), phase: 'pre-commit' } })?.brief).toBe(
    'pre-commit votes 1 of 3',
  );
  expect(progress({ collected: votesForBlock('b7', 1, 2) }, 'candidate')).toBeNull();
});
