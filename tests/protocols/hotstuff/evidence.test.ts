/** The catalogue for HotStuff (V1): what convicts, and what looks similar but does not. */
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import {
  evidenceProblem,
  evidenceSchema,
  type Accountability,
  type Evidence,
} from '#protocols/shared/kit/evidence/evidence.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import { accountabilityOf } from '#protocols/hotstuff/evidence.ts';
import { threePhaseRule, threeChainRule, twoChainRule } from '#protocols/hotstuff/certificates.ts';
import type { HotStuffStatement } from '#protocols/hotstuff/messages.ts';
import { r } from '../fixtures/ids.ts';
import { signedBy, verificationContextOf } from '../pbft/forensic-statements.ts';
import { phaseVote, proposal, timeout, vote } from './forensic-statements.ts';

type Part = Signed<HotStuffStatement>;
const verification = verificationContextOf(4);
const chained = accountabilityOf(threeChainRule);
const jolteon = accountabilityOf(twoChainRule);
const basic = accountabilityOf(threePhaseRule);

/** What a watch reports that saw `parts` in this order: kind and accused, as `E2 1`. */
function reported(
  rules: Accountability<HotStuffStatement>,
  parts: readonly Part[],
  epoch = verification,
): string[] {
  const watch = rules.createWatch(epoch);
  const found = parts.flatMap((part) => watch.addVerified(part));
  for (const evidence of found) {
    expect(evidenceProblem(rules, evidence, epoch)).toBeNull();
    const crossed = JSON.parse(JSON.stringify(evidence)) as unknown;
    expect(v.parse(evidenceSchema(rules.statement), crossed)).toEqual(evidence);
  }
  return found.map(({ kind, accused }) => `${kind} ${Number(`0x${accused}`)}`);
}

describe('what convicts, in any order', () => {
  test.each<[string, string, Part[]]>([
    [
      'E1: two blocks of one view',
      'E1 1',
      [signedBy(1, proposal(5, 'a')), signedBy(1, proposal(5, 'b'))],
    ],
    ['E2: votes for two blocks', 'E2 2', [signedBy(2, vote(5, 'a')), signedBy(2, vote(5, 'b'))]],
    [
      'E2: another justify view',
      'E2 2',
      [signedBy(2, vote(5, 'a', 4)), signedBy(2, vote(5, 'a', 3))],
    ],
    [
      'E2: another lock',
      'E2 2',
      [signedBy(2, vote(5, 'a', 4, 3)), signedBy(2, vote(5, 'a', 4, 2))],
    ],
    [
      'E11: it voted upon a certificate',
      'E11 3',
      [signedBy(3, vote(5, 'a', 4)), signedBy(3, timeout(5, 3))],
    ],
    ['E11: views later', 'E11 3', [signedBy(3, vote(5, 'a', 4)), signedBy(3, timeout(9, 3))]],
    [
      'E11: it named a higher one before',
      'E11 3',
      [signedBy(3, timeout(5, 4)), signedBy(3, timeout(6, 3))],
    ],
    [
      'E11: two accounts of one view',
      'E11 3',
      [signedBy(3, timeout(5, 4)), signedBy(3, timeout(5, 3))],
    ],
  ])('[%s]', (_what, expected, parts) => {
    for (const rules of [chained, jolteon]) {
      expect(reported(rules, parts)).toEqual([expected]);
      expect(reported(rules, [...parts].reverse())).toEqual([expected]);
    }
  });

  test('[E10] a vote for a block on a view below the lock; the two-chain rules allow it', () => {
    const parts = [signedBy(3, vote(6, 'a', 5, 4)), signedBy(3, vote(9, 'b', 3))];
    expect(reported(chained, parts)).toEqual(['E10 3']);
    expect(reported(chained, [...parts].reverse())).toEqual(['E10 3']);
    expect(reported(jolteon, parts)).toEqual([]);
  });

  test('[E11] a timeout for a view that its signer knows has ended is evidence by itself', () => {
    expect(reported(chained, [signedBy(3, timeout(5, 5))])).toEqual(['E11 3']);
    expect(reported(chained, [signedBy(3, timeout(5, 9))])).toEqual(['E11 3']);
    expect(reported(chained, [signedBy(3, timeout(5, 4))])).toEqual([]);
  });

  test('[E12] a proposal on a lower view than its own timeouts name is evidence by itself', () => {
    for (const rules of [chained, jolteon, basic]) {
      expect(reported(rules, [signedBy(1, proposal(9, 'a', 4, 5))])).toEqual(['E12 1']);
      expect(reported(rules, [signedBy(1, proposal(9, 'a', 5, 5))])).toEqual([]);
      expect(reported(rules, [signedBy(1, proposal(9, 'a', 5, 4))])).toEqual([]);
      expect(reported(rules, [signedBy(1, proposal(9, 'a', 5))])).toEqual([]);
    }
  });

  test('[E13] a proposal by a replica that does not lead the view, if the view alone decides who leads', () => {
    expect(reported(chained, [signedBy(2, proposal(5, 'a'))])).toEqual(['E13 2']);
    expect(reported(chained, [signedBy(1, proposal(5, 'a'))])).toEqual([]);
  });

  test('[E13] the switches of the epoch decide who leads; with reputation it convicts nobody', () => {
    const first = signedBy(1, proposal(5, 'a'));
    const second = signedBy(2, proposal(5, 'a'));
    const inTurn = { ...verification, switches: ['steady-leaders'] };
    expect(reported(chained, [signedBy(1, proposal(4, 'b')), first], inTurn)).toEqual([]);
    expect(reported(chained, [second], inTurn)).toEqual(['E13 2']);
    expect(reported(chained, [signedBy(0, proposal(4, 'b'))], inTurn)).toEqual(['E13 0']);
    const reputation = { ...verification, switches: ['reputation'] };
    expect(reported(chained, [first, second], reputation)).toEqual([]);
  });

  test('[E13] [C35] where failed leaders are skipped, only the next seat may say that it stands in', () => {
    const skipping = { ...verification, switches: ['skip-failed-leaders'] };
    const standIn = (by: number, leader: number) =>
      signedBy(by, { ...proposal(5, 'a'), standsInFor: r(leader) });
    expect(reported(chained, [standIn(2, 1)], skipping)).toEqual([]);
    expect(reported(chained, [standIn(2, 1)])).toEqual(['E13 2']);
    expect(reported(chained, [signedBy(2, proposal(5, 'a'))], skipping)).toEqual(['E13 2']);
    expect(reported(chained, [standIn(2, 0)], skipping)).toEqual(['E13 2']);
    expect(reported(chained, [standIn(3, 1)], skipping)).toEqual(['E13 3']);
  });
});

