/** What convicts a replica of Tendermint, what never does, and who is named after a fork. */
import { describe, expect, test } from 'vitest';
import { shortDigest } from '#protocols/shared/kit/encoding/digest.ts';
import { evidenceProblem } from '#protocols/shared/kit/evidence/evidence.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import { digestOf } from '#protocols/shared/slots/messages.ts';
import { tendermintAccountability as rules } from '#protocols/tendermint/evidence.ts';
import type { Prevote, TendermintStatement } from '#protocols/tendermint/messages.ts';
import { r } from '../fixtures/ids.ts';
import { signedBy, checkpoint, verificationContextOf } from '../pbft/forensic-statements.ts';
import { A, B, precommit, prevote, proofOf, proposal } from './test-bench.ts';

type Parts = readonly Signed<TendermintStatement>[];
const verification = verificationContextOf(4);

function kindsFound(parts: Parts): string[] {
  const watch = rules.createWatch(verification);
  const found = parts.flatMap((part) => watch.addVerified(part));
  for (const evidence of found) expect(evidenceProblem(rules, evidence, verification)).toBeNull();
  return found.map(({ kind }) => kind);
}

test('a vote for nothing has words for the screen, and a vote for a value has its subject', () => {
  expect(rules.describeBody?.(prevote(1, 2, null).body)).toBe(
    'for nothing (nil) in height 1, round 2',
  );
  expect(rules.describeBody?.(prevote(1, 2, A).body)).toBeNull();
});

const forged = proofOf(0, A).map((vote) => ({ ...vote, signature: 'f'.repeat(128) }));

test.each<[string, string, Parts]>([
  ['E1', '[TMS11] two proposals', [proposal(0, A), proposal(0, B)]],
  ['E1', 'two proposals that differ only in vr', [proposal(1, A), proposal(1, A, proofOf(0, A))]],
  ['E2', '[TMS12] two prevotes', [prevote(1, 0, A), prevote(1, 0, B)]],
  ['E2', 'two prevotes that differ only in vr', [prevote(1, 2, A), prevote(1, 2, A, 1)]],
  ['E2', 'a prevote and nil', [prevote(1, 1, A), prevote(1, 1, null)]],
  ['E2', 'a precommit and nil', [precommit(1, 0, null), precommit(1, 0, A)]],
  ['E13', 'a proposal out of turn', [proposal(0, A, [], { by: 2 })]],
  ['E14', 'a new value after a lock', [precommit(1, 0, A), prevote(1, 1, B)]],
  ['E14', 'a proof that is older than the lock', [precommit(1, 1, A), prevote(1, 2, B, 0)]],
  ['E15', 'a proof of 2f prevotes', [proposal(1, A, proofOf(0, A, [0, 1]))]],
  ['E15', 'a proof with false signatures', [proposal(1, A, forged)]],
])('[%s] %s, in any order', (kind, _what, parts) => {
  expect([kindsFound(parts), kindsFound(parts.toReversed())]).toEqual([[kind], [kind]]);
});

test.each<[string, Parts]>([
  ['a prevote for one value and a precommit for another', [prevote(1, 1, B), precommit(1, 1, A)]],
  ['a prevote before the lock', [prevote(1, 1, B), precommit(1, 2, A)]],
  ['a newer proof', [precommit(1, 0, A), prevote(1, 2, B, 1)]],
  ['a proof as new as the lock', [precommit(1, 1, A), prevote(1, 2, B, 1)]],
  ['nil after a lock', [precommit(1, 0, A), prevote(1, 1, null)]],
  ['a value after nil', [precommit(1, 0, null), prevote(1, 1, B)]],
  ['a lock of another height', [precommit(1, 0, A, 2), prevote(1, 1, B)]],
  ['a new value from a proposer that is locked', [precommit(1, 0, A), proposal(1, B)]],
  ['two signers', [precommit(1, 0, A), prevote(2, 1, B), prevote(1, 0, A), prevote(2, 0, B)]],
])('[TMI9] %s convicts nobody', (_what, parts) => {
  expect([...kindsFound(parts), ...kindsFound(parts.toReversed())]).toEqual([]);
});

test('vr is part of the signed bytes', () => {
  const vote = prevote(1, 2, B, 1);
  expect(
    verification.hasValidSignature({
      ...vote,
      body: { ...vote.body, validRound: null } as typeof vote.body,
    }),
  ).toBe(false);
});

