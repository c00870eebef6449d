/** What a screen shows of the tree: replica 3 of four on the bench, and clusters in the simulator. */
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { shortDigest } from '#protocols/shared/kit/encoding/digest.ts';
import {
  blocksShownMax,
  chainedMessageCounts,
  detailSchema,
  leadersShownMax,
  basicMessageCounts,
  treeOf,
  type TreeSummary,
} from '#protocols/hotstuff/summary.ts';
import { traceBatchSchema } from '#runtime/host/trace/trace-wire.ts';
import { logTailMax } from '#protocols/shared/contract/display/summary.ts';
import type { Block, HotStuffMessage, Phase } from '#protocols/hotstuff/messages.ts';
import { genesisDigest } from '#protocols/hotstuff/certificates.ts';
import { basicHotStuffHarness } from '#protocols/hotstuff/faults/index.ts';
import { hotStuff } from '#protocols/hotstuff/protocol.ts';
import type { HotStuffState } from '#protocols/hotstuff/state.ts';
import { anySize } from '../fixtures/answer-sizes.ts';
import { r, roster, putSummary } from '../fixtures/ids.ts';
import { batch } from '../pbft/statements.ts';
import { HotStuffTestBench } from './test-bench.ts';
import {
  basicBench,
  phaseCertificate,
  growChain,
  benchWithBlocks,
  benchMissingBlock,
  frequentCheckpoints,
  stoppedBench,
  syncMessage,
} from './fixtures.ts';
import {
  blockOf,
  chain,
  digestOf,
  genesisSyncInfo,
  proposalOf,
  timeoutMessage,
  vote,
} from './statements.ts';
import { HotStuffTestCluster } from './test-cluster.ts';
import { nonEmpty } from '../../setup/present.ts';

const summary = ({ state }: { readonly state: Readonly<HotStuffState> }) =>
  hotStuff.summarize(state);
const tree = (bench: { readonly state: Readonly<HotStuffState> }) =>
  summary(bench).detail as TreeSummary;
const named = (block: Block) => shortDigest(digestOf(block));
const genesis = { view: 0, block: shortDigest(genesisDigest) };

test('[C2] [C5] [C6] blocks with their certificates, the lock and what is committed', () => {
  const bench = new HotStuffTestBench();
  const [one, two, three, four] = chain(1, 2, 3, 4) as [Block, Block, Block, Block];
  bench.propose(one, two, three, { ...four, batch: [...batch(1), ...batch(2)] });
  const { blocks, highQC, lock, committed, vote: last } = tree(bench);
  expect(blocks.map(({ view, parentView, height }) => [view, parentView, height])).toEqual([
    [1, 0, 1],
    [2, 1, 2],
    [3, 2, 3],
    [4, 3, 4],
  ]);
  expect(blocks.map(({ parent }) => parent)).toEqual([
    genesis.block,
    ...blocks.slice(0, 3).map(({ digest }) => digest),
  ]);
  expect(blocks.map(({ proposer }) => proposer)).toEqual([1, 2, 3, 0]);
  expect(blocks.map((block) => block.batch)).toEqual([
    {},
    {},
    {},
    { ...putSummary('x', '1'), more: 1 },
  ]);
  expect(blocks.map(({ certificate }) => certificate?.signers)).toEqual([
    [0, 1, 2],
    [0, 1, 2],
    [0, 1, 2],
    undefined,
  ]);
  expect(blocks.map((block) => block.committed)).toEqual([true, false, false, false]);
  expect(highQC).toEqual({
    phase: 'generic',
    view: 3,
    block: named(three),
    signers: [0, 1, 2],
  });
  expect(lock).toEqual({ view: 2, block: named(two) });
  expect(committed).toEqual({ view: 1, block: named(one) });
  expect(last).toMatchObject({ view: 4, phase: 'generic', block: blocks[3]?.digest });
});

test('branches are shown with the chain, and older blocks are left out', () => {
  const bench = new HotStuffTestBench();
  const blocks = chain(...Array.from({ length: 20 }, (_, i) => i + 1));
  const fork = blockOf(22, blocks[18] as Block);
  bench.propose(...blocks, fork, blockOf(23, fork));
  const shown = tree(bench).blocks;
  expect(shown).toHaveLength(blocksShownMax);
  expect(shown.slice(-3).map(({ view, parentView }) => [view, parentView])).toEqual([
    [20, 19],
    [22, 19],
    [23, 22],
  ]);
  expect(shown.at(-3)?.certificate).toBeNull();
  expect(shown.at(-2)?.certificate?.signers).toEqual([0, 1, 2]);
});

