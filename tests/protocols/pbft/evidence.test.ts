/** The catalogue of evidence (V1): statements that convict, and similar ones that do not. */
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import {
  evidenceProblem,
  evidenceSchema,
  buildEvidence,
  type Evidence,
} from '#protocols/shared/kit/evidence/evidence.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import { doubleVote, pbftAccountability as pbft } from '#protocols/pbft/evidence.ts';
import { nullDigest, type PbftStatement } from '#protocols/pbft/messages.ts';
import { r } from '../fixtures/ids.ts';
import {
  signedBy,
  certificate,
  checkpoint,
  commit,
  verificationContextOf,
  newView,
  prepare,
  prePrepare,
  stableCheckpoints,
  viewChange,
} from './forensic-statements.ts';

type Part = Signed<PbftStatement>;
const verification = verificationContextOf(4);

/** The evidence that a watch finds when it sees `parts` in this order. */
function watched(...parts: Part[]): Evidence<PbftStatement>[] {
  const watch = pbft.createWatch(verification);
  return parts.flatMap((part) => watch.addVerified(part));
}

/** Kinds and accused, as `E2 1`. */
function reported(...parts: Part[]): string[] {
  const found = watched(...parts);
  for (const evidence of found) {
    expect(evidenceProblem(pbft, evidence, verification)).toBeNull();
    const crossed = JSON.parse(JSON.stringify(evidence)) as unknown;
    expect(v.parse(evidenceSchema(pbft.statement), crossed)).toEqual(evidence);
  }
  return found.map(({ kind, accused }) => `${kind} ${Number(`0x${accused}`)}`);
}

const seen = certificate(0, 5, 'a');
const V = [0, 1, 2].map((i) => signedBy(i, viewChange(1, { prepared: [seen] })));
const nulls = [1, 2, 3, 4].map((n) => signedBy(1, { ...prePrepare(1, n, ''), digest: nullDigest }));
const O = [...nulls, signedBy(1, prePrepare(1, 5, 'a'))];

