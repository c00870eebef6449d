/** The keys of an epoch, for the workers of this tab. */
import { ed25519 } from '@noble/curves/ed25519.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { utf8ToBytes } from '@noble/hashes/utils.js';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { memberIdOf } from '#protocols/shared/contract/keys.ts';
import type { SigningDomain } from '#protocols/shared/kit/signatures/signed.ts';
import { createEpochSigner, EpochVerifier } from '#runtime/host/crypto/signatures.ts';
import type { Signer } from '#runtime/host/crypto/signer.ts';
import type { EpochConfig } from './worker-messages.ts';
import type { Platform } from '#runtime/platform/platform.ts';

/** The domain that every signature of the epoch covers. */
export function signingDomainOf(epoch: EpochConfig): SigningDomain {
  const { protocol, protocolVersion: version, genesis, number } = epoch;
  return { protocol, version, cluster: genesis, epoch: number };
}

/** Loads BLS; `null` if the epoch has no BLS keys. */
const loadShares = ({ deal, shareKeys }: EpochConfig, { load }: Platform) =>
  deal || shareKeys.length > 0 ? load(() => import('./epoch-shares.ts')) : null;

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
  platform: Platform,
): Promise<Signer> {
  const { self, publicKey, secretKey, epoch, verifier = null } = options;
  const holder = { self, publicKey, sign: await platform.crypto.createSign(secretKey) };
  const share = (await loadShares(epoch, platform))?.shareSignerOf(epoch, self, secretKey);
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
export async function verifierForEpoch(
  epoch: EpochConfig,
  platform: Platform,
): Promise<EpochVerifier> {
  const keys = new Map(epoch.voters.map((voter, i) => [voter, epoch.keys[i] as string]));
  const domain = signingDomainOf(epoch);
  const shares = await loadShares(epoch, platform);
  return new EpochVerifier(
    domain,
    keys,
    platform.crypto,
    shares?.shareVerifiersOf(epoch, domain, platform),
  );
}
