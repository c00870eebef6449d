/**
 * Ed25519 with the same rule for all replicas: ZIP215, the default of @noble/curves. Verifiers disagree on crafted
 * signatures, so one liar could split replicas that use different verifiers. ZIP215 accepts every signature that
 * WebCrypto or libsodium accepts. So one of these checks first, about ten times as fast, and noble checks again what it
 * refuses. Without a secure context there is no WebCrypto. Then noble does everything, unless libsodium is ready.
 */
import { ed25519 } from '@noble/curves/ed25519.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { BoundedMap } from '#protocols/shared/kit/collections/bounded-map.ts';
import { runInTimeSlice } from '../time/time-slices.ts';
import { importSecretKey } from './import-secret.ts';
import type { Sodium, SodiumSource } from './sodium.ts';

/** Whether `signature` of `message` is valid for `publicKey` under ZIP215. Never rejects. */
export type Ed25519Verify = (
  publicKey: Uint8Array,
  message: Uint8Array,
  signature: Uint8Array,
) => Promise<boolean>;

/** Returns a 64-byte signature. Two signatures of one message may differ, so compare messages, never signatures. */
export type Ed25519Sign = (message: Uint8Array) => Promise<Uint8Array>;

const keyBytes = 32;
const signatureBytes = 64;

/** Imported public keys that a verifier caches: more than the members of one room. */
const importedKeysMax = 256;

/** WebCrypto; `null` without a secure context. */
export function browserSubtleCrypto(): SubtleCrypto | null {
  return ((globalThis.crypto as Crypto | undefined)?.subtle as SubtleCrypto | undefined) ?? null;
}

/** Whether WebCrypto supports Ed25519, which older browsers lack. Never rejects. */
export async function hasEd25519(subtle: SubtleCrypto | null): Promise<boolean> {
  return (await importSecretKey('Ed25519', new Uint8Array(keyBytes).fill(1), subtle)) !== null;
}

/**
 * The public key of a 32-byte seed. It uses WebCrypto if possible, because noble builds a table before its first key.
 * That blocks a page for about a tenth of a second.
 */
export async function deriveEd25519PublicKey(
  secretKey: Uint8Array,
  subtle: SubtleCrypto | null,
): Promise<Uint8Array> {
  const key = await importSecretKey('Ed25519', secretKey, subtle, { extractable: true });
  const jwk = key && (await subtle?.exportKey('jwk', key).catch(() => null));
  if (!jwk?.x) return ed25519.getPublicKey(secretKey);
  const binary = atob(jwk.x.replaceAll('-', '+').replaceAll('_', '/'));
  return Uint8Array.from(binary, (character) => character.charCodeAt(0));
}

/**
 * Creates a signing function that uses WebCrypto if possible, else libsodium, else the noble library.
 * @param secretKey the 32-byte seed of RFC 8032
 * @param sodiumSource called only if `subtle` is `null` or lacks Ed25519
 */
export async function createEd25519Sign(
  secretKey: Uint8Array,
  subtle: SubtleCrypto | null,
  sodiumSource?: SodiumSource,
): Promise<Ed25519Sign> {
  const key = await importSecretKey('Ed25519', secretKey, subtle);
  if (key && subtle) {
    return async (message) => new Uint8Array(await subtle.sign('Ed25519', key, message.slice()));
  }
  // This early call starts loading libsodium before the first message must be signed.
  let sodium = sodiumSource?.();
  let sodiumKey: Uint8Array | undefined;
  return async (message) => {
    sodium ??= sodiumSource?.();
    if (!sodium) return ed25519.sign(message, secretKey);
    sodiumKey ??= sodium.crypto_sign_seed_keypair(secretKey).privateKey;
    return sodium.crypto_sign_detached(message, sodiumKey);
  };
}

/**
 * A verifier with its own cache of imported keys.
 *
 * @param sodiumSource asked only if `subtle` is `null` or does not import a key
 */
export function createEd25519Verify(
  subtle: SubtleCrypto | null,
  sodiumSource?: SodiumSource,
): Ed25519Verify {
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
    return runInTimeSlice(() => {
      const sodium = key ? null : sodiumSource?.();
      if (sodium && isAcceptedBySodium(sodium, { key: publicKey, message, signature })) return true;
      return ed25519.verify(signature, message, publicKey);
    });
  };
}

interface VerifyInput<Key> {
  readonly key: Key;
  readonly message: Uint8Array;
  readonly signature: Uint8Array;
}

async function isAcceptedByWebCrypto(
  subtle: SubtleCrypto,
  input: VerifyInput<CryptoKey>,
): Promise<boolean> {
  try {
    const { key, message, signature } = input;
    return await subtle.verify('Ed25519', key, signature.slice(), message.slice());
  } catch {
    return false;
  }
}

function isAcceptedBySodium(sodium: Sodium, input: VerifyInput<Uint8Array>): boolean {
  try {
    return sodium.crypto_sign_verify_detached(input.signature, input.message, input.key);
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
