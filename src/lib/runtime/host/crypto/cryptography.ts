/** The asynchronous cryptographic operations: they run in WebCrypto, or wait for a time slice. */
import { runInTimeSlice, type RunInTimeSlice } from '../time/time-slices.ts';
import {
  createEd25519Sign,
  createEd25519Verify,
  deriveEd25519PublicKey,
  type Ed25519Sign,
  type Ed25519Verify,
} from './ed25519.ts';
import { createKeyAgreement, type KeyAgreement } from './key-agreement.ts';
import { createKeyCheck, type KeyCheck } from './key-check.ts';
import type { SodiumSource } from './sodium.ts';

/** Signing, verification and key agreement. Each `secretKey` is the 32-byte seed of RFC 8032. */
export interface Cryptography {
  publicKeyOf(secretKey: Uint8Array): Promise<Uint8Array>;
  createSign(secretKey: Uint8Array): Promise<Ed25519Sign>;
  readonly verify: Ed25519Verify;
  /** A key from outside must pass this before its signatures count: `verify` accepts weak keys. */
  readonly isAcceptableKey: KeyCheck;
  createAgree(secretKey: Uint8Array): KeyAgreement;
  /** Schedules other slow computations, such as BLS pairings. */
  readonly runInTimeSlice: RunInTimeSlice;
}

/**
 * Creates the cryptographic operations with the fastest implementation that is available.
 * @param subtle WebCrypto; `null` in an insecure context
 * @param sodium the fallback for `subtle`. If absent, the noble library is the fallback
 */
export const cryptographyOf = (
  subtle: SubtleCrypto | null,
  sodium?: SodiumSource,
): Cryptography => ({
  publicKeyOf: (secretKey) => deriveEd25519PublicKey(secretKey, subtle),
  createSign: (secretKey) => createEd25519Sign(secretKey, subtle, sodium),
  verify: createEd25519Verify(subtle, sodium),
  isAcceptableKey: createKeyCheck(runInTimeSlice),
  createAgree: (secretKey) => createKeyAgreement(secretKey, subtle),
  runInTimeSlice,
});
