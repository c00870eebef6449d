/** The proofs of a saved run stay checkable when the core of their protocol changes. */
import { expect, test } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import type { ClaimedEvidence } from '#runtime/chronicle/chronicle-format.ts';
import type { Genesis } from '#runtime/membership/genesis.ts';
import { PlaybackEvidence } from '#ui/screens/saved-run/playback-evidence.ts';
import { readFixture, shiftProtocolVersion } from '../../../formats/releases.ts';
import { commit } from '../../../protocols/pbft/forensic-statements.ts';
import {
  memberIdOfSeat,
  pbftGenesis,
  pbftVerificationContext,
  signedBySeat,
} from '../../../runtime/replay/verify/transcript-fixtures.ts';
import { present } from '../../../setup/present.ts';

/** Dan has signed a COMMIT for each of `digests`. `change` gives them the form of another release. */
function doubleVote(
  change: (body: ReturnType<typeof commit>) => object = (body) => body,
  digests = ['a', 'b'],
) {
  const parts = digests.map((one) =>
    signedBySeat(3, { kind: 'COMMIT', ...change(commit(0, 1, one)) }),
  );
  const { cluster, epoch } = pbftVerificationContext.domain;
  const accused = memberIdOfSeat(3);
  const evidence = { kind: 'E2', cluster, epoch, accused, parts, claim: 'other words' };
  return { type: 'convicted', evidence, holders: [] } as const;
}

function verify(claims: readonly ClaimedEvidence[], genesis = pbftGenesis) {
  const playback = new PlaybackEvidence(genesis, () => 'Dan');
  return claims.flatMap((claim) => playback.verify(claim));
}

const unjudged = [{ type: 'notice', text: expect.stringMatching(/against Dan .* cannot judge/) }];

test('a proof with an unknown field convicts in today’s words', () => {
  expect(verify([doubleVote((body) => ({ ...body, dropped: 1 }))])).toMatchObject([
    { type: 'convicted', evidence: { claim: expect.stringContaining('slot 1') } },
  ]);
});

test('a proof that lacks a field of today’s rules convicts nobody, and one notice says so', () => {
  const claim = doubleVote(({ view, digest }) => ({ view, digest }));
  expect(verify([claim, claim])).toMatchObject(unjudged);
});

test('a proof of a newer version of the protocol is not judged', async () => {
  await shiftProtocolVersion('pbft', -1);
  expect(verify([doubleVote()])).toMatchObject(unjudged);
});

test('[T4] false proofs count only against the recording that has them', () => {
  const flood = Array<ClaimedEvidence>(20).fill(doubleVote(undefined, ['a', 'a']));
  const of = (seat: number) => (claim: ClaimedEvidence) => ({
    ...claim,
    from: memberIdOfSeat(seat),
  });
  expect(verify([...flood, doubleVote()].map(of(1)))).toEqual([]);
  expect(verify([...flood.map(of(1)), of(2)(doubleVote())])).toMatchObject([{ type: 'convicted' }]);
  expect(verify([...flood, doubleVote()])).toMatchObject([{ type: 'convicted' }]);
});

test('a fork of 0.6.0 names its liars under a later version, and a forged one proves nothing', async () => {
  type Line = { genesis?: Genesis; replica: MemberId; votes?: Signed[]; statement?: Signed };
  const texts = readFixture('0.6.0/pbft-fork.ndjson').toString().trimEnd().split('\n');
  const lines = texts.map((text) => JSON.parse(text) as Line);
  const genesis = present(lines[0]?.genesis);
  const certificates = lines.flatMap(({ replica, votes }) => (votes ? { replica, votes } : []));
  const forksWith = (change: (votes: Signed[]) => Signed[]) =>
    certificates.flatMap((one) =>
      certificates.map(({ replica, votes }): ClaimedEvidence => {
        const fork = { verdict: { grounds: lines.flatMap(({ statement }) => statement ?? []) } };
        return {
          type: 'forked',
          fork: { ...fork, sides: [one, { replica, votes: change(votes) }] },
        };
      }),
    );
  const forge = (vote: Signed): Signed => ({ ...vote, signature: '0'.repeat(128) });
  await shiftProtocolVersion('pbft', 1);
  expect(
    verify(
      forksWith((votes) => votes.map(forge)),
      genesis,
    ),
  ).toEqual([]);
  const events = verify(
    forksWith((votes) => votes),
    genesis,
  );
  expect(events.findLast(({ type }) => type === 'forked')).toMatchObject({
    fork: { verdict: { verdict: 'liars' } },
  });
});
