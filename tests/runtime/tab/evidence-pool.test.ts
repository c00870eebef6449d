/** A pool uses signed statements against others, never against its own replica, and shows them on request. */
import { expect, test } from 'vitest';
import type { Evidence } from '#protocols/shared/kit/evidence/evidence.ts';
import type { Signed, SignatureStatus } from '#protocols/shared/kit/signatures/signed.ts';
import type { Commit } from '#protocols/pbft/messages.ts';
import { EvidencePool } from '#runtime/tab/replica/evidence-pool.ts';
import { settingOf } from '#runtime/room/epoch/genesis.ts';
import { commit, viewChange } from '../../protocols/pbft/testimony.ts';
import { by, genesis, seatOf } from '../replay/verify/transcripts.ts';

class Hall {
  readonly found: Evidence[] = [];
  /** Statements whose signatures were verified. */
  readonly looked: Signed[] = [];
  readonly self: EvidencePool | null;

  constructor(protocol: 'pbft' | 'raft' = 'pbft') {
    this.self = EvidencePool.of({
      self: seatOf(0),
      epoch: settingOf({ ...genesis, protocol }),
      verifier: {
        verify: (statement) => {
          this.looked.push(statement);
          return Promise.resolve(statement.signature !== forged);
        },
        verifyRequest: () => false,
      },
      found: (evidence) => this.found.push(evidence),
    });
  }

  async hear(standing: SignatureStatus, ...statements: Signed[]): Promise<void> {
    for (const statement of statements) this.self?.letIn(statement, standing);
    await new Promise((resolve) => setTimeout(resolve));
  }
}

const forged = 'f'.repeat(128);
const slot = (n: number) => ({ n, digest: null });
const vote = (i: number, name: string): Signed<Commit> => by(i, commit(0, 1, name));

test('[E2] two conflicting votes convict another replica, once; its own do not', async () => {
  const { self, found } = new Hall();
  for (const name of ['a', 'b']) self?.letIn(vote(3, name), 'verified');
  self?.letIn(vote(3, 'c'), 'verified');
  self?.signed(vote(0, 'a'));
  for (const name of ['a', 'b']) self?.letIn(vote(0, name), 'verified');
  expect(found).toMatchObject([{ kind: 'E2', accused: seatOf(3) }]);
});

test('[P9] it shows the certificates of decisions, including its own vote', async () => {
  const { self } = new Hall();
  self?.signed(vote(0, 'a'));
  for (const i of [1, 2]) self?.letIn(vote(i, 'a'), 'verified');
  for (const i of [1, 2]) self?.letIn(by(i, commit(0, 2, 'b')), 'verified');
  // Requested at the same time, answered in order.
  const [first, second, all] = await Promise.all(
    [slot(1), slot(2), null].map((asked) => self?.testify(asked)),
  );
  expect(first?.certificates.map((votes) => votes.length)).toEqual([3]);
  expect(first?.statements).toEqual([]);
  expect(second?.certificates).toEqual([]);
  expect([all?.certificates.length, all?.statements.length]).toEqual([1, 5]);
});

test.each<[string, SignatureStatus, SignatureStatus]>([
  ['the first', 'unverified', 'verified'],
  ['the second', 'verified', 'unverified'],
  ['neither', 'unverified', 'unverified'],
])(
  '[E2] two votes of which %s was verified convict after their verification',
  async (_, first, second) => {
    const hall = new Hall();
    await hall.hear(first, vote(3, 'a'));
    await hall.hear('unverified', vote(2, 'a'), vote(1, 'a'));
    expect(hall.looked).toEqual([]);
    await hall.hear(second, vote(3, 'b'));
    expect(hall.found).toMatchObject([{ kind: 'E2', accused: seatOf(3) }]);
    expect(new Set(hall.looked.map(({ signer }) => signer))).toEqual(new Set([seatOf(3)]));
  },
);

test('[E7] an unverified commit, and the view change that hides it', async () => {
  for (const order of ['commit first', 'view change first']) {
    const hall = new Hall();
    const say = [
      () => hall.hear('unverified', vote(3, 'a')),
      () => hall.hear('verified', by(3, viewChange(1))),
    ];
    for (const one of order === 'commit first' ? say : say.reverse()) await one();
    expect(hall.found).toMatchObject([{ kind: 'E7', accused: seatOf(3) }]);
  }
});

test('[V1] a false signature convicts nobody, hides no later statement, and is not shown', async () => {
  const hall = new Hall();
  await hall.hear('unverified', { ...vote(3, 'a'), signature: forged });
  await hall.hear('verified', vote(3, 'b'));
  expect(hall.looked).toHaveLength(1);
  expect(hall.found).toEqual([]);
  await hall.hear('unverified', vote(3, 'c'));
  expect(hall.found).toMatchObject([{ kind: 'E2', accused: seatOf(3) }]);

  await hall.hear('unverified', { ...vote(2, 'a'), signature: forged }, vote(1, 'a'));
  const shown = (await hall.self?.testify(null))?.statements.map(({ signer }) => signer);
  expect(shown).toEqual([seatOf(3), seatOf(3), seatOf(1)]);
});

test('[V1] a vote with a copied signature does not block the true one', async () => {
  const hall = new Hall();
  const { signature } = vote(3, 'a');
  await hall.hear('unverified', { ...vote(3, 'b'), signature });
  await hall.hear('verified', vote(3, 'a'));
  const shown = (await hall.self?.testify(null))?.statements as Signed<Commit>[];
  expect(shown.map(({ body }) => body)).toEqual([commit(0, 1, 'a')]);
});

test('a protocol without signatures has no pool', () => {
  expect(new Hall('raft').self).toBeNull();
});
