/** SHA-256 over text, and a map whose digest only re-hashes what changed since the last call. */
import * as v from 'valibot';
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, concatBytes } from '@noble/hashes/utils.js';
import { Writer } from './binary.ts';

/** The schema of a digest: 64 lowercase hex digits. */
export const digestSchema = v.pipe(v.string(), v.regex(/^[0-9a-f]{64}$/));

/** The first 8 digits: as many as a person can compare. */
export const shortDigest = (digest: string): string => digest.slice(0, 8);

const encoder = new TextEncoder();
/** The buffer into which all tagged hashers write their values. */
const scratchBuffer = new Writer();

/** The SHA-256 of `message`, as 64 lowercase hex digits. The input must have no lone surrogates, which all encode alike. */
export const sha256Hex = (message: string): string => bytesToHex(sha256(encoder.encode(message)));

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
  const afterTag = sha256.create().update(tagHash).update(tagHash);
  return (...value) => {
    scratchBuffer.length = 0;
    write(scratchBuffer, ...value);
    const { bytes, length } = scratchBuffer;
    return bytesToHex(afterTag.clone().update(bytes.subarray(0, length)).digest());
  };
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
