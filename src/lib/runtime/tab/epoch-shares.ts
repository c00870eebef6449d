/** The BLS keys of an epoch: threshold keys, or keys for aggregates. Only an epoch that has such keys loads this. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { SigningDomain } from '#protocols/shared/kit/signatures/signed.ts';
import { withoutLongBatch } from '#runtime/budget/command-limit.ts';
import {
  createAggregateVerifier,
  BlsScheme,
  createBlsShareSigner,
} from '#runtime/host/crypto/bls.ts';
import type { ThresholdJobRunner } from '#runtime/host/crypto/signer.ts';
import { createThresholdShareSigner, ThresholdBls } from '#runtime/host/crypto/threshold-bls.ts';
import { runThresholdJob } from '#runtime/host/crypto/threshold.ts';
import type { Platform } from '#runtime/platform/platform.ts';
import type { EpochConfig } from './worker-messages.ts';

/** Makes the signature shares of `self`. */
export const shareSignerOf = (
  { deal, voters }: EpochConfig,
  self: MemberId,
  secretKey: Uint8Array,
) =>
  deal
    ? createThresholdShareSigner(deal, voters.indexOf(self), secretKey)
    : createBlsShareSigner(secretKey).share;

/** What the epoch's verifier needs to check and combine shares. */
export function shareVerifiersOf(
  { voters, shareKeys, deal }: EpochConfig,
  domain: SigningDomain,
  { crypto, randomBytes, commandBytesMax }: Platform,
) {
  if (!deal) {
    const scheme = new BlsScheme(domain, voters, shareKeys);
    return { aggregates: createAggregateVerifier(scheme, crypto.runInTimeSlice) };
  }
  const scheme = new ThresholdBls(domain, voters, deal, randomBytes);
  const threshold: ThresholdJobRunner = {
    answer: (job) =>
      crypto.runInTimeSlice(() => withoutLongBatch(runThresholdJob(scheme, job), commandBytesMax)),
  };
  return { threshold };
}