describe('what convicts', () => {
  test.each<[string, string, Part[]]>([
    ['E1', 'E1 0', [signedBy(0, prePrepare(0, 1, 'a')), signedBy(0, prePrepare(0, 1, 'b'))]],
    ['E2 of PREPAREs', 'E2 1', [signedBy(1, prepare(0, 1, 'a')), signedBy(1, prepare(0, 1, 'b'))]],
    ['E2 of COMMITs', 'E2 2', [signedBy(2, commit(3, 1, 'a')), signedBy(2, commit(3, 1, 'b'))]],
    ['E3', 'E3 3', [signedBy(3, checkpoint(8, 'a')), signedBy(3, checkpoint(8, 'b'))]],
    ['E6', 'E6 1', [signedBy(1, newView(1, V, O)), signedBy(1, newView(1, [...V].reverse(), O))]],
    ['E7', 'E7 2', [signedBy(2, commit(0, 5, 'a')), signedBy(2, viewChange(1))]],
    [
      'E7 the other way round',
      'E7 2',
      [signedBy(2, viewChange(1)), signedBy(2, commit(0, 5, 'a'))],
    ],
    ['E8', 'E8 3', [signedBy(3, viewChange(1)), signedBy(3, viewChange(1, { prepared: [seen] }))]],
  ])('[%s]', (_kind, expected, parts) => {
    expect(reported(...parts)).toEqual([expected]);
  });

  test.each<[string, Part, Part, string | null]>([
    [
      'PREPARE and COMMIT',
      signedBy(1, prepare(0, 1, 'a')),
      signedBy(1, commit(0, 1, 'b')),
      'signed PREPARE',
    ],
    [
      'proposal and COMMIT',
      signedBy(0, prePrepare(0, 1, 'a')),
      signedBy(0, commit(0, 1, 'b')),
      'PRE-PREPARE',
    ],
    ['the same digest', signedBy(1, prepare(0, 1, 'a')), signedBy(1, commit(0, 1, 'a')), null],
    ['two views', signedBy(1, prepare(0, 1, 'a')), signedBy(1, commit(1, 1, 'b')), null],
    ['two signers', signedBy(1, prepare(0, 1, 'a')), signedBy(2, commit(0, 1, 'b')), null],
    ['no primary', signedBy(1, prePrepare(0, 1, 'a')), signedBy(1, commit(0, 1, 'b')), null],
    ['two proposals', signedBy(0, prePrepare(0, 1, 'a')), signedBy(0, prePrepare(0, 1, 'b')), null],
  ])('[E2] of two kinds: %s', (_what, first, second, claim) => {
    const evidence = buildEvidence(doubleVote, [first, second], verification);
    if (claim === null) return expect(evidence).toBeNull();
    expect(evidence?.claim).toContain(claim);
    expect(evidenceProblem(pbft, evidence as Evidence<PbftStatement>, verification)).toBeNull();
  });

  test('[E4] an O that is not f(V)', () => {
    expect(reported(signedBy(1, newView(1, V, O)))).toEqual([]);
    expect(reported(signedBy(1, newView(1, V, O.slice(0, 4))))).toEqual(['E4 1']);
    expect(
      reported(signedBy(1, newView(1, V, [...nulls, signedBy(1, prePrepare(1, 5, 'b'))]))),
    ).toEqual(['E4 1']);
    expect(reported(signedBy(1, newView(1, V, [])))).toEqual(['E4 1']);
  });

  test('[E4] too few view changes, one twice, one of another view', () => {
    const other = signedBy(2, viewChange(2, { prepared: [seen] }));
    for (const wrong of [V.slice(0, 2), [V[0], V[1], V[1]], [V[0], V[1], other]]) {
      expect(reported(signedBy(1, newView(1, wrong as typeof V, O)))).toEqual(['E4 1']);
    }
  });

  test('[E5] invalid certificates: too few, repeated, by the primary, of a later view, forged', () => {
    const { prePrepare: proposal, prepares } = certificate(0, 1, 'a');
    const [first] = prepares;
    if (!first) throw new Error('no prepare');
    const forged = { ...first, signature: 'f'.repeat(128) };
    const wrong = [
      { prePrepare: proposal, prepares: prepares.slice(0, 1) },
      { prePrepare: proposal, prepares: [first, first] },
      { prePrepare: proposal, prepares: [first, signedBy(0, prepare(0, 1, 'a'))] },
      { prePrepare: proposal, prepares: [first, signedBy(2, prepare(0, 1, 'b'))] },
      { prePrepare: signedBy(1, prePrepare(0, 1, 'a')), prepares },
      { prePrepare: proposal, prepares: [forged, ...prepares.slice(1)] },
      certificate(1, 1, 'a'),
      certificate(0, limits.slotsInWindowMax + 1, 'a'),
    ];
    for (const entry of wrong) {
      expect(reported(signedBy(3, viewChange(1, { prepared: [entry] })))).toContain('E5 3');
    }
  });

  test('[E5] a checkpoint without its proof', () => {
    const checkpoints = stableCheckpoints(8);
    expect(reported(signedBy(3, viewChange(1, { stable: 8, checkpoints })))).toEqual([]);
    expect(reported(signedBy(3, viewChange(1, { stable: 8 })))).toEqual(['E5 3']);
    expect(reported(signedBy(3, viewChange(1, { stable: 9, checkpoints })))).toEqual(['E5 3']);
    const two = checkpoints.slice(0, 2);
    expect(reported(signedBy(3, viewChange(1, { stable: 8, checkpoints: two })))).toEqual(['E5 3']);
  });

  test('nested statements convict as if they were sent alone', () => {
    const twice = signedBy(1, viewChange(1, { prepared: [certificate(0, 5, 'b')] }));
    const found = reported(...V.slice(0, 1), twice);
    expect(found).toContain('E1 0');
    expect(found).toContain('E2 1');
    expect(found).toContain('E2 2');
  });
});