describe('what does not', () => {
  test.each<[string, Part[]]>([
    ['two signatures of one vote', [signedBy(2, vote(5, 'a')), signedBy(2, vote(5, 'a'), 'again')]],
    [
      'two signatures of one block',
      [signedBy(1, proposal(5, 'a')), signedBy(1, proposal(5, 'a'), 'again')],
    ],
    ['two views', [signedBy(2, vote(5, 'a')), signedBy(2, vote(6, 'b'))]],
    ['two signers', [signedBy(1, vote(5, 'a')), signedBy(2, vote(5, 'b'))]],
    ['a vote and a proposal', [signedBy(1, vote(5, 'a')), signedBy(1, proposal(5, 'b'))]],
    [
      'a vote and a timeout of one view',
      [signedBy(2, vote(5, 'a', 4)), signedBy(2, timeout(5, 4))],
    ],
    [
      'E10: upon the very view of the lock',
      [signedBy(3, vote(6, 'a', 5, 4)), signedBy(3, vote(9, 'b', 4))],
    ],
    [
      'E10: it was locked only afterwards',
      [signedBy(3, vote(6, 'a', 3)), signedBy(3, vote(9, 'b', 8, 7))],
    ],
    ['E11: it voted only afterwards', [signedBy(3, timeout(5, 3)), signedBy(3, vote(6, 'a', 4))]],
    ['E11: it learned more', [signedBy(3, timeout(5, 3)), signedBy(3, timeout(6, 4))]],
    ['E11: no vote names what it knew', [signedBy(3, vote(5, 'a', 3)), signedBy(3, timeout(6, 3))]],
  ])('%s', (_what, parts) => {
    for (const rules of [chained, jolteon]) {
      expect(reported(rules, parts)).toEqual([]);
      expect(reported(rules, [...parts].reverse())).toEqual([]);
    }
  });
});

