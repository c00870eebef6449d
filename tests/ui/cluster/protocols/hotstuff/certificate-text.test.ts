/** What a screen says about the two forms of a certificate. */
import { ed25519 } from '@noble/curves/ed25519.js';
import { hexToBytes } from '@noble/hashes/utils.js';
import { expect, test } from 'vitest';
import { memberIdOf } from '#protocols/shared/contract/keys.ts';
import { byzantineQuorum } from '#protocols/shared/contract/quorum.ts';
import { shareText } from '#protocols/shared/kit/signatures/signed.ts';
import { aggregateShares } from '#runtime/host/crypto/aggregation.ts';
import { BlsScheme, createBlsShareSigner } from '#runtime/host/crypto/bls.ts';
import {
  certificatesTitle,
  certificateEvidenceTexts,
  certificateFormRows,
} from '#ui/cluster/protocols/hotstuff/certificate-text.ts';
import { isFullSize } from '../../../../setup/suite-size.ts';

test('both forms are shown, and the one in use is marked', () => {
  expect(certificateFormRows(4, 3, true)).toEqual([
    { form: 'List', signatures: '3 by Ed25519', bytes: '193', chosen: false },
    { form: 'Aggregate', signatures: '1 by BLS, of 3 shares', bytes: '49', chosen: true },
  ]);
  expect(certificateFormRows(4, 3, false).map(({ chosen }) => chosen)).toEqual([true, false]);
  expect(certificatesTitle(3, true)).toBe('Certificates: aggregates of 3 shares');
  expect(certificatesTitle(3, false)).toBe('Certificates: lists of 3 signatures');
});

test('a list grows with the quorum, and an aggregate only by its bitmap', () => {
  expect(certificateFormRows(31, 21, false).map(({ bytes }) => bytes)).toEqual(['1,348', '52']);
});

test('[V2] the text says how many liars anonymous signatures would hide', () => {
  expect(certificateEvidenceTexts(7)[1]).toContain('at least 3 lied, but could name nobody');
});

/** The bytes of the real signatures in a list and in an aggregate, if each of `seeds` is a voter. */
function signatureBytes(seeds: readonly Uint8Array[]): number[] {
  const domain = { protocol: 'hotstuff', version: 3, cluster: 'ab'.repeat(32), epoch: 1 };
  const body = { kind: 'VOTE', view: 2 };
  const voters = seeds.map((seed) => ({
    id: memberIdOf(ed25519.getPublicKey(seed)),
    bls: createBlsShareSigner(seed),
  }));
  const ids = voters.map(({ id }) => id);
  const keys = voters.map(({ bls }) => bls.publicKey);
  const text = shareText(domain, body);
  const votes = voters.map(({ id, bls }) => {
    return { body, signer: id, signature: '', share: bls.share(text) };
  });
  const answer = aggregateShares(new BlsScheme(domain, ids, keys), votes);
  if (answer.type !== 'aggregate') throw new Error('good shares gave no aggregate');
  const list = seeds.flatMap((seed) => [...ed25519.sign(new Uint8Array(), seed)]);
  return [list.length, hexToBytes(answer.aggregate.aggregate).length];
}

// Real aggregate signatures take seconds.
if (isFullSize) {
  test.each([4, 10])('the sizes shown for %i voters are those of real signatures', (n) => {
    const quorum = byzantineQuorum(n);
    const seeds = Array.from({ length: quorum }, (_, i) => new Uint8Array(32).fill(i + 1));
    const bitmapBytes = Math.ceil(n / 8);
    const shown = certificateFormRows(n, quorum, false).map(({ bytes }) => Number(bytes));
    expect(shown).toEqual(signatureBytes(seeds).map((bytes) => bytes + bitmapBytes));
  });
}
