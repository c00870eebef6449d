/** The work with keys that does not end at once, because WebCrypto does it, or because it must wait for its turn. */
import { inTurn, type InTurn } from '../turns.ts';
import { createSign, createVerify, type Sign, type Verify } from './ed25519.ts';
import { createAgree, type Agree } from './pair-secret.ts';

/** Each `secretKey` is the 32-byte seed of RFC 8032. */
export interface Cryptography {
  createSign(secretKey: Uint8Array): Promise<Sign>;
  readonly verify: Verify;
  createAgree(secretKey: Uint8Array): Agree;
  /** For other slow work, such as pairings. */
  readonly inTurn: InTurn;
}

/** @param subtle `null`: noble alone, as in an insecure context */
export const cryptographyOf = (subtle: SubtleCrypto | null): Cryptography => ({
  createSign: (secretKey) => createSign(secretKey, subtle),
  verify: createVerify(subtle),
  createAgree: (secretKey) => createAgree(secretKey, subtle),
  inTurn,
});