describe('what does not', () => {
  test.each<[string, Part[]]>([
    [
      'two signatures of one body',
      [signedBy(2, commit(0, 1, 'a')), signedBy(2, commit(0, 1, 'a'), 'again')],
    ],
    [
      'PREPARE and COMMIT are two things',
      [signedBy(2, prepare(0, 1, 'a')), signedBy(2, commit(0, 1, 'b'))],
    ],
    ['two slots', [signedBy(2, commit(0, 1, 'a')), signedBy(2, commit(0, 2, 'b'))]],
    ['two views', [signedBy(2, commit(0, 1, 'a')), signedBy(2, commit(4, 1, 'b'))]],
    ['two signers', [signedBy(1, commit(0, 1, 'a')), signedBy(2, commit(0, 1, 'b'))]],
    [
      'E1: proposals by a replica that is not the primary',
      [signedBy(1, prePrepare(0, 1, 'a')), signedBy(1, prePrepare(0, 1, 'b'))],
    ],
    [
      'E7: the certificate is shown',
      [signedBy(2, commit(0, 5, 'a')), signedBy(2, viewChange(1, { prepared: [seen] }))],
    ],
    [
      'E7: a certificate of a higher view replaced it, with another digest',
      [
        signedBy(2, commit(0, 5, 'a')),
        signedBy(2, viewChange(2, { prepared: [certificate(1, 5, 'b')] })),
      ],
    ],
    [
      'E7: a checkpoint covers it',
      [
        signedBy(2, commit(0, 5, 'a')),
        signedBy(2, viewChange(1, { stable: 8, checkpoints: stableCheckpoints(8) })),
      ],
    ],
    [
      'E7: it was committed after that view change',
      [signedBy(2, viewChange(1)), signedBy(2, commit(1, 5, 'a'))],
    ],
    ['E4: V in another order gives the same O', [signedBy(1, newView(1, [...V].reverse(), O))]],
    [
      'E8: the same view change twice',
      [V[0] as Part, signedBy(0, viewChange(1, { prepared: [seen] }), 'again')],
    ],
  ])('%s', (_what, parts) => {
    expect(reported(...parts)).toEqual([]);
  });
});

describe('evidence from outside', () => {
  const [good] = watched(signedBy(2, commit(0, 1, 'a')), signedBy(2, commit(0, 1, 'b')));
  if (!good) throw new Error('no evidence');
  const [first, second] = good.parts as [Part, Part];
  const forged = { ...second, signature: 'f'.repeat(128) };

  test.each<[string, Evidence<PbftStatement>, string]>([
    ['another epoch', { ...good, epoch: 2 }, 'another epoch'],
    ['another room', { ...good, cluster: '0'.repeat(64) }, 'another epoch'],
    ['unknown kind', { ...good, kind: 'E99' }, 'no evidence of kind'],
    ['another accused', { ...good, accused: r(1) }, 'not signed by the accused'],
    ['a stranger', { ...good, accused: r(9) }, 'roster'],
    ['a false signature', { ...good, parts: [first, forged] }, 'false signature'],
    ['one part', { ...good, parts: [first] }, 'are not two votes'],
    ['the same part twice', { ...good, parts: [first, first] }, 'are not two votes'],
    ['a claim of its own', { ...good, claim: 'is a bad person' }, 'its claim'],
    ['another kind', { ...good, kind: 'E7' }, 'are not a view change'],
  ])('%s convicts nobody', (_what, evidence, reason) => {
    expect(evidenceProblem(pbft, evidence, verification)).toContain(reason);
  });
});

test('a watch is bounded, and a liar can displace only its own statements', () => {
  const watch = pbft.createWatch(verification);
  watch.addVerified(signedBy(1, commit(0, 1, 'a')));
  watch.addVerified(signedBy(2, commit(0, 1, 'a')));
  for (let n = 2; n < limits.statementsWatchedMax + 10; n++)
    watch.addVerified(signedBy(2, commit(0, n, 'a')));
  expect(watch.addVerified(signedBy(1, commit(0, 1, 'b')))).toHaveLength(1);
  expect(watch.addVerified(signedBy(2, commit(0, 1, 'b')))).toHaveLength(0);
  let reported = 0;
  for (let n = 1; n < 100; n++) {
    reported +=
      watch.addVerified(signedBy(3, commit(0, n, 'a'))).length +
      watch.addVerified(signedBy(3, commit(0, n, 'b'))).length;
  }
  expect(reported).toBe(limits.evidencePerMemberMax);
});
