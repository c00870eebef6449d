/**
 * A message from a member to others that have no link with it. It travels from tab to tab, signed by its author: a tab
 * on the way can drop it, but cannot change it.
 *
 * | bytes | content |
 * |---|---|
 * | 0 | how many tabs may still forward it: the only byte that changes on the way |
 * | 1 | kind of the section in it |
 * | 2–33 | the author's public key |
 * | 34–41 | its number: grows with each message of the author, over reloads too |
 * | 42–57 | the receiver; zeros: everybody |
 * | 58–121 | the author's signature of the room, of bytes 1–57 and of the section |
 * | 122– | the section |
 */
import { bytesToHex, concatBytes, hexToBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { memberIdOf } from '#protocols/shared/contract/keys.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { HelloSigner } from '#runtime/mesh/hello.ts';
import type { FrameSection } from '#runtime/mesh/transport.ts';

const kinds = ['room', 'trace', 'request', 'reply'] as const;
/** Kinds of sections that are relayed. Consensus messages are not: replicas of one cluster have links. */
export type RelayedKind = (typeof kinds)[number];

/** Hops from one end of the tree to the other: at most 18 with 256 members. */
const hopsMax = 20;
/** The size limit of a relayed message. The largest is a page of a client's history. */
const relayedBytesMax = limits.messageBytesMax;

const keyAt = 2;
const numberAt = 34;
const toAt = 42;
const signatureAt = 58;
const bodyAt = 122;
const everybody = '0'.repeat(32);

export interface RelayedHeader {
  readonly kind: RelayedKind;
  readonly number: number;
  /** The recipient; `null` for a broadcast. */
  readonly to: MemberId | null;
}

export interface RelayedMessage extends RelayedHeader {
  readonly author: MemberId;
  readonly publicKey: Uint8Array;
  readonly signature: Uint8Array;
  readonly section: FrameSection;
  /** The whole message in its wire format. */
  readonly bytes: Uint8Array;
}

export async function encodeRelayedMessage(
  { kind, number, to }: RelayedHeader,
  body: Uint8Array,
  { room, signer }: { readonly room: string; readonly signer: HelloSigner },
): Promise<Uint8Array> {
  const bytes = new Uint8Array(bodyAt + body.byteLength);
  bytes.set([hopsMax, kinds.indexOf(kind)]);
  bytes.set(signer.publicKey, keyAt);
  new DataView(bytes.buffer).setBigUint64(numberAt, BigInt(number), true);
  bytes.set(hexToBytes(to ?? everybody), toAt);
  bytes.set(body, bodyAt);
  bytes.set(await signer.sign(relayedBytesToSign(bytes, room)), signatureAt);
  return bytes;
}

/** Decodes a relayed message, or returns `null` if it is malformed. It does not verify the signature. */
export function decodeRelayedMessage(bytes: Uint8Array): RelayedMessage | null {
  if (bytes.byteLength < bodyAt || bytes.byteLength > relayedBytesMax) return null;
  const kind = kinds[bytes[1] as number];
  const number = new DataView(bytes.buffer, bytes.byteOffset).getBigUint64(numberAt, true);
  if (!kind || number > BigInt(limits.integerMax)) return null;
  const publicKey = bytes.slice(keyAt, numberAt);
  const to = bytesToHex(bytes.subarray(toAt, signatureAt));
  return {
    kind,
    number: Number(number),
    to: to === everybody ? null : (to as MemberId),
    author: memberIdOf(publicKey),
    publicKey,
    signature: bytes.slice(signatureAt, bodyAt),
    section: { kind, bytes: bytes.subarray(bodyAt) },
    bytes,
  };
}

/** The bytes that the author signs. */
export function relayedBytesToSign(bytes: Uint8Array, room: string): Uint8Array {
  const domain = utf8ToBytes(`synod/letter/2 ${room} `);
  return concatBytes(domain, bytes.subarray(1, signatureAt), bytes.subarray(bodyAt));
}

/** A copy of the message with its hop limit decremented; `null` if the limit is used up. */
export function bytesForNextHop({ bytes }: RelayedMessage): Uint8Array | null {
  const hops = bytes[0] as number;
  if (hops <= 1) return null;
  const next = bytes.slice();
  next[0] = Math.min(hops, hopsMax) - 1;
  return next;
}
