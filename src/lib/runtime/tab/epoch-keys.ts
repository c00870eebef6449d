/** The keys of an epoch, for the workers of this tab. */
import { ed25519 } from '@noble/curves/ed25519.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { utf8ToBytes } from '@noble/hashes/utils.js';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { memberIdOf } from '#protocols/shared/contract/keys.ts';
import type { SigningDomain } from '#protocols/shared/kit/signatures/signed.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { withoutLongBatch } from '#runtime/budget/command-limit.ts';
import {
  createAggregateVerifier,
  BlsScheme,
  createBlsShareSigner,
} from '#runtime/host/crypto/bls.ts';
import { createEpochSigner, EpochVerifier } from '#runtime/host/crypto/signatures.ts';
import type { Signer, ThresholdJobRunner } from '#runtime/host/crypto/signer.ts';
import { createThresholdShareSigner, ThresholdBls } from '#runtime/host/crypto/threshold-bls.ts';
import { runThresholdJob } from '#runtime/host/crypto/threshold.ts';
import type { EpochConfig } from './worker-messages.ts';
import type { Platform } from '#runtime/platform/platform.ts';

/** The domain that every signature of the epoch covers. */
export function signingDomainOf({ protocol, genesis, number }: EpochConfig): SigningDomain {
  const { version } = protocolNamed(protocol);
  return { protocol, version, cluster: genesis, epoch: number };
}

export interface EpochSignerOptions {
  readonly self: MemberId;
  readonly publicKey: Uint8Array;
  readonly secretKey: Uint8Array;
  readonly epoch: EpochConfig;
  /** The verifier of the same replica. */
  readonly verifier?: EpochVerifier;
}

/** Signs as `self`. */
export async function signerForEpoch(
  options: EpochSignerOptions,
  { crypto }: Platform,
): Promise<Signer> {
  const { self, publicKey, secretKey, epoch, verifier = null } = options;
  const { deal, voters, shareKeys } = epoch;
  const holder = { self, publicKey, sign: await crypto.createSign(secretKey) };
  const own = shareKeys.length > 0 ? createBlsShareSigner(secretKey).share : undefined;
  const share = deal ? createThresholdShareSigner(deal, voters.indexOf(self), secretKey) : own;
  return createEpochSigner(
    { ...holder, ...(share && { share }) },
    signingDomainOf(epoch),
    verifier,
  );
}

/** Creates a signer for Sybil identity number `key`, for lies. Its key is not secret: all liars derive the same. */
export async function sybilSignerForEpoch(
  key: number,
  epoch: EpochConfig,
  { crypto }: Platform,
): Promise<Signer> {
  const secretKey = sha256(utf8ToBytes(`synod/made-up-key/1 ${key}`));
  const publicKey = await crypto.runInTimeSlice(() => ed25519.getPublicKey(secretKey));
  const sign = await crypto.createSign(secretKey);
  const holder = { self: memberIdOf(publicKey), publicKey, sign };
  return createEpochSigner(holder, signingDomainOf(epoch));
}

/** Creates the epoch's signature verifier. The keys were already checked against the roster's ids with the genesis. */
export function verifierForEpoch(
  epoch: EpochConfig,
  { crypto, randomBytes, commandBytesMax }: Platform,
): EpochVerifier {
  const keys = new Map(epoch.voters.map((voter, i) => [voter, epoch.keys[i] as string]));
  const { voters, shareKeys, deal } = epoch;
  const domain = signingDomainOf(epoch);
  if (deal) {
    const scheme = new ThresholdBls(domain, voters, deal, randomBytes);
    const threshold: ThresholdJobRunner = {
      answer: (job) =>
        crypto.runInTimeSlice(() =>
          withoutLongBatch(runThresholdJob(scheme, job), commandBytesMax),
        ),
    };
    return new EpochVerifier(domain, keys, crypto, { threshold });
  }
  if (shareKeys.length === 0) return new EpochVerifier(domain, keys, crypto);
  const aggregates = createAggregateVerifier(
    new BlsScheme(domain, voters, shareKeys),
    crypto.runInTimeSlice,
  );
  return new EpochVerifier(domain, keys, crypto, { aggregates });
}
