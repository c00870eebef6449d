/**
 * The frames of a hall. The server passes them on, and can neither read, change nor repeat them.
 *
 * | frame | after its first byte |
 * |---|---|
 * | `hello` | the guest's nonce |
 * | `welcome` | the host's public key, its nonce, and a sealed {@link HallKeyTicket} |
 * | `sealed` | a count, and a message under the key of this direction |
 * | `broadcast` | the host's rank, the hall key's id, a count, a message under that key, and the host's signature |
 *
 * The keys of a pair come from both identities (X25519) and both nonces. So a frame of an earlier handshake opens
 * nothing. Counts must grow, but may have gaps, because the server drops frames for slow readers.
 */
import { chacha20poly1305 } from '@noble/ciphers/chacha.js';
import { hkdf } from '@noble/hashes/hkdf.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, concatBytes, randomBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import type { Ed25519Sign, Ed25519Verify } from '#runtime/host/crypto/ed25519.ts';

type Frame = Uint8Array<ArrayBuffer>;

/** The first byte of a frame. */
export const hallFrameKinds = {
  hello: 0x40,
  welcome: 0x41,
  sealed: 0x42,
  broadcast: 0x43,
} as const;

const keyBytes = 32;
const nonceBytes = 16;
const countBytes = 4;
const keyIdBytes = 8;
const signatureBytes = 64;
const broadcastHeadBytes = 2 + keyIdBytes + countBytes;

const frameOf = (...parts: Uint8Array[]): Frame => concatBytes(...parts) as Frame;

function bytesOfCount(count: number): Uint8Array {
  const bytes = new Uint8Array(countBytes);
  new DataView(bytes.buffer).setUint32(0, count);
  return bytes;
}

const countAt = (bytes: Uint8Array, at: number): number =>
  new DataView(bytes.buffer, bytes.byteOffset).getUint32(at);

const cipherOf = (key: Uint8Array, count: number) =>
  chacha20poly1305(key, concatBytes(new Uint8Array(8), bytesOfCount(count)));

function decrypted(key: Uint8Array, count: number, sealed: Uint8Array): Uint8Array | null {
  try {
    return cipherOf(key, count).decrypt(sealed);
  } catch {
    return null;
  }
}

/** One end of the channel between the host and one guest. */
export class GuestCipher {
  readonly #sending: Uint8Array;
  readonly #receiving: Uint8Array;
  #sent = 0;
  #received = 0;

  /** @param nonces the guest's nonce, followed by the host's */
  constructor(end: 'host' | 'guest', secret: Uint8Array, nonces: Uint8Array, room: string) {
    const keys = hkdf(sha256, secret, nonces, utf8ToBytes(`synod/hall/1 ${room}`), 2 * keyBytes);
    const ofHost = keys.subarray(0, keyBytes);
    const ofGuest = keys.subarray(keyBytes);
    this.#sending = end === 'host' ? ofHost : ofGuest;
    this.#receiving = end === 'host' ? ofGuest : ofHost;
  }

