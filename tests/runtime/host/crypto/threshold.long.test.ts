/** Threshold keys: the real ones from a genesis and the simulator's, through the jobs that cores ask for. */
import { bytesToHex } from '@noble/hashes/utils.js';
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { clientId } from '#protocols/shared/contract/ids.ts';
import type { CryptoResult, CryptoJob } from '#protocols/shared/contract/replica.ts';
import {
  notYetSigned,
  type Signed,
  type Statement,
} from '#protocols/shared/kit/signatures/signed.ts';
import {
  ciphertextSchema,
  type CoinName,
  type CiphertextLabel,
} from '#protocols/shared/kit/signatures/threshold.ts';
import { protocols } from '#protocols/registry.ts';
import { createKeyJobRunner } from '#runtime/host/crypto/key-jobs.ts';
import type { Signer, Verifier } from '#runtime/host/crypto/signer.ts';
import { createThresholdKeyDeal } from '#runtime/host/crypto/threshold-bls.ts';
import { verificationContextOf } from '#runtime/room/accountability/verification-context.ts';
import { epochSettingOf, type Genesis } from '#runtime/membership/genesis.ts';
import { SymbolicKeys } from '#runtime/simulator/signatures/symbolic.ts';
import { signingDomainOf, signerForEpoch, verifierForEpoch } from '#runtime/tab/epoch-keys.ts';
import { browserThreadPlatform } from '#runtime/platform/browser-thread.ts';
import { replicaIdOfNumber } from '#runtime/simulator/machine.ts';
import { identityOf } from '../../../setup/identities.ts';

const people = [1, 2, 3, 4].map((seed) => identityOf(new Uint8Array(32).fill(seed)));
const voters = people.map(({ id }) => id);
const roster = people.map(({ id, publicKey }) => ({
  id,
  publicKey: bytesToHex(publicKey),
  name: 'x',
}));
const dealt = createThresholdKeyDeal(roster.map(({ publicKey }) => publicKey));
const genesis: Genesis = {
  version: 1,
  room: 'ABC234',
  epoch: 1,
  protocol: 'pbft',
  protocolVersion: protocols.pbft.version,
  roster,
  profile: 'fast',
  deal: dealt,
  founder: replicaIdOfNumber(0),
  members: [],
  carried: null,
  bug: null,
  switches: [],
  createdAt: 0,
};
const epoch = epochSettingOf(genesis);
const signersOf = (of = epoch): Promise<Signer[]> =>
  Promise.all(
    people.map(({ id, publicKey, secretKey }) =>
      signerForEpoch({ self: id, publicKey, secretKey, epoch: of }, browserThreadPlatform),
    ),
  );
const real = await signersOf();
const symbolic = new SymbolicKeys(7, signingDomainOf(epoch), voters);

const coin = (round: number): CoinName => ({ kind: 'COIN', instance: 1, round });
const label = (proposer: number): CiphertextLabel => ({ kind: 'DECRYPT', instance: 1, proposer });

