/** Real signatures and shared secrets, made at once by Node. The world knows the signatures that it has made, and need not verify them. */
import {
  createPrivateKey,
  createPublicKey,
  diffieHellman,
  hash,
  sign,
  type KeyObject,
} from 'node:crypto';
import { ed25519 } from '@noble/curves/ed25519.js';
import type { Cryptography } from '#runtime/host/crypto/cryptography.ts';
import { createKeyCheck } from '#runtime/host/crypto/key-check.ts';
import { createTimeSlices } from '#runtime/host/time/time-slices.ts';
import type { ProcessorCosts } from './device.ts';
import type { SimulatedThread } from './thread.ts';

/** RFC 8410 §7, up to the key itself. */
const pkcs8Heads = {
  ed25519: Buffer.from('302e020100300506032b657004220420', 'hex'),
  x25519: Buffer.from('302e020100300506032b656e04220420', 'hex'),
};

/** Each function resolves to the result of `compute` after the time that such work takes. */
type Delays = Record<
  'sign' | 'verify' | 'agree' | 'checkKey' | 'other',
  <T>(compute: () => T) => Promise<T>
>;

/** The thread stays free. Each result comes in a later task, as WebCrypto's do, but the check of a key takes no time. */
function delaysBeside(thread: SimulatedThread): Delays {
  const after =
    (ms: number) =>
    <T>(compute: () => T): Promise<T> =>
      new Promise((resolve) => thread.post(ms, () => resolve(compute())));
  return {
    sign: after(0.25),
    verify: after(0.25),
    agree: after(0.25),
    checkKey: (compute) => Promise.resolve(compute()),
    other: after(4),
  };
}

/** The thread does the work itself. It signs at once, and does the rest in time slices. */
function delaysOn(thread: SimulatedThread, costs: ProcessorCosts): Delays {
  const runInTimeSlice = createTimeSlices({
    now: () => thread.now(),
    nextTask: () => new Promise((resolve) => thread.post(0, resolve)),
  });
  const sliced =
    (ms: number) =>
    <T>(compute: () => T): Promise<T> =>
      runInTimeSlice(() => thread.compute(ms)).then(compute);
  const { signMs, verifyMs } = costs[thread.kind];
  return {
    sign: (compute) => thread.compute(signMs).then(compute),
    verify: sliced(verifyMs),
    agree: sliced(costs.curveMs),
    checkKey: sliced(costs.keyCheckMs),
    other: sliced(costs.curveMs),
  };
}

const digestOf = (...parts: Uint8Array[]): string => hash('sha1', Buffer.concat(parts), 'base64');

const privateKeyOf = (head: Buffer, secret: Uint8Array): KeyObject =>
  createPrivateKey({ key: Buffer.concat([head, secret]), format: 'der', type: 'pkcs8' });

const agreementKeyOf = (secretKey: Uint8Array): KeyObject =>
  privateKeyOf(pkcs8Heads.x25519, ed25519.utils.toMontgomerySecret(secretKey));

/** `null` if `other` is invalid or of small order. */
function sharedSecretOf(privateKey: KeyObject, other: Uint8Array): Uint8Array | null {
  try {
    const x = Buffer.from(ed25519.utils.toMontgomery(other)).toString('base64url');
    const publicKey = createPublicKey({ format: 'jwk', key: { kty: 'OKP', crv: 'X25519', x } });
    return new Uint8Array(diffieHellman({ privateKey, publicKey }));
  } catch {
    return null;
  }
}

export class SimulatedKeys {
  /** Digests of key, signature and message. */
  readonly #made = new Set<string>();

  cryptographyFor(thread: SimulatedThread): Cryptography {
    const { processor } = thread.device.traits;
    const delays = processor ? delaysOn(thread, processor) : delaysBeside(thread);
    return {
      publicKeyOf: (secretKey) => Promise.resolve(ed25519.getPublicKey(secretKey)),
      createSign: (secretKey) =>
        delays.sign(() => {
          const signNow = this.#signerOf(secretKey);
          return (message: Uint8Array) => delays.sign(() => signNow(message));
        }),
      verify: (publicKey, message, signature) =>
        delays.verify(() => this.#isValid(publicKey, message, signature)),
      isAcceptableKey: createKeyCheck((check) => {
        thread.device.keyChecks[thread.kind]++;
        return delays.checkKey(check);
      }),
      createAgree: (secretKey) => {
        let own: KeyObject | undefined;
        return (publicKey) =>
          delays.agree(() => sharedSecretOf((own ??= agreementKeyOf(secretKey)), publicKey));
      },
      runInTimeSlice: delays.other,
    };
  }

  #signerOf(secretKey: Uint8Array): (message: Uint8Array) => Uint8Array {
    const key = privateKeyOf(pkcs8Heads.ed25519, secretKey);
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
