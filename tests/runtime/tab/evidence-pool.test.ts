/** A pool uses signed statements against others, never against its own replica, and shows them on request. */
import { expect, test } from 'vitest';
import type { Evidence } from '#protocols/shared/kit/evidence/evidence.ts';
import type { Signed, SignatureStatus } from '#protocols/shared/kit/signatures/signed.ts';
import { pbftAccountability } from '#protocols/pbft/evidence.ts';
import type { Commit } from '#protocols/pbft/messages.ts';
import { EvidencePool } from '#runtime/tab/replica/evidence-pool.ts';
import { epochSettingOf } from '#runtime/membership/genesis.ts';
import { commit, viewChange } from '../../protocols/pbft/forensic-statements.ts';
import { signedBySeat, pbftGenesis, memberIdOfSeat } from '../replay/verify/transcript-fixtures.ts';

class PoolFixture {
  readonly found: Evidence[] = [];
  /** Statements whose signatures were verified. */
  readonly looked: Signed[] = [];
  readonly self: EvidencePool;

  constructor() {
    this.self = new EvidencePool(pbftAccountability, {
      self: memberIdOfSeat(0),
      epoch: epochSettingOf(pbftGenesis),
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

  async hear(status: SignatureStatus, ...statements: Signed[]): Promise<void> {
    for (const statement of statements) this.self.accepted(statement, status);
    await new Promise((resolve) => setTimeout(resolve));
  }
}

const forged = 'f'.repeat(128);
const slot = (n: number) => ({ n, digest: null });
const vote = (i: number, name: string): Signed<Commit> => signedBySeat(i, commit(0, 1, name));

test('[E2] two conflicting votes convict another replica, once; its own do not', async () => {
  const { self, found } = new PoolFixture();
  for (const name of ['a', 'b']) self.accepted(vote(3, name), 'verified');
  self.accepted(vote(3, 'c'), 'verified');
  self.signed(vote(0, 'a'));
  for (const name of ['a', 'b']) self.accepted(vote(0, name), 'verified');
  expect(found).toMatchObject([{ kind: 'E2', accused: memberIdOfSeat(3) }]);
});

test('[P9] it shows the certificates of decisions, including its own vote', async () => {
  const { self } = new PoolFixture();
  self.signed(vote(0, 'a'));
  for (const i of [1, 2]) self.accepted(vote(i, 'a'), 'verified');
  for (const i of [1, 2]) self.accepted(signedBySeat(i, commit(0, 2, 'b')), 'verified');
  // Requested at the same time, answered in order.
  const [first, second, all] = await Promise.all(
    [slot(1), slot(2), null].map((asked) => self.testify(asked)),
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
    const fixture = new PoolFixture();
    await fixture.hear(first, vote(3, 'a'));
    await fixture.hear('unverified', vote(2, 'a'), vote(1, 'a'));
    expect(fixture.looked).toEqual([]);
    await fixture.hear(second, vote(3, 'b'));
    expect(fixture.found).toMatchObject([{ kind: 'E2', accused: memberIdOfSeat(3) }]);
    expect(new Set(fixture.looked.map(({ signer }) => signer))).toEqual(
      new Set([memberIdOfSeat(3)]),
    );
  },
);

test('[E7] an unverified commit, and the view change that hides it', async () => {
  for (const order of ['commit first', 'view change first']) {
    const fixture = new PoolFixture();
    const say = [
      () => fixture.hear('unverified', vote(3, 'a')),
      () => fixture.hear('verified', signedBySeat(3, viewChange(1))),
    ];
    for (const one of order === 'commit first' ? say : say.reverse()) await one();
    expect(fixture.found).toMatchObject([{ kind: 'E7', accused: memberIdOfSeat(3) }]);
  }
});

test('[V1] a false signature convicts nobody, hides no later statement, and is not shown', async () => {
  const fixture = new PoolFixture();
  await fixture.hear('unverified', { ...vote(3, 'a'), signature: forged });
  await fixture.hear('verified', vote(3, 'b'));
  expect(fixture.looked).toHaveLength(1);
  expect(fixture.found).toEqual([]);
  await fixture.hear('unverified', vote(3, 'c'));
  expect(fixture.found).toMatchObject([{ kind: 'E2', accused: memberIdOfSeat(3) }]);

  await fixture.hear('unverified', { ...vote(2, 'a'), signature: forged }, vote(1, 'a'));
  const shown = (await fixture.self.testify(null)).statements.map(({ signer }) => signer);
  expect(shown).toEqual([memberIdOfSeat(3), memberIdOfSeat(3), memberIdOfSeat(1)]);
});

test('[V1] a vote with a copied signature does not block the true one', async () => {
  const fixture = new PoolFixture();
  const { signature } = vote(3, 'a');
  await fixture.hear('unverified', { ...vote(3, 'b'), signature });
  await fixture.hear('verified', vote(3, 'a'));
  const shown = (await fixture.self.testify(null)).statements as Signed<Commit>[];
  expect(shown.map(({ body }) => body)).toEqual([commit(0, 1, 'a')]);
});