  seal(plain: Uint8Array): Frame {
    const count = ++this.#sent;
    const sealed = cipherOf(this.#sending, count).encrypt(plain);
    return frameOf(Uint8Array.of(hallFrameKinds.sealed), bytesOfCount(count), sealed);
  }

  /** Decrypts a frame. Returns `null` if it is forged, replayed, or older than a frame that was already accepted. */
  open(frame: Uint8Array): Uint8Array | null {
    const count = frame.length > countBytes ? countAt(frame, 1) : 0;
    if (count <= this.#received) return null;
    const plain = decrypted(this.#receiving, count, frame.subarray(1 + countBytes));
    if (plain) this.#received = count;
    return plain;
  }
}

/** The hall key, which a guest gets in the handshake and needs to decrypt the host's broadcasts. */
export interface HallKeyTicket {
  readonly key: Uint8Array;
  /** The sequence number of the newest state. The guest drops earlier broadcasts as stale. */
  readonly since: number;
}

export const newHallKey = (): Uint8Array => randomBytes(keyBytes);

const keyIdOf = (key: Uint8Array): Uint8Array => sha256(key).subarray(0, keyIdBytes);
export const hallKeyId = (key: Uint8Array): string => bytesToHex(keyIdOf(key));

export const newGuestHello = (): Frame =>
  frameOf(Uint8Array.of(hallFrameKinds.hello), randomBytes(nonceBytes));

export const isGuestHello = (frame: Uint8Array): boolean =>
  frame[0] === hallFrameKinds.hello && frame.length === 1 + nonceBytes;

/** The inputs that both ends of a handshake know. `secret` is the X25519 shared secret of their identities. */
interface Handshake {
  readonly hello: Uint8Array;
  readonly secret: Uint8Array;
  readonly room: string;
}

/** Builds the host's `welcome` frame in answer to a `hello`, and the host's cipher for the new channel. */
export function sealWelcome(
  { hello, secret, room }: Handshake,
  hostKey: Uint8Array,
  { key, since }: HallKeyTicket,
): { readonly frame: Frame; readonly seal: GuestCipher } {
  const nonce = randomBytes(nonceBytes);
  const seal = new GuestCipher('host', secret, concatBytes(hello.subarray(1), nonce), room);
  const ticket = seal.seal(concatBytes(key, bytesOfCount(since)));
  return { frame: frameOf(Uint8Array.of(hallFrameKinds.welcome), hostKey, nonce, ticket), seal };
}

/** The host's public key as a `welcome` claims it. It is not authenticated yet. */
export const hostKeyInWelcome = (welcome: Uint8Array): Uint8Array => welcome.slice(1, 1 + keyBytes);

/** Decrypts a `welcome`, and returns the hall key and the guest's cipher; `null` unless it answers this `hello`. */
export function openWelcome(
  { hello, secret, room }: Handshake,
  welcome: Uint8Array,
): { readonly ticket: HallKeyTicket; readonly seal: GuestCipher } | null {
  const ticketAt = 1 + keyBytes + nonceBytes;
  const nonces = concatBytes(hello.subarray(1), welcome.subarray(1 + keyBytes, ticketAt));
  const seal = new GuestCipher('guest', secret, nonces, room);
  const plain = seal.open(welcome.subarray(ticketAt));
  if (plain?.length !== keyBytes + countBytes) return null;
  return { ticket: { key: plain.slice(0, keyBytes), since: countAt(plain, keyBytes) }, seal };
}

/** The unencrypted header of a broadcast. */
export interface BroadcastHeader {
  /** The host's rank, from 0 to 255. Of two hosts, guests follow the one with the lower rank. */
  readonly rank: number;
  readonly keyId: string;
  /** The sequence number, from 1. It is also the nonce, so it is never reused with one key. */
  readonly count: number;
}

/** A host that resigns sends this rank in its last broadcast, so that guests prefer any other host. */
export const resignedHostRank = 255;

/**
 * The bytes that the host signs. They contain only the frame's digest, so that signing large frames stays cheap without
 * WebCrypto.
 */
const signedBytesOf = (unsigned: Uint8Array): Uint8Array =>
  utf8ToBytes(`synod/hall/1 ${bytesToHex(sha256(unsigned))}`);

export async function sealBroadcast(
  plain: Uint8Array,
  { key, rank, count }: Omit<BroadcastHeader, 'keyId'> & Pick<HallKeyTicket, 'key'>,
  sign: Ed25519Sign,
): Promise<Frame> {
  const head = [Uint8Array.of(hallFrameKinds.broadcast, rank), keyIdOf(key), bytesOfCount(count)];
  const unsigned = frameOf(...head, cipherOf(key, count).encrypt(plain));
  return frameOf(unsigned, await sign(signedBytesOf(unsigned)));
}

/** Parses the header of a broadcast. Returns `null` if `frame` is too short. */
export function broadcastHeaderOf(frame: Uint8Array): BroadcastHeader | null {
  if (frame.length < broadcastHeadBytes + signatureBytes) return null;
  return {
    rank: frame[1] as number,
    keyId: bytesToHex(frame.subarray(2, 2 + keyIdBytes)),
    count: countAt(frame, 2 + keyIdBytes),
  };
}

/**
 * Decrypts a frame that {@link broadcastHeaderOf} accepts. Returns `null` unless the host has signed it: encryption
 * alone does not prove the sender, because every guest has `key`.
 */
export async function openBroadcast(
  frame: Uint8Array,
  { key, hostKey }: { readonly key: Uint8Array; readonly hostKey: Uint8Array },
  verify: Ed25519Verify,
): Promise<Uint8Array | null> {
  const unsigned = frame.subarray(0, -signatureBytes);
  const count = countAt(frame, 2 + keyIdBytes);
  const plain = decrypted(key, count, unsigned.subarray(broadcastHeadBytes));
  if (!plain) return null;
  const isSigned = await verify(hostKey, signedBytesOf(unsigned), frame.subarray(-signatureBytes));
  return isSigned ? plain : null;
}
