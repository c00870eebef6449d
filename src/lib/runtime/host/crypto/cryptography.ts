/** The work with keys that does not end at once, because WebCrypto does it, or because it must wait for its turn. */
import { runInTimeSlice, type RunInTimeSlice } from '../time-slices.ts';
import {
  createEd25519Sign,
  createEd25519Verify,
  type Ed25519Sign,
  type Ed25519Verify,
} from './ed25519.ts';
import { createKeyAgreement, type KeyAgreement } from './key-agreement.ts';
import type { SodiumSource } from './sodium.ts';

/** Each `secretKey` is the 32-byte seed of RFC 8032. */
export interface Cryptography {
  createSign(secretKey: Uint8Array): Promise<Ed25519Sign>;
  readonly verify: Ed25519Verify;
  createAgree(secretKey: Uint8Array): KeyAgreement;
  /** For other slow work, such as pairings. */
  readonly runInTimeSlice: RunInTimeSlice;
}

/**
 * @param subtle `null` in an insecure context
 * @param sodium absent: noble does all that `subtle` cannot do
 */
export const cryptographyOf = (
  subtle: SubtleCrypto | null,
  sodium?: SodiumSource,
): Cryptography => ({
  createSign: (secretKey) => createEd25519Sign(secretKey, subtle, sodium),
  verify: createEd25519Verify(subtle, sodium),
  createAgree: (secretKey) => createKeyAgreement(secretKey, subtle),
  runInTimeSlice,
});
