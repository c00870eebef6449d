/**
 * Finds a fork in the digests that replicas report for equal indices (DK5). Nobody signs them, so they convict nobody,
 * and any seat can report a false one (T4). So a difference counts only if enough seats back each of two digests, or
 * if the cluster has more faults than it tolerates anyway. Screens always name who reports what.
 */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { evictOldest } from '#protocols/shared/kit/collections/bounded-map.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { commandHashIn, type ExecutedDigest } from '#runtime/host/trace/executed-digests.ts';
import { isCorroborated, type ClaimSource } from '#runtime/membership/corroboration.ts';

/** The quota of positions remembered for each seat. A flood of digests evicts only those of its sender. */
export const digestsPerSeatMax = 512;

interface DigestPosition {
  readonly of: ExecutedDigest[0];
  readonly index: number;
}

export interface ReportedFork extends DigestPosition {
  /** The reporters, grouped by digest into two or more sides. A replica that lost writes in a crash may be in two. */
  readonly sides: readonly { readonly digest: string; readonly seats: readonly ReplicaId[] }[];
}

/** Whether the sides report different commands. If not, a nondeterministic command may explain the fork. */
export const isForkOfLogs = ({ of, sides }: ReportedFork): boolean =>
  of === 'command' && new Set(sides.map(({ digest }) => commandHashIn(digest))).size > 1;

/**
 * Names what the sides disagree on: `index 7`, `the result of index 7` or `the state after index 7`.
 * @param position the index in words. It is not a slot number: in most protocols, one slot holds several commands
 */
export function describeForkPosition(fork: ReportedFork, position = `index ${fork.index}`): string {
  if (fork.of === 'state') return `the state after ${position}`;
  return isForkOfLogs(fork) ? position : `the result of ${position}`;
}

const keyOf = ({ of, index }: DigestPosition): string => `${of} ${index}`;

export class ForkDetector {
  /** The first fork of the epoch. It stays, even if the replicas agree again later. */
  found: ReportedFork | null = null;
  readonly #claimSource: (id: ReplicaId) => ClaimSource;
  /** For each seat and position, the first digest reported, plus the latest if it differs. */
  readonly #digests = new Map<ReplicaId, Map<string, readonly string[]>>();
  /** The log positions for which replicas have reported different digests. */
  readonly #disputed = new Map<string, DigestPosition>();
  /** The disputed positions with new digests since the last check. Checks are frequent, so they skip the others. */
  readonly #changed = new Set<string>();
  /** The value of `isUnsafe` at the last check; `null` forces the next check to examine all disputed positions. */
  #wasUnsafe: boolean | null = null;
  readonly #liars = new Set<ReplicaId>();

  constructor(claimSource: (id: ReplicaId) => ClaimSource) {
    this.#claimSource = claimSource;
  }

  add(from: ReplicaId, digests: readonly ExecutedDigest[]): void {
    if (digests.length === 0 || this.#liars.has(from)) return;
    const reported = this.#digests.get(from) ?? new Map<string, readonly string[]>();
    this.#digests.set(from, reported);
    for (const [of, index, digest] of digests) {
      const key = keyOf({ of, index });
      const [first = digest, latest = digest] = reported.get(key) ?? [];
      reported.set(key, [...new Set([first, digest === first ? latest : digest])]);
      if (this.#sidesAt(key).length < 2) continue;
      this.#disputed.set(key, { of, index });
      this.#changed.add(key);
    }
    for (const [oldest] of evictOldest(reported, digestsPerSeatMax)) {
      if (this.#sidesAt(oldest).length < 2) this.#disputed.delete(oldest);
    }
  }

  /** Ignores all further digests of `id`, because its owner has made it lie. */
  distrust(id: ReplicaId): void {
    this.#liars.add(id);
  }

  /** Drops everything that `id` has reported. */
  forget(id: ReplicaId): void {
    this.#digests.delete(id);
    this.#wasUnsafe = null;
    if (this.found?.sides.some(({ seats }) => seats.includes(id))) this.found = null;
  }

  /**
   * Updates {@link found}, and returns whether this call found the first fork.
   * @param isUnsafe more replicas are faulty than the protocol tolerates, or all have a planted bug
   */
  check(isUnsafe: boolean): boolean {
    const before = this.found;
    const keys = isUnsafe === this.#wasUnsafe ? this.#changed : this.#disputed.keys();
    const places = before ? [before] : [...keys].flatMap((key) => this.#disputed.get(key) ?? []);
    this.#wasUnsafe = isUnsafe;
    this.#changed.clear();
    for (const { of, index } of places.sort((a, b) => a.index - b.index)) {
      const sides = this.#sidesAt(keyOf({ of, index }));
      const backed = sides.filter(({ seats }) => isCorroborated(seats.map(this.#claimSource)));
      // Require two reporters. Otherwise one seat could fake a fork by contradicting itself, and hide a real one.
      const reporters = new Set(sides.flatMap(({ seats }) => seats));
      if (backed.length < 2 && !(isUnsafe && sides.length > 1 && reporters.size > 1)) continue;
      if (!isSame(sides, before?.sides)) this.found = { of, index, sides };
      return before === null;
    }
    return false;
  }

  #sidesAt(key: string): ReportedFork['sides'] {
    const sides = new Map<string, ReplicaId[]>();
    for (const [seat, reported] of this.#digests) {
      for (const digest of reported.get(key) ?? []) {
        sides.set(digest, [...(sides.get(digest) ?? []), seat]);
      }
    }
    return [...sides].map(([digest, seats]) => ({ digest, seats }));
  }
}
