/** The keys of an epoch, for the workers of this tab. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { SigningDomain } from '#protocols/shared/kit/signatures/signed.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { aggregatesOf, BlsScheme, shareHolder } from '#runtime/host/crypto/bls.ts';
import { createEpochSigner, EpochVerifier, keyHolder } from '#runtime/host/crypto/signatures.ts';
import type { Signer, Threshold } from '#runtime/host/crypto/signer.ts';
import { dealtTo, ThresholdBls } from '#runtime/host/crypto/threshold-bls.ts';
import { runThreshold } from '#runtime/host/crypto/threshold.ts';
import type { EpochSetting } from './worker-messages.ts';
import type { Platform } from '#runtime/platform/platform.ts';

/** The domain that every signature of the epoch covers. */
export function domainOf({ protocol, genesis, number }: EpochSetting): SigningDomain {
  const { version } = protocolNamed(protocol);
  return { protocol, version, cluster: genesis, epoch: number };
}

export interface SignerOptions {
  readonly self: MemberId;
  readonly secretKey: Uint8Array;
  readonly epoch: EpochSetting;
  /** The verifier of the same replica. */
  readonly verifier?: EpochVerifier;
}

/** Signs as `self`. */
export async function signerFor(options: SignerOptions, { crypto }: Platform): Promise<Signer> {
  const { self, secretKey, epoch, verifier = null } = options;
  const { deal, voters, shareKeys } = epoch;
  const holder = await keyHolder(self, secretKey, crypto);
  const own = shareKeys.length > 0 ? shareHolder(secretKey).share : undefined;
  const share = deal ? dealtTo(deal, voters.indexOf(self), secretKey) : own;
  return createEpochSigner({ ...holder, ...(share && { share }) }, domainOf(epoch), verifier);
}

/** The keys need no check here: the roster's ids were checked against them when the genesis came. */
export function verifierFor(epoch: EpochSetting, { crypto, randomBytes }: Platform): EpochVerifier {
  const keys = new Map(epoch.voters.map((voter, i) => [voter, epoch.keys[i] as string]));
  const { voters, shareKeys, deal } = epoch;
  const domain = domainOf(epoch);
  if (deal) {
    const scheme = new ThresholdBls(domain, voters, deal, randomBytes);
    const threshold: Threshold = {
      answer: (job) => crypto.inTurn(() => runThreshold(scheme, job)),
    };
    return new EpochVerifier(domain, keys, crypto, { threshold });
  }
  if (shareKeys.length === 0) return new EpochVerifier(domain, keys, crypto);
  const aggregates = aggregatesOf(new BlsScheme(domain, voters, shareKeys), crypto.inTurn);
  return new EpochVerifier(domain, keys, crypto, { aggregates });
}