test('[C27] votes that do not make a certificate yet', () => {
  const bench = new HotStuffTestBench();
  const [one, two] = chain(1, 2) as [Block, Block];
  expect(tree(bench)).toMatchObject({ collected: null, vote: null, lock: genesis });
  bench.propose(one, two);
  bench.receive({ type: 'VOTE', statement: vote(3, two) }, r(3));
  bench.receive({ type: 'VOTE', statement: vote(0, two) }, r(0));
  expect(tree(bench).collected).toEqual({
    phase: 'generic',
    view: 2,
    block: named(two),
    signers: [0, 3],
  });
  bench.receive({ type: 'VOTE', statement: vote(1, two) }, r(1));
  expect(tree(bench)).toMatchObject({ collected: null, highQC: { view: 2, signers: [0, 1, 3] } });
});

test('[C20] [C21] timeouts of a view, and the certificate that began the next', () => {
  const bench = new HotStuffTestBench();
  bench.propose(...chain(1, 2));
  bench.receive(timeoutMessage(2, 2), r(2));
  expect(tree(bench)).toMatchObject({
    view: 2,
    timeouts: { view: 2, signers: [2], highView: 0 },
    tcs: [],
    leaders: [2, 3, 0, 1],
  });
  // With its own timeout, a quorum: it joined, since f + 1 gave up and so one of them is honest.
  bench.receive(timeoutMessage(0, 2), r(0));
  const ended = { view: 2, signers: [0, 2, 3], highView: 1 };
  expect(tree(bench)).toMatchObject({
    view: 3,
    timeouts: ended,
    tcs: [ended],
    leaders: [3, 0, 1, 2],
  });
  for (const view of [3, 4, 5, 6, 7]) {
    for (const by of [0, 2]) bench.receive(timeoutMessage(by, view), r(by));
  }
  expect(tree(bench).tcs.map(({ view }) => view)).toEqual([4, 5, 6, 7]);
});

test('[C28] by reputation the next leader is known only from the block of this view', () => {
  expect(tree(new HotStuffTestBench()).leaders).toHaveLength(leadersShownMax);
  const options = { rotation: { type: 'reputation' } } as const;
  const bench = new HotStuffTestBench({ options });
  expect(tree(bench).leaders).toEqual([1]);
  bench.propose(...chain(1, 2));
  expect(tree(bench).leaders).toEqual([2, 0]);
});

test('[C19] a chain with nothing to order rests', () => {
  const cluster = new HotStuffTestCluster(4);
  expect(tree({ state: cluster.state(0) }).resting).toBe(true);
  cluster.write();
  cluster.run(3);
  expect(tree({ state: cluster.state(0) }).resting).toBe(false);
  cluster.run(2_000);
  for (const state of nonEmpty(cluster.states())) {
    const { resting, blocks } = tree({ state });
    expect(resting).toBe(true);
    expect(blocks.find((block) => block.batch.command)?.committed).toBe(true);
  }
});

test('basic: the last certificate of a block is that of its last phase', () => {
  const cluster = new HotStuffTestCluster(4, { harness: basicHotStuffHarness });
  cluster.write();
  cluster.run(2_000);
  const { blocks, committed } = tree({ state: cluster.state(0) });
  expect(blocks.map(({ certificate }) => certificate?.phase)).toEqual(['commit']);
  expect(committed).toMatchObject({ view: 1, block: blocks[0]?.digest });
});

test('fits a message to other screens, even with 31 replicas', () => {
  const cluster = new HotStuffTestCluster(31);
  cluster.write(40);
  cluster.run(2_000);
  const summarized = hotStuff.summarize(cluster.state(0));
  expect(treeOf(summarized)?.blocks.at(-2)?.certificate?.signers).toHaveLength(21);
  const told = {
    type: 'steps',
    cluster: '0'.repeat(16),
    incarnation: 1,
    at: 0,
    lamport: 0,
    heard: {},
    summary: JSON.parse(JSON.stringify(summarized)) as unknown,
    sent: {},
    events: [],
  };
  expect(v.parse(traceBatchSchema(hotStuff), told).summary).toEqual(summarized);
  // Most of a frame of 16 KiB is left for events.
  expect(JSON.stringify(summarized).length).toBeLessThan(8_000);
});

