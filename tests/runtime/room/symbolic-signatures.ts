/** Symbolic signatures instead of Ed25519, which would take most of a test's time. Nobody here forges them. */
import { createHash } from 'node:crypto';

export function symbolicSignatureOf(publicKey: Uint8Array, message: Uint8Array): Uint8Array {
  return new Uint8Array(createHash('sha512').update(publicKey).update(message).digest());
}

export const verifySymbolicSignature = (
  publicKey: Uint8Array,
  message: Uint8Array,
  signature: Uint8Array,
): Promise<boolean> =>
  Promise.resolve(
    symbolicSignatureOf(publicKey, message).every((byte, i) => byte === signature[i]),
  );
