/**
 * Who forwards to whom in a room with more people than seats. Watchers, the members without a seat, form one tree.
 * Messages flow along its branches in both directions. Each member of the cluster is a leaf below one watcher.
 *
 * The tree depends only on who is present, so nobody has to arrange it. Each tab chooses only its own parent, and the
 * parent of a watcher has a lower id. So the branches form no circle, even if two tabs disagree about who is present.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';

/** A watcher forwards to at most this many other watchers. */
export const relayFanOutMax = 3;

export interface RelayTreeNodes {
  /** Members of the running cluster, all linked with each other; none in the lobby. */
  readonly members: readonly MemberId[];
  /** Everybody else who is present. */
  readonly watchers: readonly MemberId[];
}

/**
 * Everybody's parent; the root has none. The parent of the i-th watcher (by id, from 0) is one of the first i / 2. So
 * no branch is longer than log2 of their number, plus one. A hash of both ids chooses among them: when somebody leaves,
 * few others move.
 */
export function relayTreeOf({
  members,
  watchers,
}: RelayTreeNodes): ReadonlyMap<MemberId, MemberId> {
  const above = new Map<MemberId, MemberId>();
  const ranked = [...watchers].sort();
  const settle = (all: readonly MemberId[], most: number, among: (i: number) => number): void => {
    const taken = new Map<MemberId, number>();
    for (const [i, id] of all.entries()) {
      const free = ranked.slice(0, among(i)).filter((one) => (taken.get(one) ?? 0) < most);
      const chosen = best(id, free);
      if (!chosen) continue;
      above.set(id, chosen);
      taken.set(chosen, (taken.get(chosen) ?? 0) + 1);
    }
  };
  settle(ranked, relayFanOutMax, (i) => Math.ceil(i / 2));
  settle([...members].sort(), relayLeavesMax({ members, watchers }), () => ranked.length);
  return above;
}

/** Maximum of cluster members below one watcher: 1.5 times the average, so that few move when somebody leaves. */
export const relayLeavesMax = ({ members, watchers }: RelayTreeNodes): number =>
  Math.ceil((1.5 * members.length) / Math.max(1, watchers.length));

/** Rendezvous hashing: the one of `all` whose hash with `id` is highest. */
function best(id: MemberId, all: readonly MemberId[]): MemberId | null {
  let highest = -1;
  let chosen: MemberId | null = null;
  for (const one of all) {
    const number = hashOf(id + one);
    if (number > highest) {
      highest = number;
      chosen = one;
    }
  }
  return chosen;
}

/** FNV-1a, 32 bits, with the finalizer of MurmurHash3: it separates ids that differ only in their last digits. */
function hashOf(text: string): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return (hash ^ (hash >>> 16)) >>> 0;
}
