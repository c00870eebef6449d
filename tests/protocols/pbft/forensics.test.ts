/** V2: finds the liars behind two contradicting commit certificates. */
import { describe, expect, test } from 'vitest';
import { evidenceProblem, type ForkVerdict } from '#protocols/shared/kit/evidence/evidence.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import { pbftAccountability as pbft } from '#protocols/pbft/evidence.ts';
import type { Commit, PbftStatement } from '#protocols/pbft/messages.ts';
import {
  signedBy,
  certificate,
  commit,
  verificationContextOf,
  newView,
  prepare,
  prePrepare,
  stableCheckpoints,
  viewChange,
} from './forensic-statements.ts';

type Statement = Signed<PbftStatement>;

const commits = (signers: readonly number[], body: Commit): Signed<Commit>[] =>
  signers.map((i) => signedBy(i, body));

function judge(
  [first, second]: readonly [Signed<Commit>[], Signed<Commit>[]],
  atHand: readonly Statement[],
  n = 4,
): ForkVerdict<PbftStatement> {
  const verification = verificationContextOf(n);
  for (const votes of [first, second]) {
    expect(pbft.certificateProblem(votes, verification)).toBeNull();
  }
  const verdict = pbft.findCulprits([first, second], atHand, verification);
  for (const evidence of verdict.evidence) {
    expect(evidenceProblem(pbft, evidence, verification)).toBeNull();
  }
  return verdict;
}

const named = ({ evidence }: ForkVerdict<PbftStatement>): string[] =>
  evidence.map(({ kind, accused }) => `${kind} ${Number(`0x${accused}`)}`).sort();

/** O of a new view that proposes `name` in slot 1. */
const O = (view: number, name: string) => [signedBy(view % 4, prePrepare(view, 1, name))];

describe('in one view', () => {
  test('[PS36, V2] two of four sign both certificates: both are named, honest replicas are not', () => {
    const verdict = judge(
      [commits([0, 2, 3], commit(0, 1, 'a')), commits([1, 2, 3], commit(0, 1, 'b'))],
      [],
    );
    expect(verdict.verdict).toBe('liars');
    expect(named(verdict)).toEqual(['E2 2', 'E2 3']);
  });

  test.each([
    [
      [0, 1, 4, 5, 6],
      [2, 3, 4, 5, 6],
      ['E2 4', 'E2 5', 'E2 6'],
    ],
    [
      [0, 3, 4, 5, 6],
      [1, 3, 4, 5, 6],
      ['E2 3', 'E2 4', 'E2 5', 'E2 6'],
    ],
  ])('[V2] of seven, three or four', (first, second, expected) => {
    const verdict = judge(
      [commits(first, commit(0, 1, 'a')), commits(second, commit(0, 1, 'b'))],
      [],
      7,
    );
    expect(verdict.verdict).toBe('liars');
    expect(named(verdict)).toEqual(expected);
  });
});

