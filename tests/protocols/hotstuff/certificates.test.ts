/** The limits of what a certificate proves, and what follows when one arrives out of order. Replica 3 of four. */
import { describe, expect, test } from 'vitest';
import { limits } from '#protocols/shared/contract/limits.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import { conflictOf, threePhaseRule } from '#protocols/hotstuff/certificates.ts';
import { currentLeader } from '#protocols/hotstuff/state.ts';
import type { Block, Phase } from '#protocols/hotstuff/messages.ts';
import { basicHotStuff, hotStuff, jolteon } from '#protocols/hotstuff/protocol.ts';
import * as rules from '#protocols/hotstuff/rules.ts';
import { settingOf } from '#protocols/hotstuff/setting.ts';
import { noteLines, timerLines } from '../fixtures/format-effects.ts';
import { r, roster } from '../fixtures/ids.ts';
import { batch } from '../pbft/statements.ts';
import { HotStuffTestBench, sentOfType, sentVotesOf } from './test-bench.ts';
import {
  basicBench,
  phaseCertificate,
  block5,
  block4,
  benchWithBlocks,
  benchMissingBlock,
  block1,
  syncMessage,
  block3,
  block2,
} from './fixtures.ts';
import { blockOf, certificate, chain, digestOf, proposalOf, timeouts, vote } from './statements.ts';
import { phaseVote, votes } from './forensic-statements.ts';
import { testService } from '../fixtures/service.ts';

const setting = settingOf(roster(4), {});

test.each([
  ['a quorum and one of them again', [0, 1, 2, 2]],
  ['a stranger for one of the quorum', [1, 2, 9]],
  ['nobody', []],
])('[H2] [C20] [K10] %s make no certificate and end no view', (_what, by) => {
  expect(rules.isCertificate(certificate(block1, by), setting)).toBe(false);
  expect(rules.viewEndedBy(timeouts(1, by), certificate(block1), setting)).toBeNull();
});

test.each([
  [limits.integerMax - 1, true],
  [limits.integerMax, false],
])('[BH15] [K7] view %i can end, since the next has a valid number: %s', (view, ends) => {
  expect(rules.isCertificate(certificate({ ...block1, view }), setting)).toBe(ends);
  expect(rules.viewEndedBy(timeouts(view), certificate(block1), setting)).toBe(ends ? view : null);
});

test.each<[number, Phase, boolean]>([
  [2, 'commit', true],
  [2, 'prepare', false],
  [1, 'commit', false],
])(
  '[K11] a vote of view %i to %s replaces one of view 2 to pre-commit: %s',
  (view, phase, replaces) => {
    const held = vote(0, block2, { phase: 'pre-commit' });
    expect(rules.replacesVote(vote(0, block2, { view, phase }), held, 2)).toBe(replaces);
  },
);

test('[C4] another certificate of the same view does not replace the highest', () => {
  const bench = benchMissingBlock(block1);
  expect(benchMissingBlock({ ...block1, batch: batch(1) }, bench).state.highQC.block).toBe(
    digestOf(block1),
  );
});

test('[C3] voting is open only in the current view', () => {
  const { state } = benchMissingBlock(block2);
  expect([2, 3, 4].map((view) => rules.isVotingOpen(view, state))).toEqual([false, true, false]);
});

test('[H3] [C1] a block stands only on the block of its certificate, of an earlier view', () => {
  const parent = benchWithBlocks(block1).state.nodes.get(digestOf(block1));
  const onRival = { ...block2, justify: certificate({ ...block1, batch: batch(1) }) };
  const stands = [block2, onRival, blockOf(1, block1)].map(
    (block) => parent && rules.mayExtend(parent, block, setting),
  );
  expect(stands).toEqual([true, false, false]);
});

test('[HI2] certificates of one view conflict only in one phase and for two blocks', () => {
  const first = votes([0, 1, 2], phaseVote('prepare', 1, 'a'));
  const others = [
    phaseVote('prepare', 1, 'b'),
    phaseVote('prepare', 1, 'a'),
    phaseVote('pre-commit', 1, 'b'),
  ];
  expect(others.map((body) => conflictOf(threePhaseRule, first, votes([1, 2, 3], body)))).toEqual([
    'view 1',
    null,
    null,
  ]);
});

test('[C6] fetched blocks commit by the certificates inside them, also below a gap', () => {
  const blocks = chain(1, 2, 3, 6);
  const bench = benchMissingBlock(blocks[3] as Block);
  bench.receive({ type: 'BLOCKS', blocks, lastQC: null });
  expect(bench.state.lastCommitted.view).toBe(1);
});

test('executed blocks are reported above a height, oldest first', () => {
  const { state } = benchWithBlocks(block1, block2, block3, block4, block5);
  const slots = [block1, block2].map((block) => ({
    n: block.height,
    digest: digestOf(block),
    history: digestOf(block),
  }));
  expect([0, 1, 2].map((n) => hotStuff.executedAbove?.(state, n))).toEqual([
    slots,
    slots.slice(1),
    [],
  ]);
});

