/** Checks that a tab holds the key behind its id, and that a facilitator has signed the policy that it brings. */
import { ed25519 } from '@noble/curves/ed25519.js';
import { hexToBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import { memberIdOf } from '#protocols/shared/contract/keys.ts';
import {
  signedTexts,
  termsProblem,
  type SignedOrder,
  type RoomName,
  type SignedText,
} from './authority.ts';
import { proofText, type PresentMember } from './messages.ts';

/** Whether an Ed25519 signature is valid. It may throw for a malformed key. */
export type VerifyText = (signed: SignedText) => boolean;

/** For a tab that hosts signaling. The server has a faster one. */
export const verifyInScript: VerifyText = ({ publicKey, text, signature }) =>
  ed25519.verify(hexToBytes(signature), utf8ToBytes(text), hexToBytes(publicKey));

export interface KeyClaim {
  readonly member: PresentMember;
  /** As the tab signed it: empty when it opens a room. */
  readonly code: string;
  /** Ed25519 signature of {@link proofText}, 128 hex digits. */
  readonly proof: string;
}

/** True when `claim` is signed, for this connection's `nonce`, by the key its id derives from. */
export function isProved(nonce: string, claim: KeyClaim, verify: VerifyText): boolean {
  const { member, code, proof: signature } = claim;
  const { id, publicKey } = member;
  if (memberIdOf(hexToBytes(publicKey)) !== id) return false;
  return holds({ publicKey, signature, text: proofText(nonce, code, id) }, verify);
}

/** Whether the founder of `room`, or a deputy of that founder, has signed `order` for it. */
export const isValidSignature = (order: SignedOrder, room: RoomName, verify: VerifyText): boolean =>
  termsProblem(order, room) === null && signedTexts(order).every((one) => holds(one, verify));

/**
 * With a key of small order, one signature is valid for every text, and proves nothing. The links also refuse keys of
 * mixed order; that check costs ten signatures, and here such a key gains nothing. Never throws.
 */
function holds(signed: SignedText, verify: VerifyText): boolean {
  try {
    return verify(signed) && !ed25519.Point.fromHex(signed.publicKey).isSmallOrder();
  } catch {
    return false;
  }
}