describe('after a fork: replica 0 has decided A in round 0, and replica 1 has decided B', () => {
  const first = [0, 2, 3].map((i) => precommit(i, 0, A));
  function named(round: number, atHand: Parts) {
    const verdict = rules.findCulprits(
      [[1, 2, 3].map((i) => precommit(i, round, B)), first],
      atHand,
      verification,
    );
    for (const evidence of verdict.evidence)
      expect(evidenceProblem(rules, evidence, verification)).toBeNull();
    return { ...verdict, names: verdict.evidence.map(({ accused, kind }) => [accused, kind]) };
  }
  const both = (kind: string) => ({
    verdict: 'liars',
    names: [
      [r(2), kind],
      [r(3), kind],
    ],
  });
  const forB = (round: number, validRound: number | null = null) =>
    proofOf(round, B, [1, 2, 3], validRound);

  test('[TMS14] in one round, the certificates are enough', () => {
    expect(named(0, [])).toMatchObject(both('E2'));
  });

  test('[TMS15] amnesia: the prevotes of the later round name both, and the grounds do so for anybody', () => {
    const verdict = named(1, forB(1));
    expect(verdict).toMatchObject(both('E14'));
    expect(named(1, verdict.grounds ?? [])).toMatchObject(both('E14'));
  });

  test('if the later round has a proof, the round of that proof names them', () => {
    expect(named(2, [proposal(2, B, forB(1)), ...forB(2, 1)])).toMatchObject(both('E14'));
  });

  test('two proofs of the first round, at two replicas: neither can tell alone, and their grounds name both', () => {
    const verdicts = [proofOf(0, A, [0, 2, 3]), [proposal(1, B, forB(0)), ...forB(1, 0)]].map(
      (atHand) => named(1, atHand),
    );
    expect(verdicts).toMatchObject(Array(2).fill({ verdict: 'cannot tell', names: [] }));
    expect(
      named(
        1,
        verdicts.flatMap(({ grounds = [] }) => grounds),
      ),
    ).toMatchObject(both('E2'));
  });

  test('[TMS16] three liars can forge a certificate without any prevotes: it cannot tell', () => {
    expect(named(5, proofOf(0, A, [0, 2, 3]))).toMatchObject({ verdict: 'cannot tell', names: [] });
  });
});

describe('evidence that another replica shows', () => {
  const claim = (id: string, parts: Parts) =>
    rules.kinds.find((kind) => kind.id === id)?.provenClaim(parts, verification);
  const stable = signedBy(1, checkpoint(16, 'state'));

  test.each<[string, string, Parts]>([
    ['E1', 'one proposal', [proposal(0, A)]],
    ['E1', 'the same proposal twice', [proposal(0, A), proposal(0, A)]],
    ['E1', 'three proposals', [proposal(0, A), proposal(0, B), proposal(0, B)]],
    ['E1', 'proposals of two rounds', [proposal(0, A), proposal(4, B)]],
    ['E1', 'two votes', [prevote(1, 0, A), prevote(1, 0, B)]],
    ['E2', 'nothing', []],
    ['E2', 'two proposals', [proposal(0, A), proposal(0, B)]],
    ['E2', 'two signers', [prevote(1, 0, A), prevote(2, 0, B)]],
    ['E2', 'two kinds', [prevote(1, 0, A), precommit(1, 0, B)]],
    ['E2', 'two heights', [precommit(1, 0, A), precommit(1, 0, B, 2)]],
    ['E2', 'two checkpoints', [stable, signedBy(1, checkpoint(16, 'other'))]],
    ['E13', 'nothing', []],
    ['E13', 'a vote', [prevote(1, 0, A)]],
    ['E13', 'a second part', [proposal(0, A, [], { by: 2 }), stable]],
    ['E14', 'two signers', [precommit(1, 0, A), prevote(2, 1, B)]],
    ['E14', 'no prevote', [precommit(1, 0, A), precommit(1, 1, B)]],
    ['E14', 'no precommit', [prevote(1, 0, A), prevote(1, 1, B)]],
    ['E14', 'a third part', [precommit(1, 0, A), prevote(1, 1, B), stable]],
    ['E14', 'the locked value', [precommit(1, 0, A), prevote(1, 1, A)]],
    ['E15', 'nothing', []],
    ['E15', 'a valid proof', [proposal(1, A, proofOf(0, A))]],
    ['E15', 'a second part', [proposal(1, A, forged), stable]],
  ])('[TMI9] %s with %s proves nothing', (id, _, parts) => {
    expect(claim(id, parts)).toBeNull();
  });

  test('[E15] one false signature is enough', () => {
    expect(
      claim('E15', [proposal(1, A, [...proofOf(0, A, [0, 1]), ...forged.slice(2)])]),
    ).not.toBeNull();
  });

  test('a claim names the values, with nil and with the round of a proof', () => {
    const value = shortDigest(digestOf(A));
    expect(claim('E2', [prevote(1, 2, null), prevote(1, 2, A, 1)])).toBe(
      `signed PREVOTE for nil and ${value} (proof of round 1) in height 1, round 2`,
    );
    expect(claim('E2', [precommit(1, 2, A), precommit(1, 2, null)])).toContain(
      `for ${value} and nil`,
    );
    expect(claim('E2', [prevote(1, 2, A), prevote(1, 2, null)])).toContain(`for ${value} and nil`);
  });

  test('[E3] the watch compares checkpoints of one height', () => {
    const parts = [
      signedBy(1, checkpoint(32, 'later')),
      stable,
      signedBy(1, checkpoint(16, 'other')),
    ];
    expect(kindsFound(parts)).toEqual(['E3']);
  });

  test('[E2] the watch tells the votes of different heights and rounds apart', () => {
    const others = [precommit(1, 0, A), precommit(1, 1, A, 2), precommit(1, 1, A)];
    expect(kindsFound([...others, precommit(1, 1, B)])).toEqual(['E2']);
  });

  test('[E2] the watch keeps the votes of round 0 while many later ones come', () => {
    const heights = Array.from({ length: 20 }, (_, i) =>
      signedBy<Prevote>(1, { ...prevote(1, 0, A).body, height: i + 1 }),
    );
    expect(kindsFound([...heights, prevote(1, 0, B)])).toEqual(['E2']);
  });
});

