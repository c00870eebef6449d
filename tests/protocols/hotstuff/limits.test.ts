/** The order of phases, the size of what a replica hands on, and the silence of one that has stopped. */
import { expect, test } from 'vitest';
import * as basicRules from '#protocols/hotstuff/basic.ts';
import { executedAbove } from '#protocols/hotstuff/execution.ts';
import { basicHotStuff } from '#protocols/hotstuff/protocol.ts';
import * as rules from '#protocols/hotstuff/rules.ts';
import { r } from '../fixtures/ids.ts';
import { batch } from '../pbft/statements.ts';
import {
  HotStuffTestBench,
  noteEffectsOf,
  noteReasonsOf,
  sentOfType,
  sentVotesOf,
} from './test-bench.ts';
import {
  basicBench,
  phaseCertificate,
  block5,
  block4,
  growChain,
  benchWithBlocks,
  block1,
  stoppedBench,
  syncMessage,
  block3,
  block2,
} from './fixtures.ts';
import {
  blockOf,
  certificate,
  proposalOf,
  timeout,
  timeoutMessage,
  timeouts,
  vote,
} from './statements.ts';
import { present } from '../../setup/present.ts';

test('[HI5] each phase is later than exactly those before it', () => {
  const phases = ['generic', 'prepare', 'pre-commit', 'commit'] as const;
  for (const [i, phase] of phases.entries()) {
    const earlier = phases.filter((other) => rules.isLaterPhase(phase, other));
    expect(earlier, phase).toEqual(phases.slice(0, i));
  }
});

test('[C20] a certificate of timeouts has a quorum of them, however many have come', () => {
  const { state } = new HotStuffTestBench();
  for (const by of [0, 1, 2, 3]) state.timeouts.set(r(by), timeout(by, 1));
  expect(rules.timeoutQuorum(1, state)).toHaveLength(3);
});

test('with phases, a proposal proves everything that its leader has committed', () => {
  const { state } = benchWithBlocks(block1, block2, block3, block4, block5);
  expect(basicRules.provenCommittedHeight(state.lastCommitted, state)).toBe(2);
});

test('[A1] a replica that has stopped signing joins no timeout, and enters no view by them', () => {
  const bench = stoppedBench();
  const { view } = bench.state;
  for (const by of [0, 1, 3]) bench.state.timeouts.set(r(by), timeout(by, view));
  const effects = bench.receive(timeoutMessage(0, view), r(0));
  expect([sentOfType(effects, 'TIMEOUT'), noteEffectsOf(effects), bench.state.view]).toEqual([
    [],
    [],
    view,
  ]);
});

test('[K11] a replica reports only its newest 1,024 executed blocks', () => {
  const bench = new HotStuffTestBench({ options: { checkpointEvery: 2_000 } });
  growChain(bench, 1_030);
  const told = executedAbove(bench.state, 0);
  expect([told.length, told.at(-1)?.n]).toEqual([1_024, 1_027]);
});

test('[HI4] only a prepare certificate becomes the highest one', () => {
  const bench = basicBench();
  bench.receive(syncMessage({ decided: phaseCertificate('commit', block1) }));
  expect([bench.state.decided?.view, bench.state.highQC.view]).toEqual([1, 0]);
});

test('[K11] with phases, a vote of a view that is over is not verified', () => {
  const bench = basicBench({ self: r(1) });
  const message = { type: 'VOTE', statement: vote(0, block1, { phase: 'prepare' }) } as const;
  expect(present(basicHotStuff.relevanceOf)(bench.state, message)).not.toBe('settled');
  Object.assign(bench.state, { view: 2 });
  expect(basicHotStuff.relevanceOf?.(bench.state, message)).toBe('settled');
});

test('[K11] a replica shows the proposal that it heard once, however many rival certificates come', () => {
  const bench = benchWithBlocks(block1);
  const rival = syncMessage({ highQC: certificate(blockOf(1, null, { batch: batch(1) })) });
  const told = [1, 2, 3].map(() => sentOfType(bench.receive(rival), 'HEARD').length);
  expect(told).toEqual([1, 0, 0]);
});

test.each([
  ['repeats its vote of the view before', 2, [1]],
  ['does not repeat an older vote', 4, []],
])('[CS19] after a restart, a replica %s', (_what, view, repeated) => {
  const before = benchWithBlocks(block1);
  before.receive(syncMessage({ highTC: timeouts(view - 1) }));
  before.request(1);
  before.timeout('view');
  const again = new HotStuffTestBench({ disk: before.disk });
  expect(again.state.view).toBe(view);
  expect(sentVotesOf(again.startEffects).map(([voted]) => voted)).toEqual(repeated);
});

test.each([
  ['a quorum', [0, 1, 2], []],
  ['one replica', [0], ['no-certificate']],
])(
  '[C8] with phases, a proposal shows a decision of the view before by %s',
  (_who, by, reasons) => {
    const bench = basicBench();
    const block = blockOf(2, block1, { justify: phaseCertificate('prepare', block1) });
    const proposal = { ...proposalOf(block), decided: phaseCertificate('commit', block1, by) };
    expect(noteReasonsOf(bench.receive(proposal, block.proposer))).toEqual(reasons);
  },
);
