/** Detects harm: a safety violation in a cluster. The result always names the replicas that report it. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { EntrySummary, ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { protocolNamed, type RoomProtocolName } from '#protocols/registry.ts';
import { describeForkPosition, isForkOfLogs, type ReportedFork } from './fork-detector.ts';

interface ReportedSeat {
  readonly id: ReplicaId;
  readonly summary: ReplicaSummary | null;
  readonly fork: ReportedFork | null;
}

/** What the replicas of a cluster have reported. The picture of a screen has this shape. */
interface ReportedCluster {
  readonly header: { readonly protocol: RoomProtocolName };
  readonly seats: readonly ReportedSeat[];
}

export interface Disagreement {
  readonly type: 'disagreement';
  /** The thing that differs. `copies` means results or states; the logs may then be equal. */
  readonly of: 'logs' | 'copies';
  /** Where the replicas disagree, in words: `entry 7`, `the result of entry 7`. */
  readonly place: string;
  /** The log index of `place`; `null` if `place` counts commands and one entry may hold several commands. */
  readonly index: number | null;
  /** One replica for each of the two versions. A replica appears twice if it executed both, across a restart. */
  readonly reporters: readonly [ReplicaId, ReplicaId];
}

/**
 * A safety violation. `stop` means that a replica saw something that its protocol rules out, such as an order to remove
 * a committed entry, and stopped voting.
 */
export type Harm =
  | Disagreement
  | { readonly type: 'stop'; readonly reporters: readonly [ReplicaId] };

/**
 * Finds a safety violation in `picture`. Any replica can report a false log (T4), so differing logs and stopped
 * replicas count only if the cluster has more liars than it tolerates.
 */
export function findHarm(
  picture: ReportedCluster,
  { hasTooManyLiars }: { readonly hasTooManyLiars: boolean },
): Harm | null {
  const { seats, header } = picture;
  const fork = seats.find((seat) => seat.fork)?.fork;
  if (fork) {
    const [[one] = [], ...otherSides] = fork.sides.map((side) => side.seats);
    const others = otherSides.flat();
    const other = others.find((id) => id !== one) ?? others[0];
    const { terms } = protocolNamed(header.protocol);
    const place = describeForkPosition(fork, terms.positionText(fork.index));
    const index = terms.countsCommands ? fork.index : null;
    const of = isForkOfLogs(fork) ? 'logs' : 'copies';
    if (one && other) return { type: 'disagreement', of, place, index, reporters: [one, other] };
  }
  if (!hasTooManyLiars) return null;
  const stopped = seats.find(({ summary }) => summary?.assumptionBroken);
  return (
    disagreementsIn(picture)[0] ?? (stopped ? { type: 'stop', reporters: [stopped.id] } : null)
  );
}

type EntryDisagreement = Disagreement & { readonly index: number };

/** Finds the log indexes at which two replicas report different committed entries. */
export function disagreementsIn({ seats, header }: ReportedCluster): readonly EntryDisagreement[] {
  const found: EntryDisagreement[] = [];
  const seen = new Map<number, { readonly seat: ReportedSeat; readonly entry: EntrySummary }>();
  for (const seat of seats) {
    const { log = [], commitIndex = 0, snapshotIndex = 0 } = seat.summary ?? {};
    for (const entry of log) {
      // Skip uncommitted entries, and entries that a snapshot covers: it may have replaced what the replica had
      // accepted.
      if (entry.index > commitIndex || entry.index <= snapshotIndex) continue;
      const first = seen.get(entry.index);
      if (!first) seen.set(entry.index, { seat, entry });
      else if (first.seat !== seat && differ(first.entry, entry)) {
        const place = `${protocolNamed(header.protocol).terms.entry} ${entry.index}`;
        const reporters = [first.seat.id, seat.id] as const;
        found.push({ type: 'disagreement', of: 'logs', place, index: entry.index, reporters });
      }
    }
  }
  return found;
}

/**
 * Compares the commands of two entries. Terms are ignored, because a new leader may propose an entry again. A batch
 * with a label has unknown content, so it never counts as different.
 */
const differ = ({ batch: one }: EntrySummary, { batch: other }: EntrySummary): boolean =>
  one.label === undefined && other.label === undefined && !isSame(one.command, other.command);