describe('the summary of', () => {
  test('a new replica', () => {
    expect(summary(new HotStuffTestBench())).toEqual({
      role: 'follower',
      term: 1,
      leader: r(1),
      votedFor: null,
      votes: [],
      commitIndex: 0,
      lastIndex: 0,
      log: [],
      match: {},
      snapshotIndex: 0,
      configuration: { voters: roster(4), votersOld: [], learners: [] },
      assumptionBroken: null,
      executed: { n: 0, history: genesisDigest },
      detail: expect.objectContaining({ quorum: 3, timeouts: null, resting: true }),
    });
  });

  test('a leader, and of a replica that has stopped', () => {
    expect(
      [new HotStuffTestBench({ self: r(1) }), stoppedBench()].map((bench) => summary(bench).role),
    ).toEqual(['leader', 'stopped']);
  });

  test('a replica that gave up names those that gave up the same view, until the next begins', () => {
    const bench = new HotStuffTestBench();
    bench.receive(timeoutMessage(0, 1));
    bench.receive(timeoutMessage(2, 4));
    expect(summary(bench).votes).toEqual([]);
    bench.request(1);
    bench.timeout('view');
    expect(summary(bench)).toMatchObject({ role: 'candidate', leader: null, votes: [r(0), r(3)] });
    expect(tree(bench).timeouts).toEqual({ view: 4, signers: [2], highView: 0 });
    bench.receive(timeoutMessage(1, 1));
    expect(summary(bench)).toMatchObject({ role: 'follower', term: 2, leader: r(2), votes: [] });
  });

  test('a chain that rests shows the last proposer; with a request or a proposal, the leader of the view', () => {
    const [first, second] = chain(1, 2) as [Block, Block];
    const resting = (): HotStuffTestBench => benchMissingBlock(first, benchWithBlocks(first));
    const asked = resting();
    const proposed = resting();
    asked.request(1);
    proposed.propose(second);
    const shown = [resting(), asked, proposed]
      .map(summary)
      .map(({ term, leader }) => [term, leader]);
    expect(shown).toEqual([
      [1, r(1)],
      [2, r(2)],
      [2, r(2)],
    ]);
  });

  test('a log ends with the last certified block that has commands', () => {
    const blocks: Block[] = [];
    for (const view of [1, 2, 3, 4, 5]) {
      blocks.push(
        blockOf(view, blocks.at(-1) ?? null, { batch: view % 2 === 1 ? batch(view) : [] }),
      );
    }
    expect(summary(benchWithBlocks(...blocks))).toMatchObject({
      commitIndex: 1,
      lastIndex: 3,
      log: [
        { index: 1, term: 1, kind: 'command', batch: putSummary('x', '1') },
        { index: 2, term: 2, kind: 'noop', batch: {} },
        { index: 3, term: 3, kind: 'command', batch: putSummary('x', '3') },
      ],
    });
  });

  test('a long chain has its newest entries, and its stable checkpoint', () => {
    const long = new HotStuffTestBench();
    const pruned = new HotStuffTestBench(frequentCheckpoints);
    growChain(long, logTailMax + 5);
    growChain(pruned, 9);
    expect([
      summary(long).log.length,
      summary(long).log[0]?.index,
      summary(pruned).snapshotIndex,
    ]).toEqual([logTailMax, 5, 4]);
    expect(chainedMessageCounts.decisionCount(summary(long))).toBe(logTailMax + 5);
  });

  test('[C27] collected votes are those of the highest view and last phase that are equal and have no certificate', () => {
    const bench = basicBench();
    const [first, second] = chain(1, 2) as [Block, Block];
    const collected = (by: number, block: Block, phase: Phase) => {
      bench.receive({ type: 'VOTE', statement: vote(by, block, { phase }) });
      const { view, phase: shown, signers } = tree(bench).collected ?? {};
      return `${view} ${shown} ${signers?.join()}`;
    };
    expect([
      collected(0, first, 'prepare'),
      collected(1, first, 'commit'),
      collected(2, first, 'pre-commit'),
      collected(2, { ...first, batch: batch(1) }, 'commit'),
      collected(0, second, 'prepare'),
      collected(3, first, 'prepare'),
    ]).toEqual([
      '1 prepare 0',
      '1 commit 1',
      '1 commit 1',
      '1 commit 1',
      '2 prepare 0',
      '2 prepare 0',
    ]);
  });

  test.each([
    ['prepare', 'PRE-COMMIT'],
    ['pre-commit', 'COMMIT'],
    ['commit', 'DECIDE'],
  ] as const)('votes to %s are shown until %s brings their certificate', (phase, type) => {
    const bench = basicBench();
    const block = blockOf(1, null);
    bench.propose(block);
    bench.receive({ type: 'VOTE', statement: vote(0, block, { phase }) });
    if (phase !== 'prepare')
      bench.receive({ type: 'PRE-COMMIT', certificate: phaseCertificate('prepare', block) });
    expect(v.parse(detailSchema, tree(bench)).collected?.phase).toBe(phase);
    bench.receive({ type, certificate: phaseCertificate(phase, block) });
    expect(tree(bench).collected).toBeNull();
  });

  test('a block says whether it came with its proposal, and so does the list of proposals for evidence', () => {
    const [first, second] = chain(1, 2) as [Block, Block];
    const bench = benchMissingBlock(first);
    bench.receive({ type: 'BLOCKS', blocks: [first], lastQC: null });
    bench.propose(second);
    expect(hotStuff.accountability?.proposalsIn(summary(bench))).toEqual([
      { place: 'view 1', digest: named(first), batch: {}, isReceived: false },
      { place: 'view 2', digest: named(second), batch: {}, isReceived: true },
    ]);
  });
});

