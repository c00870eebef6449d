/** Which replicas take part, and which of them can reach each other, as far as one screen knows. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { type FaultyLink, faultyLinksOf } from '#ui/cluster/model/link-faults.ts';
import { partitionSidesOf } from '#ui/cluster/model/partition.ts';
import { isAwaitingFirstReport, isVotingSeat, type SeatView } from '#runtime/cluster/seat-view.ts';

/** The reason why a replica is absent. `silent` and `awaited` only mean that this screen gets no reports from it. */
export type Absence =
  | 'crashed'
  | 'paused'
  | 'stopped'
  | 'wiped'
  | 'removed'
  | 'recovering'
  | 'starting'
  | 'silent'
  | 'awaited'
  /** A saved run has no recording of the replica at this time. */
  | 'unrecorded';

export interface Reach {
  readonly voters: readonly SeatView[];
  /** The active replicas, including learners. */
  readonly up: readonly SeatView[];
  /** The reason for the absence of each replica that is not in `up`. */
  readonly absences: ReadonlyMap<ReplicaId, Absence>;
  /** The sides of a network partition. Without a partition, there is a single side. */
  readonly sides: readonly (readonly SeatView[])[];
  /** The faulty links that do not cross a partition, and whose two ends may both be active. */
  readonly faultyLinks: readonly FaultyLink[];
}

/** Whether a replica may be voting now or soon: it is not absent, it is starting, or it only sends us no reports. */
export const mayTakePart = (absence: Absence | undefined): boolean =>
  absence === undefined || ['starting', 'silent', 'awaited', 'unrecorded'].includes(absence);

/** Whether the replica may be voting, as far as this screen knows. */
export const mayVote = (seat: SeatView): boolean =>
  isVotingSeat(seat) && mayTakePart(absenceOf(seat) ?? undefined);

/**
 * Computes which replicas are up, and which can reach each other.
 * @param isBehindCuts whether the cut links of this screen's replica also block traces. If so, the replicas behind them
 * count as silent at once, although they are marked as stale only seconds later.
 */
export function reachOf(seats: readonly SeatView[], isBehindCuts: boolean): Reach {
  const links = faultyLinksOf(seats);
  const self = isBehindCuts ? seats.find(({ mine }) => mine)?.id : undefined;
  const hidden = links.flatMap(({ a, b, cutAtoB, cutBtoA }) => {
    if (a === self && cutBtoA) return b;
    return b === self && cutAtoB ? a : [];
  });
  const absences = new Map<ReplicaId, Absence>();
  for (const seat of seats) {
    const absence = absenceOf(seat, hidden.includes(seat.id));
    if (absence) absences.set(seat.id, absence);
  }
  const sides = links.length === 0 ? [seats] : partitionSidesOf(seats);
  const sideOf = new Map(sides.flatMap((side) => side.map(({ id }) => [id, side])));
  return {
    voters: seats.filter(isVotingSeat),
    up: seats.filter(({ id }) => !absences.has(id)),
    absences,
    sides,
    faultyLinks: links.filter(
      ({ a, b }) =>
        sideOf.get(a) === sideOf.get(b) && [a, b].every((id) => mayTakePart(absences.get(id))),
    ),
  };
}

/** The reason why the replica is absent; `null` if it takes part. */
function absenceOf(seat: SeatView, isHidden = false): Absence | null {
  const { condition, stale, summary } = seat;
  if (condition === 'wiped' || condition === 'removed') return condition;
  if (isHidden || stale) return 'silent';
  if (seat.isUnrecorded && condition === 'unknown') return 'unrecorded';
  if (isAwaitingFirstReport(seat) || condition === 'unknown') return 'awaited';
  if (condition === 'halted') return 'stopped';
  if (condition !== 'running' && condition !== 'frozen') return condition;
  if (summary?.role === 'stopped' || summary?.assumptionBroken) return 'stopped';
  return summary?.isRecovering ? 'recovering' : null;
}