test('[C19] the timer runs until the head proves that the last commands are committed, although no request waits', () => {
  const blocks = [{ ...block1, batch: batch(1) }];
  for (const view of [2, 3]) blocks.push(blockOf(view, blocks.at(-1) as Block));
  const bench = benchMissingBlock(blocks[2] as Block, benchWithBlocks(...blocks));
  expect([bench.state.requests.size, bench.state.viewTimerFor]).toEqual([0, null]);
  // A later certificate leaves out the block that committed them.
  const branch = blockOf(6, blocks[1] as Block);
  benchMissingBlock(branch, bench).propose(branch);
  expect([bench.state.requests.size, bench.state.viewTimerFor]).toEqual([0, 7]);
});

test('[C25] after 2f + 1 views without a commit, both ends of the timer double', () => {
  const bench = new HotStuffTestBench({ self: r(0) });
  bench.request(1);
  const lengths = [1, 2, 3].map((view) => {
    bench.timeout('view');
    return timerLines('view', bench.receive(syncMessage({ highTC: timeouts(view) })));
  });
  expect(lengths).toEqual([['300 to 600'], ['300 to 600'], ['600 to 1200']]);
});

test('[C28] by reputation, the leader after a certificate is one that signed and did not just lead', () => {
  const bench = new HotStuffTestBench({
    self: r(1),
    options: { rotation: { type: 'reputation' } },
  });
  bench.propose(block1, block2);
  // Replicas 0, 1 and 2 signed, and replica 2 proposed the last block. So replica 3 is skipped.
  expect(currentLeader(benchMissingBlock(block2, bench).state)).toBe(r(0));
  expect(sentVotesOf(bench.propose(block3))).toEqual([]);
  expect(sentVotesOf(bench.propose({ ...block3, proposer: r(0) }))).toHaveLength(1);
});

describe('with phases', () => {
  test('[C28] by reputation, a liar cannot take a view by extending an old block', () => {
    const bench = basicBench({ options: { rotation: { type: 'reputation' } } });
    bench.propose(block1);
    // On the first block, round robin would choose this proposer.
    const stale = blockOf(3, block1, { justify: phaseCertificate('prepare', block1) });
    const effects = bench.receive({
      ...proposalOf(stale, { tc: null }),
      decided: phaseCertificate('commit', block2),
    });
    expect(noteLines(effects).join()).toContain('unproven-view');
    expect(sentVotesOf(effects)).toEqual([]);
  });

  test('[H6] a prepare certificate of a view that has not begun is refused', () => {
    const effects = basicBench().receive(
      syncMessage({ highQC: phaseCertificate('prepare', block2) }),
    );
    expect(noteLines(effects)).toEqual(['certificateRefused from=2']);
  });

  test('[C15] the prepare certificate makes a checkpoint stable, and is its proof', () => {
    const bench = basicBench({ options: { checkpointEvery: 1 } });
    bench.propose(block1);
    bench.receive({ type: 'DECIDE', certificate: phaseCertificate('commit', block1) });
    const checkpoint = { height: 1, digest: bench.state.checkpointDigests.get(1) ?? '' };
    const naming = { ...block2, justify: phaseCertificate('prepare', block1), checkpoint };
    bench.receive({ ...proposalOf(naming), decided: phaseCertificate('commit', block1) });
    bench.receive({ type: 'PRE-COMMIT', certificate: phaseCertificate('prepare', naming) });
    expect(bench.state.stableCheckpoint?.certificate).toMatchObject({ phase: 'prepare', view: 2 });
  });
});

test('the host combines the shares of a later view, although it has not answered for an earlier one', () => {
  const bench = new HotStuffTestBench({ options: { certificates: 'aggregate' } });
  const asked = (block: Block, by: number[]) =>
    by
      .flatMap((i) =>
        bench.receive({ type: 'VOTE', statement: { ...vote(i, block), share: 'a'.repeat(96) } }),
      )
      .filter(({ type }) => type === 'ask').length;
  expect([asked(block1, [0, 1, 2]), asked(block2, [0, 1, 2])]).toEqual([1, 1]);
  bench.step({
    type: 'answer',
    answer: { type: 'falseShares', body: vote(0, block1).body, signers: [] },
  });
  expect(asked(block2, [3])).toBe(0);
});

test('[E1] a HEARD changes nothing', () => {
  const [statement] = sentOfType(new HotStuffTestBench({ self: r(1) }).request(1), 'PROPOSAL').map(
    (sent) => sent.statement,
  );
  expect(statement && new HotStuffTestBench().receive({ type: 'HEARD', statement })).toEqual([]);
});

test('[K8] each form has its own name, and its replicas follow the switches of the epoch', () => {
  const forms = [hotStuff, basicHotStuff, jolteon];
  expect(forms.map(({ name, variant }) => `${name} ${variant?.title}`)).toEqual([
    'hotstuff Chained',
    'basichotstuff Basic',
    'jolteon Jolteon',
  ]);
  const switches = ['reputation', 'aggregate-certificates'];
  const context = {
    self: r(0),
    voters: roster(4),
    timing: profiles.fast,
    service: testService(),
    switches,
  };
  expect(jolteon.create(context).state.setting).toMatchObject({
    rotation: { type: 'reputation' },
    certificates: 'aggregate',
  });
});
