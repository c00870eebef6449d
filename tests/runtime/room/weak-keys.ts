/** Members with unacceptable keys. Their signatures are valid under ZIP215, so only the check of the key stops them. */
import { ed25519 } from '@noble/curves/ed25519.js';
import { bytesToNumberLE } from '@noble/curves/utils.js';
import { sha512 } from '@noble/hashes/sha2.js';
import { concatBytes } from '@noble/hashes/utils.js';
import { memberIdOf } from '#protocols/shared/contract/keys.ts';
import { nonCanonicalKey } from './signature-vectors.ts';

const { Point } = ed25519;
const { BASE, Fn } = Point;
const order4 = Point.fromBytes(new Uint8Array(32));

/** @param secret the key without its part of small order, as a multiple of the base point */
function memberOf(kind: string, publicKey: Uint8Array, secret: bigint) {
  // RFC 8032 §5.1.6 with the nonce 1.
  const signNow = (message: Uint8Array): Uint8Array => {
    const k = bytesToNumberLE(sha512(concatBytes(BASE.toBytes(), publicKey, message)));
    return concatBytes(BASE.toBytes(), Fn.toBytes(Fn.create(1n + k * secret)));
  };
  const sign = (message: Uint8Array) => Promise.resolve(signNow(message));
  return { kind, id: memberIdOf(publicKey), publicKey, signNow, sign };
}

export const weakMembers = [
  memberOf('of small order', order4.toBytes(), 0n),
  memberOf('of mixed order', BASE.multiply(7n).add(order4).toBytes(), 7n),
  memberOf('in a second encoding', nonCanonicalKey, 0n),
];
