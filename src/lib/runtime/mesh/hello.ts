/**
 * The handshake on every new channel: each side says who it is, and proves that it holds the key. The signed text
 * contains the room, both sides, both nonces, both page loads, the channel itself, and which side signs. So a proof
 * cannot be replayed, reflected, or passed on by a server in the middle.
 *
 * | frame | after the type byte |
 * |---|---|
 * | hello | version (1), public key (32), nonce (32), incarnation (8), and padding if it tests a path |
 * | proof | signature (64) |
 * | ready | nothing: the other side's proof was valid |
 */
import { memberIdOf } from '#protocols/shared/contract/keys.ts';
import { concatBytes, randomBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { CloseReason } from './close-reasons.ts';
import { frameType, type Bytes } from './framing.ts';
import { meshLimits } from './limits.ts';

/** Holds a member's key. */
export interface HelloSigner {
  /** The Ed25519 public key, 32 bytes. */
  readonly publicKey: Uint8Array;
  /** Returns a 64-byte signature. Two signatures of one message may differ, so never compare signatures. */
  sign(message: Uint8Array): Promise<Uint8Array>;
}

/** Whether `signature` of `message` is valid for `publicKey` under ZIP215. Never rejects. */
export type HelloVerifier = (
  publicKey: Uint8Array,
  message: Uint8Array,
  signature: Uint8Array,
) => Promise<boolean>;

/** A member, as described in its hello. It has no name there: names come from the signaling server. */
export interface MeshMember {
  readonly id: MemberId;
  readonly publicKey: Uint8Array;
  /** Grows with each page load of this member, so that a new page replaces the old one's link. */
  readonly incarnation: number;
}

/** Returns `true` to admit the member, or else the reason for refusing it. */
export type AdmissionCheck = (member: MeshMember) => true | CloseReason;

export interface HandshakeHello extends MeshMember {
  readonly nonce: Uint8Array;
}

const version = 2;
const keyAt = 2;
const nonceAt = 34;
const incarnationAt = nonceAt + meshLimits.nonceBytes;
const helloBytes = incarnationAt + 8;
const proofBytes = 65;

export function newHandshakeHello(
  publicKey: Uint8Array,
  { incarnation }: Pick<MeshMember, 'incarnation'>,
): HandshakeHello {
  return {
    id: memberIdOf(publicKey),
    publicKey,
    incarnation,
    nonce: randomBytes(meshLimits.nonceBytes),
  };
}

export function encodeHello({ publicKey, nonce, incarnation }: HandshakeHello): Bytes {
  const frame = new Uint8Array(helloBytes);
  frame[0] = frameType.hello;
  frame[1] = version;
  frame.set(publicKey, keyAt);
  frame.set(nonce, nonceAt);
  new DataView(frame.buffer).setBigUint64(incarnationAt, BigInt(incarnation), true);
  return frame;
}

/** A hello that arrives only if the path carries packets of the full size. */
export function encodePaddedHello(hello: HandshakeHello): Bytes {
  const frame = new Uint8Array(meshLimits.paddedHelloBytes);
  frame.set(encodeHello(hello));
  return frame;
}

/** Parses a hello. Returns `null` if it is malformed. Its key is checked later, with the proof. */
export function decodeHello(frame: Uint8Array): HandshakeHello | null {
  if (![helloBytes, meshLimits.paddedHelloBytes].includes(frame.byteLength)) return null;
  if (frame[0] !== frameType.hello || frame[1] !== version) return null;
  const view = new DataView(frame.buffer, frame.byteOffset);
  const incarnation = view.getBigUint64(incarnationAt, true);
  const publicKey = frame.slice(keyAt, nonceAt);
  if (incarnation > BigInt(limits.integerMax)) return null;
  return {
    id: memberIdOf(publicKey),
    publicKey,
    nonce: frame.slice(nonceAt, incarnationAt),
    incarnation: Number(incarnation),
  };
}

export function encodeHandshakeProof(signature: Uint8Array): Bytes {
  const frame = new Uint8Array(proofBytes);
  frame[0] = frameType.proof;
  frame.set(signature, 1);
  return frame;
}

/** The signature; `null` when malformed. */
export function decodeHandshakeProof(frame: Uint8Array): Uint8Array | null {
  return frame[0] === frameType.proof && frame.byteLength === proofBytes ? frame.slice(1) : null;
}

export interface HandshakeTranscript {
  readonly room: string;
  /** {@link Channel.binding} of the channel. */
  readonly binding: string;
  readonly self: HandshakeHello;
  readonly peer: HandshakeHello;
}

/** What `signer` signs: both hellos in an order that both sides agree on, and which side it is. */
export function handshakeProofMessage(
  { room, binding, self, peer }: HandshakeTranscript,
  signer: MemberId,
): Uint8Array {
  const [lower, higher] = self.id < peer.id ? [self, peer] : [peer, self];
  return concatBytes(
    utf8ToBytes('synod/link/1'),
    sized(utf8ToBytes(room)),
    sized(utf8ToBytes(binding)),
    sized(encodeHello(lower)),
    sized(encodeHello(higher)),
    utf8ToBytes(signer === lower.id ? 'lower' : 'higher'),
  );
}

function sized(bytes: Uint8Array): Uint8Array {
  const length = new Uint8Array(4);
  new DataView(length.buffer).setUint32(0, bytes.byteLength, true);
  return concatBytes(length, bytes);
}
