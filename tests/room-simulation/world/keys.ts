/** Real signatures, made at once by Node. The world knows those that it has made, and need not verify them. */
import { createPrivateKey, createPublicKey, hash, sign } from 'node:crypto';
import { ed25519 } from '@noble/curves/ed25519.js';
import type { Cryptography } from '#runtime/host/crypto/cryptography.ts';
import { sharedSecretOf } from '#runtime/host/crypto/key-agreement.ts';
import type { SimulatedThread } from './thread.ts';

/** RFC 8410 §7, up to the key itself. */
const pkcs8Head = Buffer.from('302e020100300506032b657004220420', 'hex');
/** How long a browser takes for a signature, and for a pairing, in ms. */
const signatureMs = 0.25;
const turnMs = 4;

const digestOf = (...parts: Uint8Array[]): string => hash('sha1', Buffer.concat(parts), 'base64');

export class SimulatedKeys {
  /** Digests of key, signature and message. */
  readonly #made = new Set<string>();

  /** Each result comes in a later task of `thread`, as WebCrypto's do. */
  cryptographyFor(thread: SimulatedThread): Cryptography {
    const later = <T>(ms: number, compute: () => T): Promise<T> =>
      new Promise((resolve) => thread.post(ms, () => resolve(compute())));
    return {
      createSign: (secretKey) =>
        later(signatureMs, () => {
          const signNow = this.#signerOf(secretKey);
          return (message: Uint8Array) => later(signatureMs, () => signNow(message));
        }),
      verify: (publicKey, message, signature) =>
        later(signatureMs, () => this.#isValid(publicKey, message, signature)),
      createAgree: (secretKey) => (publicKey) =>
        later(signatureMs, () => sharedSecretOf(secretKey, publicKey)),
      runInTimeSlice: (compute) => later(turnMs, compute),
    };
  }

  #signerOf(secretKey: Uint8Array): (message: Uint8Array) => Uint8Array {
    const pkcs8 = Buffer.concat([pkcs8Head, secretKey]);
    const key = createPrivateKey({ key: pkcs8, format: 'der', type: 'pkcs8' });
    const publicKey = createPublicKey(key).export({ format: 'der', type: 'spki' }).subarray(-32);
    return (message) => {
      const signature = new Uint8Array(sign(null, message, key));
      this.#made.add(digestOf(publicKey, signature, message));
      return signature;
    };
  }

  #isValid(publicKey: Uint8Array, message: Uint8Array, signature: Uint8Array): boolean {
    if (publicKey.length !== 32 || signature.length !== 64) return false;
    if (this.#made.has(digestOf(publicKey, signature, message))) return true;
    return ed25519.verify(signature, message, publicKey);
  }
}
