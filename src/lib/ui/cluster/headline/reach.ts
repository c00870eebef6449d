/** Which replicas take part, and which of them can reach each other, as far as one screen knows. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { type FaultyLink, faultyLinksOf } from '#ui/cluster/model/link-faults.ts';
import { partitionSidesOf } from '#ui/cluster/model/partition.ts';
import { isAwaitingFirstReport, isVotingSeat, type SeatView } from '#ui/cluster/model/seat-view.ts';

/** Why a replica takes no part. Of one that is `silent` or `awaited`, the screen only knows that it has no news. */
export type Absence =
  | 'crashed'
  | 'paused'
  | 'stopped'
  | 'wiped'
  | 'removed'
  | 'recovering'
  | 'starting'
  | 'silent'
  | 'awaited';

export interface Reach {
  readonly voters: readonly SeatView[];
  /** The replicas that take part, learners too. */
  readonly up: readonly SeatView[];
  /** All others. */
  readonly absences: ReadonlyMap<ReplicaId, Absence>;
  /** The groups between which all links are cut. One, if there is no such cut. */
  readonly sides: readonly (readonly SeatView[])[];
  /** The faulty links inside the sides, between replicas that may take part. */
  readonly faultyLinks: readonly FaultyLink[];
}

/** Whether a replica with this absence, or with none, may be voting now or in a moment. */
export const mayTakePart = (absence: Absence | undefined): boolean =>
  absence === undefined || ['starting', 'silent', 'awaited'].includes(absence);

/** Whether it votes, or this screen cannot rule that out. */
export const mayVote = (seat: SeatView): boolean =>
  isVotingSeat(seat) && mayTakePart(absenceOf(seat) ?? undefined);

/**
 * @param isBehindCuts whether traces stop at the cut links of this screen's replica. Then what it last knew of the
 * replicas behind them counts no more, although it takes seconds until they are marked as stale.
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

/** `null` if it takes part. */
function absenceOf(seat: SeatView, isHidden = false): Absence | null {
  const { condition, stale, summary } = seat;
  if (condition === 'wiped' || condition === 'removed') return condition;
  if (isHidden || stale) return 'silent';
  if (isAwaitingFirstReport(seat) || condition === 'unknown') return 'awaited';
  if (condition === 'halted') return 'stopped';
  if (condition !== 'running' && condition !== 'frozen') return condition;
  if (summary?.role === 'stopped' || summary?.assumptionBroken) return 'stopped';
  return summary?.isRecovering ? 'recovering' : null;
}