describe('in two views', () => {
  const before = commits([0, 2, 3], commit(0, 1, 'a'));
  const honest = signedBy(1, viewChange(1));
  const hiding = [signedBy(2, viewChange(1)), signedBy(3, viewChange(1))];
  const showing = viewChange(1, { prepared: [certificate(0, 1, 'a')] });
  const after = commits([1, 2, 3], commit(1, 1, 'b'));

  test('[E7, V2] replicas that hid the commit from the new primary are named', () => {
    const verdict = judge([before, after], [signedBy(1, newView(1, [honest, ...hiding]))]);
    expect(verdict.verdict).toBe('liars');
    expect(named(verdict)).toEqual(['E7 2', 'E7 3']);
    expect(named(judge([after, before], [signedBy(1, newView(1, [honest, ...hiding]))]))).toEqual([
      'E7 2',
      'E7 3',
    ]);
  });

  test('[E4, V2] a new primary that ignored its view changes is named', () => {
    const V = [honest, signedBy(2, showing), signedBy(3, viewChange(1))];
    const verdict = judge([before, after], [signedBy(1, newView(1, V))]);
    expect(named(verdict)).toEqual(['E4 1', 'E7 3']);
    expect(verdict.verdict).toBe('liars');
  });

  test('[V2] the first new view that gives the slot up counts', () => {
    const later = commits([0, 2, 3], commit(2, 1, 'b'));
    const shown = viewChange(2, { prepared: [certificate(1, 1, 'b')] });
    const second = signedBy(
      2,
      newView(
        2,
        [1, 2, 3].map((i) => signedBy(i, shown)),
        O(2, 'b'),
      ),
    );
    const first = signedBy(1, newView(1, [honest, ...hiding]));
    expect(named(judge([before, later], [second, first]))).toEqual(['E7 2', 'E7 3']);
  });

  test('[V2] a new view that keeps the slot accuses nobody', () => {
    const kept = signedBy(
      1,
      newView(1, [honest, signedBy(2, showing), signedBy(3, showing)], O(1, 'a')),
    );
    const given = signedBy(
      2,
      newView(
        2,
        [0, 2, 3].map((i) => signedBy(i, viewChange(2))),
      ),
    );
    const later = commits([1, 2, 3], commit(2, 1, 'b'));
    // Only 0, 2 and 3 signed the commit, and this view change makes 0 hide it.
    expect(named(judge([before, later], [kept, given]))).toEqual(['E7 0', 'E7 2', 'E7 3']);
  });

  test('[E4, V2] an invalid new view accuses its primary, and does not count as the one that gave the slot up', () => {
    const shows = [signedBy(0, showing), signedBy(2, showing), signedBy(3, showing)];
    const refused = signedBy(1, newView(1, shows));
    const V = [1, 2, 3].map((i) => signedBy(i, viewChange(2)));
    const given = signedBy(2, newView(2, V));
    const verdict = judge([before, commits([1, 2, 3], commit(2, 1, 'b'))], [refused, given]);
    expect(named(verdict)).toEqual(['E4 1', 'E7 2', 'E7 3']);
    expect(verdict.explanation).toContain('the NEW-VIEW of view 2 gives up slot 1');
  });

  test('[E2, V2] replicas that prepared the rival and signed the commit are named by the two certificates', () => {
    const rival = viewChange(1, { prepared: [certificate(0, 1, 'b')] });
    const V = [1, 2, 3].map((i) => signedBy(i, rival));
    const verdict = judge([before, after], [signedBy(1, newView(1, V, O(1, 'b')))]);
    expect(verdict.verdict).toBe('liars');
    expect(named(verdict)).toEqual(['E2 0', 'E2 2']);
  });

  test('[E2] a rival certificate of the same view convicts its signers', () => {
    const rival = viewChange(1, { prepared: [certificate(0, 1, 'b')] });
    const V = [signedBy(1, rival), signedBy(2, rival), signedBy(3, rival)];
    const votes: Statement[] = [1, 2, 3].map((i) => signedBy(i, prepare(0, 1, 'a')));
    const verdict = judge(
      [commits([0, 2, 3], commit(0, 1, 'a')), after],
      [signedBy(1, newView(1, V, O(1, 'b'))), signedBy(0, prePrepare(0, 1, 'a')), ...votes],
    );
    expect(named(verdict)).toEqual(['E2 0', 'E2 1', 'E2 2']);
  });
});

describe('cannot tell', () => {
  const before = commits([0, 2, 3], commit(0, 1, 'a'));

  test('[V2] without the new view', () => {
    const verdict = judge([before, commits([1, 2, 3], commit(1, 1, 'b'))], []);
    expect(verdict).toMatchObject({ verdict: 'cannot tell', evidence: [] });
    expect(verdict.explanation).toContain('no NEW-VIEW after view 0');
  });

  test('[V2] three of four lie: a quorum of liars can forge a certificate of a view that never existed', () => {
    const shown = viewChange(2, { prepared: [certificate(1, 1, 'b')] });
    const V = [1, 2, 3].map((i) => signedBy(i, shown));
    const verdict = judge(
      [before, commits([1, 2, 3], commit(2, 1, 'b'))],
      [signedBy(2, newView(2, V, O(2, 'b')))],
    );
    expect(verdict).toMatchObject({ verdict: 'cannot tell', evidence: [] });
  });

  test('certificates that agree', () => {
    const verdict = judge([before, commits([1, 2, 3], commit(1, 1, 'a'))], []);
    expect(verdict).toMatchObject({ verdict: 'cannot tell', evidence: [] });
    expect(verdict.explanation).toContain('do not contradict');
  });

  test('a new view whose checkpoint covers the slot accuses nobody', () => {
    const covered = viewChange(1, { stable: 8, checkpoints: stableCheckpoints(8) });
    const V = [1, 2, 3].map((i) => signedBy(i, covered));
    const verdict = judge(
      [before, commits([1, 2, 3], commit(1, 1, 'b'))],
      [signedBy(1, newView(1, V))],
    );
    expect(verdict).toMatchObject({ verdict: 'cannot tell', evidence: [] });
  });
});

test.each([
  ['too few', commits([0, 1], commit(0, 1, 'a')), '2 signers'],
  ['one twice', commits([0, 1, 1], commit(0, 1, 'a')), '2 signers'],
  ['a stranger', commits([0, 1, 7], commit(0, 1, 'a')), 'roster'],
  ['nothing', [], 'no COMMIT'],
  [
    'two digests',
    [...commits([0, 1], commit(0, 1, 'a')), signedBy(2, commit(0, 1, 'b'))],
    'do not match',
  ],
])('[P9] no certificate: %s', (_what, votes, reason) => {
  expect(pbft.certificateProblem(votes, verificationContextOf(4))).toContain(reason);
});
