/** Checks that a tab holds the key behind its id, and that a facilitator has signed the policy that it brings. */
import { ed25519 } from '@noble/curves/ed25519.js';
import { hexToBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import { memberIdOf } from '#protocols/shared/contract/keys.ts';
import {
  signedTextsOf,
  policyProblem,
  type SignedPolicy,
  type RoomIdentity,
  type SignedText,
} from './signed-policy.ts';
import { keyProofText, type PresentMember } from './messages.ts';

/** Whether an Ed25519 signature is valid. It may throw for a malformed key. */
export type SignedTextVerifier = (signed: SignedText) => boolean;

/** Verifies a signature in JavaScript, for a tab that hosts signaling. The server has a faster verifier. */
export const verifyWithNoble: SignedTextVerifier = ({ publicKey, text, signature }) =>
  ed25519.verify(hexToBytes(signature), utf8ToBytes(text), hexToBytes(publicKey));

export interface KeyClaim {
  readonly member: PresentMember;
  /** The room code that the tab signed; empty for `create`. */
  readonly code: string;
  /** Ed25519 signature of {@link keyProofText}, 128 hex digits. */
  readonly proof: string;
}

/** True when `claim` is signed, for this connection's `nonce`, by the key its id derives from. */
export function isKeyProved(nonce: string, claim: KeyClaim, verify: SignedTextVerifier): boolean {
  const { member, code, proof: signature } = claim;
  const { id, publicKey } = member;
  if (memberIdOf(hexToBytes(publicKey)) !== id) return false;
  return isValid({ publicKey, signature, text: keyProofText(nonce, code, id) }, verify);
}

/** Whether the founder of `room`, or a deputy of that founder, has signed `policy` for it. */
export const isPolicySigned = (
  policy: SignedPolicy,
  room: RoomIdentity,
  verify: SignedTextVerifier,
): boolean =>
  policyProblem(policy, room) === null &&
  signedTextsOf(policy).every((one) => isValid(one, verify));

/**
 * Also rejects small-order keys, for which one signature is valid for every message. Peers reject mixed-order keys too,
 * but that check costs as much as ten signatures, and such a key gains nothing here. Never throws.
 */
function isValid(signed: SignedText, verify: SignedTextVerifier): boolean {
  try {
    return verify(signed) && !ed25519.Point.fromHex(signed.publicKey).isSmallOrder();
  } catch {
    return false;
  }
}
