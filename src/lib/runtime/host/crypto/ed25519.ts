/**
 * Ed25519 with the same rule for all replicas: ZIP215, the default of @noble/curves. Verifiers disagree on crafted
 * signatures, so one liar could split replicas that use different verifiers. ZIP215 accepts every signature that
 * WebCrypto accepts. So WebCrypto, which is six times as fast, checks first, and noble checks again what WebCrypto
 * refuses. Without a secure context there is no WebCrypto, and noble does everything.
 */
import { ed25519 } from '@noble/curves/ed25519.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { BoundedMap } from '#protocols/shared/kit/collections/bounded-map.ts';
import { runInTimeSlice } from '../time-slices.ts';
import { importSecretKey } from './import-secret.ts';

/** Whether `signature` of `message` is valid for `publicKey` under ZIP215. Never rejects. */
export type Ed25519Verify = (
  publicKey: Uint8Array,
  message: Uint8Array,
  signature: Uint8Array,
) => Promise<boolean>;

/** 64 bytes. Two signatures of one message may differ: compare the signed messages, never the signatures. */
export type Ed25519Sign = (message: Uint8Array) => Promise<Uint8Array>;

const keyBytes = 32;
const signatureBytes = 64;

/** Imported public keys that a verifier caches: more than the members of one room. */
const importedKeysMax = 256;

/** WebCrypto; `null` without a secure context. */
export function browserSubtleCrypto(): SubtleCrypto | null {
  return ((globalThis.crypto as Crypto | undefined)?.subtle as SubtleCrypto | undefined) ?? null;
}

/** @param secretKey the 32-byte seed of RFC 8032. @param subtle `null`: noble alone. */
export async function createEd25519Sign(
  secretKey: Uint8Array,
  subtle: SubtleCrypto | null,
): Promise<Ed25519Sign> {
  const key = await importSecretKey('Ed25519', secretKey, subtle);
  return async (message) => {
    if (!key || !subtle) return ed25519.sign(message, secretKey);
    return new Uint8Array(await subtle.sign('Ed25519', key, message.slice()));
  };
}

/** A verifier with its own cache of imported keys. `subtle` `null`: noble alone. */
export function createEd25519Verify(subtle: SubtleCrypto | null): Ed25519Verify {
  const imported = new BoundedMap<string, Promise<CryptoKey | null>>(importedKeysMax);
  const importKey = (publicKey: Uint8Array): Promise<CryptoKey | null> => {
    const name = bytesToHex(publicKey);
    const known = imported.get(name);
    if (known) return known;
    const key = importPublicKey(publicKey, subtle);
    imported.set(name, key);
    return key;
  };
  return async (publicKey, message, signature) => {
    if (publicKey.length !== keyBytes || signature.length !== signatureBytes) return false;
    const key = await importKey(publicKey);
    if (key && subtle && (await isAcceptedByWebCrypto(subtle, { key, message, signature })))
      return true;
    return runInTimeSlice(() => ed25519.verify(signature, message, publicKey));
  };
}

interface VerifyInput {
  readonly key: CryptoKey;
  readonly message: Uint8Array;
  readonly signature: Uint8Array;
}

async function isAcceptedByWebCrypto(subtle: SubtleCrypto, input: VerifyInput): Promise<boolean> {
  try {
    const { key, message, signature } = input;
    return await subtle.verify('Ed25519', key, signature.slice(), message.slice());
  } catch {
    return false;
  }
}

async function importPublicKey(
  publicKey: Uint8Array,
  subtle: SubtleCrypto | null,
): Promise<CryptoKey | null> {
  try {
    const usages: KeyUsage[] = ['verify'];
    return (await subtle?.importKey('raw', publicKey.slice(), 'Ed25519', false, usages)) ?? null;
  } catch {
    return null;
  }
}
