/** Ed25519 keys and the ids that derive from them. Every place that first sees a key uses the same check. */
import { ed25519 } from '@noble/curves/ed25519.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { memberIdLength, type MemberId } from './ids.ts';

/** The first 128 bits of SHA-256 of the public key's bytes, as hex. */
export function memberIdOf(publicKey: Uint8Array): MemberId {
  return bytesToHex(sha256(publicKey)).slice(0, memberIdLength) as MemberId;
}

/**
 * Whether a member may join with this key. Refuses keys of small order, since one signature can be valid for many
 * messages, and also mixed-order keys and non-canonical encodings: honest key pairs never have them. Check a key where
 * it is first seen; signature verification itself follows ZIP215. This costs a scalar multiplication, so a tab calls it
 * through `Cryptography.isAcceptableKey`, which has a cache.
 */
export function isAcceptableKey(publicKey: Uint8Array): boolean {
  try {
    const point = ed25519.Point.fromBytes(publicKey, false);
    return !point.isSmallOrder() && point.isTorsionFree();
  } catch {
    return false;
  }
}
