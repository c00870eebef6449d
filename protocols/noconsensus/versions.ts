/** The versions that one replica holds, in buckets with a digest each (NC1, NC7). */
import { type MemberId, ownerOf } from '#protocols/shared/contract/ids.ts';
import { sha256Hex } from '#protocols/shared/kit/encoding/digest.ts';
import { bucketCount, type Version } from './messages.ts';
import { bytesOf, compareStamps } from './rules.ts';

/** How many of the newest versions a summary holds. */
export const versionsShownMax = 8;

/** A digest is a sum of hashes, so a write changes it without reading its bucket. That is safe only without Byzantine replicas. */
const digestDigits = 12;
const digestModulus = 16 ** digestDigits;

export interface VersionStore {
  readonly byKey: Map<string, Version>;
  /** By bucket: its keys, and the sum of the hashes of their versions. */
  readonly bucketKeys: readonly Set<string>[];
  readonly bucketDigests: number[];
  /** The total size of all versions, by `bytesOf`. */
  totalBytes: number;
  /** The total size of the stored versions that each member wrote. */
  readonly bytesByWriter: Map<MemberId, number>;
  /** The versions with the highest timestamps, the highest first. */
  newestVersions: readonly Version[];
}

export const emptyVersionStore = (): VersionStore => ({
  byKey: new Map(),
  bucketKeys: Array.from({ length: bucketCount }, () => new Set()),
  bucketDigests: Array.from({ length: bucketCount }, () => 0),
  totalBytes: 0,
  bytesByWriter: new Map(),
  newestVersions: [],
});

const bucketOf = (key: string): number => parseInt(sha256Hex(key).slice(0, 2), 16) % bucketCount;

/** The hash omits the ancestors: two replicas that got the same request may have given it different ones. */
function hashOf({ key, value, time, client, seq }: Version): number {
  const hash = sha256Hex(JSON.stringify([key, value, time, client, seq]));
  return parseInt(hash.slice(0, digestDigits), 16);
}

/** Stores `version`, replacing the previous version of its key. */
export function setVersion(versions: VersionStore, version: Version): void {
  const { key } = version;
  const stored = versions.byKey.get(key);
  const bucket = bucketOf(key);
  const hashDelta = hashOf(version) + (stored ? digestModulus - hashOf(stored) : 0);
  versions.byKey.set(key, version);
  versions.bucketKeys[bucket]?.add(key);
  versions.bucketDigests[bucket] =
    ((versions.bucketDigests[bucket] ?? 0) + hashDelta) % digestModulus;
  if (stored) addBytes(versions, stored, -bytesOf(stored));
  addBytes(versions, version, bytesOf(version));
  versions.newestVersions = [
    version,
    ...versions.newestVersions.filter((other) => other !== stored),
  ]
    .sort((a, b) => compareStamps(b, a))
    .slice(0, versionsShownMax);
}

function addBytes(versions: VersionStore, { client }: Version, bytes: number): void {
  const writer = ownerOf(client);
  const writerBytes = (versions.bytesByWriter.get(writer) ?? 0) + bytes;
  if (writerBytes > 0) versions.bytesByWriter.set(writer, writerBytes);
  else versions.bytesByWriter.delete(writer);
  versions.totalBytes += bytes;
}

/** The versions of `bucket` whose keys are above `after`, by key. */
export function versionsInBucket(
  { bucketKeys, byKey }: VersionStore,
  bucket: number,
  after: string,
): Version[] {
  const laterKeys = [...(bucketKeys[bucket] ?? [])].filter((key) => key > after);
  return laterKeys.sort().flatMap((key) => byKey.get(key) ?? []);
}
