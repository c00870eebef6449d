/**
 * Simulated threshold keys. The signature of a body is a keyed hash that no replica can compute. The host reveals the
 * coin or decrypts the batch only for f + 1 valid shares, even for a Byzantine replica.
 */
import { bytesToHex, hexToBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { CryptoResult } from '#protocols/shared/contract/replica.ts';
import type { Signed, Statement } from '#protocols/shared/kit/signatures/signed.ts';
import {
  sharesNeeded,
  type CiphertextLabel,
  type ThresholdJob,
} from '#protocols/shared/kit/signatures/threshold.ts';
import type { ThresholdJobRunner } from '#runtime/host/crypto/signer.ts';
import { runThresholdJob, type ThresholdScheme } from '#runtime/host/crypto/threshold.ts';
import type { RecordedSignatures } from '../scripts/continuation.ts';

interface Secrets {
  shareOf(signer: MemberId, body: Statement): string;
  /** The threshold signature of `body`. Its last 8 hex digits depend on the body and the seed. */
  signatureOf(body: Statement): string;
}

const keyDigits = 8;
const decoder = new TextDecoder();

export class SymbolicThreshold implements ThresholdJobRunner, ThresholdScheme {
  readonly #voters: readonly MemberId[];
  readonly #secrets: Secrets;
  readonly #real: RecordedSignatures | undefined;

  constructor(voters: readonly MemberId[], secrets: Secrets, real?: RecordedSignatures) {
    this.#voters = voters;
    this.#secrets = secrets;
    this.#real = real;
  }

  answer(job: ThresholdJob): CryptoResult {
    const answer = runThresholdJob(this, job);
    return this.#real?.openedLike(answer) ?? answer;
  }

  combine(body: Statement, shares: readonly Signed[]): string | null {
    const signers = new Set(shares.map(({ signer }) => signer));
    const isGood = shares.every((one) => one.share === this.#secrets.shareOf(one.signer, body));
    if (!isGood || signers.size < sharesNeeded(this.#voters.length)) return null;
    return this.#secrets.signatureOf(body);
  }

  falseShares(statements: readonly Signed[]): readonly Signed[] {
    return statements.filter(({ signer, body, share }) => {
      return share !== this.#secrets.shareOf(signer, body);
    });
  }

  encrypt(label: CiphertextLabel, text: string): string {
    return bytesToHex(masked(this.#secrets.signatureOf(label), utf8ToBytes(text)));
  }

  /** A wrong key is not detected here: it yields garbage, which does not parse as a batch. */
  decrypt(signature: string, ciphertext: string): string | null {
    if (!/^[0-9a-f]*$/.test(ciphertext) || ciphertext.length % 2 === 1) return null;
    return decoder.decode(masked(signature, hexToBytes(ciphertext)));
  }
}

/** XORs `bytes` in place with a keystream derived from `signature`. The same call encrypts and decrypts. */
function masked(signature: string, bytes: Uint8Array): Uint8Array {
  let state = parseInt(signature.slice(-keyDigits), 16);
  for (let i = 0; i < bytes.length; i++) {
    state = Math.imul(state, 0x2c9277b5) + 1;
    bytes[i] = (bytes[i] as number) ^ (state >>> 24);
  }
  return bytes;
}