describe('certificates', () => {
  const certificate = (value: typeof A, height = 1, round = 0) =>
    [0, 1, 2].map((i) => precommit(i, round, value, height));

  test('only a quorum of precommits is one', () => {
    const problems = [certificate(A), certificate(A).slice(1), proofOf(0, A), []].map((votes) =>
      rules.certificateProblem(votes, verification),
    );
    expect(problems.map((problem) => problem === null)).toEqual([true, false, false, false]);
  });

  test('two conflict if they decide different values in one height', () => {
    const others = [certificate(B, 1, 3), certificate(A, 1, 3), certificate(B, 2), proofOf(0, B)];
    expect(others.map((other) => rules.conflictingSlotOf(certificate(A), other))).toEqual([
      'height 1',
      null,
      null,
      null,
    ]);
    expect(rules.certificatesFor(others, { n: 2, digest: null })).toEqual([certificate(B, 2)]);
  });

  test('two that do not conflict name nobody', () => {
    const verdict = rules.findCulprits(
      [certificate(A), certificate(A, 1, 1)],
      [prevote(0, 1, B), prevote(1, 1, B)],
      verification,
    );
    expect(verdict).toMatchObject({ verdict: 'cannot tell', evidence: [] });
  });

  test('a verdict needs f + 1 liars, and says which rule they broke', () => {
    const judge = (round: number, atHand: Parts) =>
      rules.findCulprits([certificate(A), certificate(B, 1, round)], atHand, verification);
    const few = judge(1, [
      prevote(0, 1, B),
      prevote(3, 0, B),
      ...proofOf(0, A, [1, 1, 2, 0]),
      ...proofOf(1, A),
    ]);
    expect(few).toMatchObject({
      verdict: 'cannot tell',
      evidence: [{ accused: r(0) }],
      grounds: proofOf(0, A, [1, 2, 0]),
    });
    expect(judge(1, proofOf(0, A, [0, 1])).grounds).toEqual([]);
    expect(judge(0, []).explanation).toContain('both certificates');
    const mixed = judge(1, [
      prevote(0, 1, B),
      prevote(0, 0, A),
      prevote(0, 0, B),
      prevote(1, 0, A),
      prevote(1, 0, B),
    ]);
    expect(mixed).toMatchObject({
      evidence: [{ kind: 'E14' }, { kind: 'E2' }],
      explanation: expect.stringContaining('locked'),
    });
    expect(mixed.grounds?.map(({ body }) => body.kind)).toEqual(Array(3).fill('PREVOTE'));
    expect(judge(1, [...proofOf(0, A), ...proofOf(0, B)]).explanation).toContain('two values');
  });

  test('double prevotes of another height or round are not part of the fork', () => {
    const elsewhere = [A, B].flatMap((value) =>
      proofOf(0, value).map(({ body }, i) => signedBy<Prevote>(i, { ...body, height: 2 })),
    );
    const later = [0, 1].flatMap((i) => [prevote(i, 1, A), prevote(i, 1, null)]);
    expect(
      rules.findCulprits(
        [certificate(A), certificate(B, 1, 1)],
        [...elsewhere, ...later],
        verification,
      ).evidence,
    ).toEqual([]);
  });
});
