/** Blocks, certificates and statements that differ in one field are not taken for each other. */
import { expect, test } from 'vitest';
import { threeChainRule } from '#protocols/hotstuff/certificates.ts';
import { accountabilityOf } from '#protocols/hotstuff/evidence.ts';
import type { Block, HotStuffStatement } from '#protocols/hotstuff/messages.ts';
import { hotStuff } from '#protocols/hotstuff/protocol.ts';
import { r } from '../fixtures/ids.ts';
import { batch } from '../pbft/statements.ts';
import { signedBy, verificationContextOf } from '../pbft/forensic-statements.ts';
import { HotStuffTestBench, sentVotesOf } from './test-bench.ts';
import { basicBench, phaseCertificate, block1 } from './fixtures.ts';
import { blockOf, certificate, digestOf, vote } from './statements.ts';
import * as said from './forensic-statements.ts';
import { present } from '../../setup/present.ts';

test('[C15] the digest of a block covers the height and the digest of its checkpoint', () => {
  const a = 'a'.repeat(64);
  const b = 'b'.repeat(64);
  const checkpoints: Block['checkpoint'][] = [
    { height: 4, digest: a },
    { height: 8, digest: a },
    { height: 8, digest: b },
    null,
  ];
  const digests = () =>
    checkpoints.map((checkpoint) => digestOf(blockOf(9, block1, { checkpoint })));
  expect(new Set(digests()).size).toBe(checkpoints.length);
  expect(digests()).toEqual(digests());
});

test('[C1] the digest of a block covers each of its fields', () => {
  const block = blockOf(2, block1);
  const changes: Partial<Block>[] = [
    {},
    { view: 3 },
    { height: 3 },
    ...[0, 1, 3, 99].map((place) => ({ proposer: r(place) })),
    { justify: { ...block.justify, view: 0 } },
    { justify: { ...block.justify, block: 'e'.repeat(64) } },
    { justify: certificate(block1, [1, 2, 3]) },
    { batch: batch(1) },
  ];
  const digests = changes.map((change) => digestOf({ ...block, ...change }));
  expect(new Set(digests).size).toBe(changes.length);
});

test.each<[string, HotStuffStatement, HotStuffStatement, HotStuffStatement]>([
  ['a vote of another view', said.vote(4, 'c'), said.vote(5, 'a'), said.vote(5, 'b')],
  ['a proposal of that view', said.proposal(5, 'a'), said.vote(5, 'a'), said.vote(5, 'b')],
  [
    'a vote of another phase',
    said.phaseVote('prepare', 5, 'a'),
    said.phaseVote('pre-commit', 5, 'a'),
    said.phaseVote('pre-commit', 5, 'b'),
  ],
])('[E2] %s does not hide two votes that come after it', (_what, ...bodies) => {
  const watch = accountabilityOf(threeChainRule).createWatch(verificationContextOf(4));
  const found = bodies.flatMap((body) => watch.addVerified(signedBy(1, body)));
  expect(found.map(({ kind }) => kind)).toContain('E2');
});

test('[HI4] the prepare certificate of an earlier view does not let a replica lock on the same block', () => {
  const commitsAfter = (preparedIn: number) => {
    const bench = basicBench();
    bench.propose(block1);
    const highQC = { ...phaseCertificate('prepare', block1), view: preparedIn };
    Object.assign(bench.state, { view: 2, highQC });
    const votes = [0, 1, 2].map((i) => vote(i, block1, { phase: 'pre-commit', view: 2 }));
    const shown = { ...phaseCertificate('pre-commit', block1), view: 2, votes };
    return sentVotesOf(bench.receive({ type: 'COMMIT', certificate: shown }, r(2))).length;
  };
  expect([commitsAfter(2), commitsAfter(1)]).toEqual([1, 0]);
});

test('[K11] the votes of a replica that gave a false share are not verified any more', () => {
  const bench = new HotStuffTestBench({ self: r(2), options: { certificates: 'aggregate' } });
  const message = {
    type: 'VOTE',
    statement: { ...vote(1, block1), share: 'a'.repeat(96) },
  } as const;
  expect(present(hotStuff.relevanceOf)(bench.state, message)).not.toBe('settled');
  bench.state.badShareSigners.add(r(1));
  expect(hotStuff.relevanceOf?.(bench.state, message)).toBe('settled');
});

test('[V1] votes of one view in two phases convict nobody, also for two blocks', () => {
  const doubleVote = accountabilityOf(threeChainRule).kinds.find(({ id }) => id === 'E2');
  const parts = [
    signedBy(1, said.phaseVote('prepare', 5, 'a')),
    signedBy(1, said.phaseVote('pre-commit', 5, 'b')),
  ];
  expect(doubleVote?.provenClaim(parts, verificationContextOf(4))).toBeNull();
});
