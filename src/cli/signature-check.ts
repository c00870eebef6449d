/** Ed25519 for `synod verify`, with the verdicts of `host/crypto/ed25519.ts`: Node checks first, and noble what it refuses. */
import { createPublicKey, verify, type KeyObject } from 'node:crypto';
import { hexToBytes } from '@noble/hashes/utils.js';
import {
  isValidEd25519Signature,
  type SignatureCheck,
} from '#runtime/room/accountability/verification-context.ts';

const importedKeys = new WeakMap<Uint8Array, KeyObject>();

function importKey(publicKey: Uint8Array): KeyObject {
  const x = Buffer.from(publicKey).toString('base64url');
  const key =
    importedKeys.get(publicKey) ??
    createPublicKey({ format: 'jwk', key: { kty: 'OKP', crv: 'Ed25519', x } });
  importedKeys.set(publicKey, key);
  return key;
}

const isAcceptedByNode: SignatureCheck = (signature, text, publicKey) => {
  try {
    return verify(null, Buffer.from(text), importKey(publicKey), hexToBytes(signature));
  } catch {
    return false;
  }
};

export const isValidSignature: SignatureCheck = (signature, text, publicKey) =>
  isAcceptedByNode(signature, text, publicKey) ||
  isValidEd25519Signature(signature, text, publicKey);
