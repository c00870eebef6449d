/** The secret that two Ed25519 identities share, by X25519. Only they can compute it. */
import { ed25519, x25519 } from '@noble/curves/ed25519.js';
import { runInTimeSlice } from '../time/time-slices.ts';
import { importSecretKey } from './import-secret.ts';

/** Computes the 32-byte shared secret; `null` if `publicKey` is invalid or of small order. Never rejects. */
export type KeyAgreement = (publicKey: Uint8Array) => Promise<Uint8Array | null>;

/** The synchronous form of {@link KeyAgreement}. It blocks the thread for a few ms. */
export function sharedSecretOf(secretKey: Uint8Array, publicKey: Uint8Array): Uint8Array | null {
  const other = montgomeryOf(publicKey);
  try {
    return other && x25519.getSharedSecret(ed25519.utils.toMontgomerySecret(secretKey), other);
  } catch {
    return null;
  }
}

/**
 * Creates a key agreement that scales to a thousand peers: it uses WebCrypto, and yields to the event loop.
 * @param secretKey the 32-byte seed of RFC 8032
 * @param subtle WebCrypto; if `null`, only the noble library is used
 */
export function createKeyAgreement(
  secretKey: Uint8Array,
  subtle: SubtleCrypto | null,
): KeyAgreement {
  let imported: Promise<CryptoKey | null> | undefined;
  return async (publicKey) => {
    imported ??= importSecretKey('X25519', ed25519.utils.toMontgomerySecret(secretKey), subtle);
    const own = await imported;
    if (!own || !subtle) return runInTimeSlice(() => sharedSecretOf(secretKey, publicKey));
    const other = await runInTimeSlice(() => montgomeryOf(publicKey));
    if (!other) return null;
    try {
      const key = await subtle.importKey('raw', other.slice(), 'X25519', false, []);
      return new Uint8Array(await subtle.deriveBits({ name: 'X25519', public: key }, own, 256));
    } catch {
      return null;
    }
  };
}

function montgomeryOf(publicKey: Uint8Array): Uint8Array | null {
  try {
    return ed25519.utils.toMontgomery(publicKey);
  } catch {
    return null;
  }
}
