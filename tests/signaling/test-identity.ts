/** Members with real keys, the same ones in every run. */
import { memberIdOf } from '#protocols/shared/contract/keys.ts';
import { ed25519 } from '@noble/curves/ed25519.js';
import { bytesToHex, utf8ToBytes, hexToBytes } from '@noble/hashes/utils.js';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import {
  delegationText,
  policyText,
  packShortIds,
  type Door,
  type SignedPolicy,
} from '#signaling/rules/signed-policy.ts';
import { keyProofText, type PresentMember } from '#signaling/rules/messages.ts';

export interface TestIdentity {
  readonly member: PresentMember;
  /** Signs what a tab signs for this nonce and code (empty when it opens a room). */
  readonly prove: (nonce: string, code: string) => string;
  readonly sign: (text: string) => string;
}

let made = 0;

export function testIdentity(name: string): TestIdentity {
  made += 1;
  const secretKey = new Uint8Array(32);
  new DataView(secretKey.buffer).setUint32(0, made);
  const publicKey = bytesToHex(ed25519.getPublicKey(secretKey));
  const id = memberIdOf(hexToBytes(publicKey));
  const sign = (text: string): string => bytesToHex(ed25519.sign(utf8ToBytes(text), secretKey));
  return {
    member: { id, publicKey, name },
    prove: (nonce, code) => sign(keyProofText(nonce, code, id)),
    sign,
  };
}

type Person = Pick<TestIdentity, 'member'>;

export interface TestPolicyOptions {
  readonly entry?: Door['entry'];
  readonly admitted?: readonly Person[];
  readonly removed?: readonly Person[];
  readonly admittedGuests?: readonly Person[];
  /** Opens the hall. These people stay members. */
  readonly hall?: readonly Person[];
  readonly number?: number;
  readonly edition?: number;
  readonly deputies?: readonly Person[];
  /** Who signs the policy; the founder, if absent. */
  readonly by?: TestIdentity;
}

const idsOf = (people: readonly Person[] = []): MemberId[] =>
  people.map(({ member }) => member.id as MemberId);

/** A policy for the room that `founder` opened with this code. */
export function signedPolicyOf(
  code: string,
  founder: TestIdentity,
  terms: TestPolicyOptions = {},
): SignedPolicy {
  const { entry = 'open', number = 0, edition = 0, by = founder } = terms;
  const founderKey = founder.member.publicKey;
  const delegated = { room: code, founderKey, edition, deputies: idsOf(terms.deputies) };
  const unsigned = {
    delegation: { ...delegated, signature: founder.sign(delegationText(delegated)) },
    number,
    door: {
      entry,
      admitted: idsOf(terms.admitted),
      removed: idsOf(terms.removed),
      admittedGuests: packShortIds(idsOf(terms.admittedGuests)),
      ...(terms.hall && { hall: { members: idsOf(terms.hall) } }),
    },
    roomConfig: '0'.repeat(64),
    signerKey: by.member.publicKey,
  };
  return { ...unsigned, signature: by.sign(policyText(unsigned)) };
}

/** A member whose key is not used: for the pure rules, which check no keys. */
export function keylessMember(name: string): PresentMember {
  made += 1;
  // In both halves, since a hall's lists have only the first.
  const id = made.toString(16).padStart(16, '0').repeat(2);
  return { id, publicKey: id + id, name };
}