describe.each<[string, Verifier, Signer[]]>([
  ['BLS', await verifierForEpoch(epoch, browserThreadPlatform), real],
  ['symbolic', symbolic, voters.map((id) => symbolic.signerOf(id))],
])('%s', (_, verifier, signers) => {
  const refused: Signed[] = [];
  const run = async (job: CryptoJob): Promise<CryptoResult> =>
    createKeyJobRunner(verifier, (one) => refused.push(one))(job);
  const signer = (place: number) => signers[place] as Signer;
  const sharesOf = <B extends Statement>(body: B, ...places: number[]) =>
    Promise.all(places.map((place) => signer(place).sign(body, notYetSigned)));
  const request = async () =>
    signer(0).signRequest({
      client: clientId(signer(0).self, '00000001'),
      seq: 1,
      ackedBelow: 1,
      command: { op: 'put', key: 'lunch', value: 'soupe à l’oignon' },
    });
  const encrypted = async (job: Omit<Extract<CryptoJob, { type: 'encrypt' }>, 'type'>) => {
    const answer = await run({ type: 'encrypt', ...job });
    return v.parse(ciphertextSchema, answer.type === 'encrypted' && answer.ciphertext);
  };
  const opened = async (ciphertext: string, body: CiphertextLabel, ...places: number[]) =>
    run({ type: 'decrypt', ciphertext, shares: await sharesOf(body, ...places) });

  test('[CC10] any f + 1 shares give the same coin', async () => {
    for (const body of [1, 2, 3, 4].map(coin)) {
      const first = await run({ type: 'coin', shares: await sharesOf(body, 0, 1) });
      expect(first).toMatchObject({ type: 'coin', body });
      expect(await run({ type: 'coin', shares: await sharesOf(body, 3, 2) })).toEqual(first);
    }
  });

  test('[CC7] f shares give no coin, not even if one comes twice', async () => {
    for (const places of [[0], [0, 0]]) {
      const answer = await run({ type: 'coin', shares: await sharesOf(coin(1), ...places) });
      expect(answer).toEqual({ type: 'falseShares', body: coin(1), signers: [] });
    }
  });

  test('[CL3] the signers of false shares are named, and nobody else', async () => {
    const good = await sharesOf(coin(1), 0);
    const other = await sharesOf(coin(2), 2);
    for (const share of [other[0]?.share, 'f'.repeat(96)]) {
      const bad = await signer(2).sign(coin(1), share);
      const answer = await run({ type: 'coin', shares: [...good, bad] });
      expect(answer).toEqual({ type: 'falseShares', body: coin(1), signers: [voters[2]] });
      expect(refused.splice(0)).toEqual([bad]);
    }
  });

  test('[HBR7] a batch opens with any f + 1 shares of its own label, and with no other label', async () => {
    const batch = [await request()];
    const ciphertext = await encrypted({ body: label(0), batch });
    expect(ciphertext).not.toContain(bytesToHex(new TextEncoder().encode('lunch')));
    expect(await opened(ciphertext, label(0), 1, 3)).toEqual({
      type: 'decrypted',
      body: label(0),
      batch,
    });
    expect(await opened(ciphertext, label(0), 2, 0)).toMatchObject({ batch });
    expect(await opened(ciphertext, label(1), 1, 3)).toMatchObject({ batch: [] });
  });

  test('[HBR7] garbage is empty, and so is a batch with a forged request', async () => {
    const good = await request();
    const forged = await encrypted({ body: label(0), batch: [good, { ...good, seq: 2 }] });
    for (const ciphertext of ['', 'abc', 'ab'.repeat(200), forged]) {
      expect(await opened(ciphertext, label(0), 0, 1)).toMatchObject({ batch: [] });
    }
  });
});

test('[HBR9] coin and encryption have separate keys', () => {
  expect(new Set(Object.values(dealt.commitments).flat()).size).toBe(4);
});

test('anybody with the genesis can tell a false share from a true one', async () => {
  const [ana, ben] = real as [Signer, Signer];
  const good = await Promise.all([coin(1), label(0)].map((body) => ana.sign(body, notYetSigned)));
  const copied = await Promise.all(good.map(({ body, share }) => ben.sign(body, share)));
  expect(verificationContextOf(genesis).findFalseShares([...good, ...copied])).toEqual(copied);
});

test('a seat makes no share from a part that is another’s, or that does not match the public keys', async () => {
  const { commitments } = createThresholdKeyDeal(roster.map(({ publicKey }) => publicKey));
  for (const change of [{ sealed: dealt.sealed.toReversed() }, { commitments }]) {
    const [ana] = await signersOf(epochSettingOf({ ...genesis, deal: { ...dealt, ...change } }));
    await expect(ana?.sign(coin(1), notYetSigned)).rejects.toThrow('dealt it a false key');
  }
});