const second = blockOf(2, null);
const shown = phaseCertificate('prepare', second);

test.each<[HotStuffMessage, number | null, boolean, string]>([
  [proposalOf(second), 2, false, 'PROPOSAL'],
  [proposalOf({ ...second, batch: batch(1) }), 2, true, 'PROPOSAL'],
  [{ type: 'VOTE', statement: vote(0, second) }, 2, true, 'VOTE'],
  [{ type: 'PRE-COMMIT', certificate: shown }, 2, true, 'PRE-COMMIT'],
  [{ type: 'COMMIT', certificate: shown }, 2, true, 'COMMIT'],
  [{ type: 'DECIDE', certificate: shown }, 2, true, 'DECIDE'],
  [{ type: 'NEW-VIEW', view: 2, sync: genesisSyncInfo }, 2, false, 'NEW-VIEW'],
  [timeoutMessage(0, 2), 2, true, 'timeout'],
  [{ type: 'REQUEST', requests: [] }, null, true, 'client'],
  [{ type: 'HEARD', statement: proposalOf(second).statement }, 2, true, 'help'],
  [syncMessage({ highQC: shown }), 2, false, 'help'],
  [{ type: 'FETCH', block: '', above: 0, size: anySize, takesState: false }, null, false, 'help'],
  [{ type: 'BLOCKS', blocks: [], lastQC: null }, null, true, 'help'],
  [{ type: 'STABLE', block: second, certificate: shown }, null, false, 'help'],
  [{ type: 'FETCH-STATE', height: 1, pieces: [] }, null, false, 'help'],
  [{ type: 'STATE', height: 1, pieces: [] }, null, true, 'help'],
  [{ type: 'DATA', height: 1, piece: 0, data: '' }, null, true, 'help'],
])('screens draw and count $type', (message, term, heavy, counted) => {
  const { type: name } = message;
  expect(hotStuff.summarizeMessage(message)).toEqual({
    name,
    term,
    heavy,
    shape: name === 'VOTE' ? 'granted' : 'request',
  });
  const sorter = basicMessageCounts.createClassifier();
  const sorted = [1, 2, 1].map((to) => sorter.classify(r(to), message));
  expect(sorted).toEqual([counted, counted, counted === name ? 'again' : counted]);
  expect(
    [...basicMessageCounts.kinds, ...basicMessageCounts.overheadKinds].map(({ id }) => id),
  ).toEqual(expect.arrayContaining(sorted));
});
