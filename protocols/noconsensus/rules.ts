/** The rules that make the replicas eventually consistent. None of them puts commands into a total order. */
import { ownerOf } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { majority } from '#protocols/shared/contract/quorum.ts';
import { textBytesOf } from '#protocols/shared/contract/service/quota-bytes.ts';
import { memberBytesMax } from '#protocols/shared/contract/service/state-machine.ts';
import type { Switch } from '#protocols/shared/contract/switches.ts';
import { ancestorsMax, type Stamp, type Version } from './messages.ts';

export const majoritiesSwitch: Switch = {
  name: 'majorities',
  title: 'Majorities',
  benefit: 'Writes and reads wait for a majority, so a read meets every answered write.',
  costs: 'The smaller side of a partition waits, and the answers are still not linearizable.',
};

/** W and R, the replicas that a write and a read wait for (NC5). */
export const quorumOf = (n: number, switches: readonly string[] = []): number =>
  switches.includes(majoritiesSwitch.name) ? majority(n) : 1;

const compareTexts = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

/** Positive if `a` is the higher timestamp, and 0 if both are of one request (NC1). */
export const compareStamps = (a: Stamp, b: Stamp): number =>
  a.time - b.time || compareTexts(a.client, b.client) || a.seq - b.seq;

/**
 * Whether `version` replaces `stored` (NC3). One timestamp can have two values, if two replicas executed an `append` and
 * its retry on different values. Then the greater value wins, as in Cassandra.
 */
export function replaces(version: Version, stored: Version | undefined): boolean {
  if (!stored) return true;
  const order = compareStamps(version, stored);
  if (order !== 0) return order > 0;
  return version.value !== null && (stored.value === null || version.value > stored.value);
}

/** The fixed size charged for each version, so that tombstones count towards the store's limit too. */
const overheadBytes = 128;

export const bytesOf = (version: Version | undefined): number =>
  version ? overheadBytes + textBytesOf(version.key) + textBytesOf(version.value ?? '') : 0;

/** The bytes used in a replica's store: in total, and by one writer. */
interface UsedBytes {
  readonly total: number;
  readonly ofWriter: number;
}

/**
 * Whether a replica has room for a client's `version` (NC8). A replica stores all that it accepts, so it adds at most
 * one store's limit to the merged data. Without a log there are no grants, so each writer has a member's quota (T10).
 * Deleting a stored key is always allowed.
 */
export function hasRoomForClient(used: UsedBytes, version: Version, stored?: Version): boolean {
  if (version.value === null && stored) return true;
  if (used.total + bytesOf(version) - bytesOf(stored) > limits.stateBytesMax) return false;
  const isOwn = stored && ownerOf(stored.client) === ownerOf(version.client);
  const growth = bytesOf(version) - (isOwn ? bytesOf(stored) : 0);
  return growth <= 0 || used.ofWriter + growth <= memberBytesMax(used.total - used.ofWriter);
}

/** The hard limit of a store: twice what `n` correct replicas can accept from clients (NC8, K11). */
export const mergedBytesMax = (n: number): number => 2 * n * limits.stateBytesMax;

/** The ancestors of a new version that follows `found` (NC9). */
export function ancestorsOfNextVersion(found: Version | undefined): readonly Stamp[] {
  if (!found) return [];
  const { time, client, seq, ancestors } = found;
  return [{ time, client, seq }, ...ancestors].slice(0, ancestorsMax);
}

export const isAncestor = (stamp: Stamp, { ancestors }: Version): boolean =>
  ancestors.some((ancestor) => compareStamps(ancestor, stamp) === 0);

/** Whether `winner` was written without knowledge of `loser` (NC9); `false` if too few ancestors are listed to tell. */
export function isConcurrent(loser: Version, winner: Version): boolean {
  if (isAncestor(loser, winner)) return false;
  const { ancestors } = winner;
  return (
    ancestors.length < ancestorsMax || ancestors.some((stamp) => compareStamps(loser, stamp) > 0)
  );
}

/** The rules that a planted bug may replace. */
export interface Rules {
  readonly replaces: typeof replaces;
}
