/** SHA-256 over text, and a map whose digest only re-hashes what changed since the last call. */
import * as v from 'valibot';
import { _SHA256, sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, concatBytes } from '@noble/hashes/utils.js';
import { Writer } from './binary.ts';
import { limits } from '#protocols/shared/contract/limits.ts';

/** The schema of a digest: 64 lowercase hex digits. */
export const digestSchema = v.pipe(v.string(), v.regex(/^[0-9a-f]{64}$/));

/** The first 8 digits: as many as a person can compare. */
export const shortDigest = (digest: string): string => digest.slice(0, 8);

const encoder = new TextEncoder();
/** The most UTF-8 bytes of one UTF-16 code unit. */
const bytesPerUnitMax = 3;
const blockBytes = 64;
/** The most bytes that SHA-256 appends to a message: a marker, zeros, and the length in bits. */
const paddingBytesMax = blockBytes + 8;
/** Shared buffer for messages up to the size of a state chunk. */
const scratchBuffer = new Writer();

/** The bare compression function of SHA-256. Creating a full hasher would cost as much as hashing two blocks. */
class Sha256Compressor extends _SHA256 {
  readonly initialState = this.S.slice();
  #scratchView = new DataView(scratchBuffer.bytes.buffer);

  /**
   * The 8 state words after compressing the scratch buffer, which must hold whole blocks, starting at `from`. The next
   * call overwrites them.
   */
  compress(from: Int32Array): Int32Array {
    const { bytes, length } = scratchBuffer;
    if (this.#scratchView.buffer !== bytes.buffer) this.#scratchView = new DataView(bytes.buffer);
    this.S.set(from);
    for (let at = 0; at < length; at += blockBytes) this.process(this.#scratchView, at);
    return this.S;
  }
}
const compressor = new Sha256Compressor();

/** The SHA-256 of `message`, as 64 lowercase hex digits. The input must have no lone surrogates, which all encode alike. */
export function sha256Hex(message: string): string {
  if (message.length > limits.chunkCharactersMax) {
    return bytesToHex(sha256(encoder.encode(message)));
  }
  scratchBuffer.length = 0;
  scratchBuffer.reserve(bytesPerUnitMax * message.length);
  scratchBuffer.length = encoder.encodeInto(message, scratchBuffer.bytes).written;
  return digestOfScratch(compressor.initialState, 0);
}

/**
 * Creates a digest function for one kind of value: 64 lowercase hex digits over the bytes that `write` produces, tagged
 * as in BIP 340. The tag fills the first block, which is compressed only once. No two kinds may share a tag. `write`
 * must produce different bytes for different values, and must not compute another digest.
 */
export function taggedHasher<Value extends readonly unknown[]>(
  tag: string,
  write: (out: Writer, ...value: Value) => void,
): (...value: Value) => string {
  const tagHash = sha256(encoder.encode(tag));
  scratchBuffer.length = 0;
  scratchBuffer.append(tagHash);
  scratchBuffer.append(tagHash);
  const midstate = compressor.compress(compressor.initialState).slice();
  return (...value) => {
    scratchBuffer.length = 0;
    write(scratchBuffer, ...value);
    return digestOfScratch(midstate, blockBytes);
  };
}

/** Finishes a hash over the scratch buffer. `from` is the hash state after the first `bytesBefore` bytes. */
function digestOfScratch(from: Int32Array, bytesBefore: number): string {
  padToBlocks(bytesBefore);
  return hexOf(compressor.compress(from));
}

/** Pads the scratch buffer to whole blocks (FIPS 180-4 §5.1.1). */
function padToBlocks(bytesBefore: number): void {
  const { length } = scratchBuffer;
  scratchBuffer.reserve(paddingBytesMax);
  const { bytes } = scratchBuffer;
  const end = Math.ceil((length + 9) / blockBytes) * blockBytes;
  bytes[length] = 0x80;
  bytes.fill(0, length + 1, end);
  // The length in bits, in 8 bytes.
  for (
    let at = end - 1, bits = 8 * (bytesBefore + length);
    bits > 0;
    bits = Math.floor(bits / 256)
  ) {
    bytes[at--] = bits % 256;
  }
  scratchBuffer.length = end;
}

const hexCharCodes = Array.from('0123456789abcdef', (digit) => digit.charCodeAt(0));
const digestCharCodes = new Array<number>(64).fill(0);

/** Formats a digest as hex in one call. Flattening a string built digit by digit would cost more than the hash. */
function hexOf(words: Int32Array): string {
  for (let i = 0; i < digestCharCodes.length; i++) {
    const word = words[i >> 3] as number;
    digestCharCodes[i] = hexCharCodes[(word >>> (28 - 4 * (i & 7))) & 15] as number;
  }
  return String.fromCharCode(...digestCharCodes);
}

const bucketCount = 256;
/** The hash of a bucket without keys. */
const emptyHash = new Uint8Array(32);

/**
 * A map from string to string with a digest over its whole content: a two-level Merkle tree of 256 buckets. Keys are
 * spread by their own hash, so a change re-hashes one bucket. Equal content gives equal digests, whatever the order of
 * changes. Unlike with a sum of hashes, nobody can find entries that cancel out.
 */
export class DigestedMap {
  readonly #entries = new Map<string, { value: string; readonly bucket: number }>();
  /** All keys in code-unit order; `null` after a key was added or deleted. */
  #sortedKeys: readonly string[] | null = null;
  /** The keys in each bucket. A bucket is created with its first key, because most maps are small. */
  readonly #buckets: Set<string>[] = [];
  readonly #bucketHashes: Uint8Array[] = new Array<Uint8Array>(bucketCount).fill(emptyHash);
  /** Per bucket: 1 if it changed since it was last hashed. */
  readonly #dirtyBuckets = new Uint8Array(bucketCount);

  get size(): number {
    return this.#entries.size;
  }

  get(key: string): string | undefined {
    return this.#entries.get(key)?.value;
  }

  set(key: string, value: string): void {
    const entry = this.#entries.get(key);
    if (entry) {
      entry.value = value;
      this.#dirtyBuckets[entry.bucket] = 1;
      return;
    }
    const bucket = sha256(encoder.encode(key))[0] as number;
    this.#entries.set(key, { value, bucket });
    (this.#buckets[bucket] ??= new Set()).add(key);
    this.#sortedKeys = null;
    this.#dirtyBuckets[bucket] = 1;
  }

  delete(key: string): void {
    const entry = this.#entries.get(key);
    if (!entry) return;
    this.#entries.delete(key);
    this.#sortedKeys = null;
    this.#buckets[entry.bucket]?.delete(key);
    this.#dirtyBuckets[entry.bucket] = 1;
  }

  /** All entries, sorted by the code units of their keys: the same on every replica. */
  sortedEntries(): [key: string, value: string][] {
    this.#sortedKeys ??= [...this.#entries.keys()].sort();
    return this.#sortedKeys.map((key) => [key, this.get(key) ?? '']);
  }

  /** 64 lowercase hex digits over the whole content. */
  digest(): string {
    for (const [bucket, isDirty] of this.#dirtyBuckets.entries()) {
      if (isDirty) this.#bucketHashes[bucket] = this.#hashBucket(bucket);
    }
    this.#dirtyBuckets.fill(0);
    return bytesToHex(sha256(concatBytes(...this.#bucketHashes)));
  }

  #hashBucket(bucket: number): Uint8Array {
    const keys = [...(this.#buckets[bucket] ?? [])].sort();
    if (keys.length === 0) return emptyHash;
    const hash = sha256.create();
    for (const key of keys) {
      // JSON quotes both strings, so that no two different entries give the same bytes.
      hash.update(encoder.encode(JSON.stringify([key, this.get(key)])));
    }
    return hash.digest();
  }
}
