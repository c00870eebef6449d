/** Runs the jobs with threshold keys. It verifies the combined signature, and checks single shares only if that fails. */
import * as v from 'valibot';
import { sha256Hex } from '#protocols/shared/kit/encoding/digest.ts';
import type { CryptoResult } from '#protocols/shared/contract/replica.ts';
import { batchSchema, type Batch } from '#protocols/shared/kit/requests/signed-batch.ts';
import type { Signed, Statement } from '#protocols/shared/kit/signatures/signed.ts';
import type {
  CoinName,
  CiphertextLabel,
  ThresholdJob,
} from '#protocols/shared/kit/signatures/threshold.ts';

/** Threshold signatures and encryption: BLS in a tab, keyed hashes in the simulator. No function ever throws. */
export interface ThresholdScheme {
  /** Combines `shares` into the unique signature of `body`. Returns `null` if the result is invalid. */
  combine(body: Statement, shares: readonly Signed[]): string | null;
  /** Returns the statements whose share is invalid for their signer and body. Slow. */
  falseShares(statements: readonly Signed[]): readonly Signed[];
  encrypt(label: CiphertextLabel, text: string): string;
  /** Decrypts with the threshold signature of the label. Returns `null` if the ciphertext was not made for that label. */
  decrypt(signature: string, ciphertext: string): string | null;
}

/** Runs a coin, encryption or decryption job. The caller must verify the clients' signatures in a decrypted batch. */
export function runThresholdJob(scheme: ThresholdScheme, job: ThresholdJob): CryptoResult {
  if (job.type === 'encrypt') {
    const { body, batch } = job;
    return { type: 'encrypted', body, ciphertext: scheme.encrypt(body, JSON.stringify(batch)) };
  }
  const shares: readonly Signed[] = job.shares;
  const body = shares[0]?.body;
  if (!body) throw new Error('no shares to combine');
  const signature = scheme.combine(body, shares);
  if (signature === null) {
    // Check each share alone: two invalid shares can cancel out in a plain sum, and still spoil the interpolation.
    const found = shares.flatMap((share) => scheme.falseShares([share]));
    return { type: 'falseShares', body, signers: found.map(({ signer }) => signer) };
  }
  if (job.type === 'coin') {
    return { type: 'coin', body: body as CoinName, coin: sha256Hex(signature) < '8' ? 0 : 1 };
  }
  const batch = batchIn(scheme.decrypt(signature, job.ciphertext));
  return { type: 'decrypted', body: body as CiphertextLabel, batch };
}

function batchIn(text: string | null): Batch {
  try {
    return v.parse(batchSchema, JSON.parse(text ?? '[]'));
  } catch {
    // A Byzantine replica can encrypt any text, so an invalid batch counts as empty.
    return [];
  }
}