describe('with phases', () => {
  test.each<[string, string[], Part[]]>([
    ['E1', ['E1 1'], [signedBy(1, proposal(5, 'a')), signedBy(1, proposal(5, 'b'))]],
    [
      'E2: two blocks in one phase',
      ['E2 2'],
      [signedBy(2, phaseVote('pre-commit', 5, 'a')), signedBy(2, phaseVote('pre-commit', 5, 'b'))],
    ],
    [
      'E9: a vote to prepare a block on a view below the lock',
      ['E9 3'],
      [signedBy(3, phaseVote('commit', 5, 'a')), signedBy(3, phaseVote('prepare', 7, 'b', 4))],
    ],
    [
      'E11: below the block it voted to prepare',
      ['E11 3'],
      [signedBy(3, phaseVote('prepare', 5, 'a', 4)), signedBy(3, timeout(5, 3))],
    ],
    [
      'E11: below the view whose certificate it voted on',
      ['E11 3'],
      [signedBy(3, phaseVote('pre-commit', 5, 'a')), signedBy(3, timeout(5, 4))],
    ],
    [
      'E11: the same, views later',
      ['E11 3'],
      [signedBy(3, phaseVote('commit', 5, 'a')), signedBy(3, timeout(8, 4))],
    ],
  ])('[%s] convicts, in whatever order it is seen', (_what, expected, parts) => {
    expect(reported(basic, parts)).toEqual(expected);
    expect(reported(basic, [...parts].reverse())).toEqual(expected);
  });

  test.each<[string, Part[]]>([
    [
      'one vote of each phase',
      (['prepare', 'pre-commit', 'commit'] as const).map((phase) =>
        signedBy(2, phaseVote(phase, 5, 'a')),
      ),
    ],
    [
      'E2: a different block was prepared than the one it voted for',
      [signedBy(2, phaseVote('prepare', 5, 'a')), signedBy(2, phaseVote('pre-commit', 5, 'b'))],
    ],
    [
      'E9: on the view of the lock itself',
      [signedBy(3, phaseVote('commit', 5, 'a')), signedBy(3, phaseVote('prepare', 7, 'b', 5))],
    ],
    [
      'E9: a quorum prepared against its lock',
      [signedBy(3, phaseVote('commit', 5, 'a')), signedBy(3, phaseVote('pre-commit', 7, 'b', 4))],
    ],
    [
      'E9: it locked only later',
      [signedBy(3, phaseVote('prepare', 5, 'b', 2)), signedBy(3, phaseVote('commit', 7, 'a'))],
    ],
    [
      'E9: a vote to pre-commit locks nothing',
      [signedBy(3, phaseVote('pre-commit', 5, 'a')), signedBy(3, phaseVote('prepare', 7, 'b', 4))],
    ],
    [
      'E11: the block of the view was prepared, but not committed',
      [signedBy(3, phaseVote('commit', 5, 'a')), signedBy(3, timeout(5, 5))],
    ],
  ])('%s convicts nobody', (_what, parts) => {
    expect(reported(basic, parts)).toEqual([]);
    expect(reported(basic, [...parts].reverse())).toEqual([]);
  });
});

describe('evidence from outside', () => {
  const parts = [signedBy(3, vote(6, 'a', 5, 4)), signedBy(3, vote(9, 'b', 3))] as const;
  const [good] = parts.flatMap(
    (
      (watch) => (part: Part) =>
        watch.addVerified(part)
    )(chained.createWatch(verification)),
  );
  if (!good) throw new Error('no evidence');
  const [first, second] = parts;

  test.each<[string, Evidence<HotStuffStatement>, string]>([
    ['of another accused', { ...good, accused: r(1) }, 'not signed by the accused'],
    [
      'of two signers',
      { ...good, parts: [first, signedBy(2, second.body)] },
      'not signed by the accused',
    ],
    ['of one vote', { ...good, parts: [first] }, 'are not a vote against'],
    ['of one vote twice', { ...good, parts: [first, first] }, 'are not a vote against'],
    ['of another kind', { ...good, kind: 'E2' }, 'are not two votes'],
    ['with a claim of its own', { ...good, claim: 'is a bad person' }, 'its claim'],
    [
      'with a false signature',
      { ...good, parts: [first, { ...second, signature: 'f'.repeat(128) }] },
      'false signature',
    ],
  ])('%s convicts nobody', (_what, evidence, reason) => {
    expect(evidenceProblem(chained, evidence, verification)).toContain(reason);
  });

  test('[E10] does not exist under the two-chain rules', () => {
    expect(evidenceProblem(jolteon, good, verification)).toContain('no evidence of kind');
  });
});

test('[K11] a watch is bounded, and a liar displaces only its own statements', () => {
  const watch = chained.createWatch(verification);
  watch.addVerified(signedBy(1, vote(1, 'a')));
  watch.addVerified(signedBy(2, vote(1, 'a')));
  for (let view = 2; view < limits.statementsWatchedMax + 10; view++) {
    watch.addVerified(signedBy(2, vote(view, 'a')));
  }
  expect(watch.addVerified(signedBy(1, vote(1, 'b')))).toHaveLength(1);
  expect(watch.addVerified(signedBy(2, vote(1, 'b')))).toHaveLength(0);
});
