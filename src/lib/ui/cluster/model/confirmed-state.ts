/** Facts about the cluster that enough seats confirm. `room/corroboration.ts` defines how many are enough. */
import { isCorroborated, highestCorroboratedNumber } from '#runtime/membership/corroboration.ts';
import { isSeatAlive, type SeatView } from '#runtime/cluster/seat-view.ts';

type Seat = Pick<SeatView, 'id' | 'summary' | 'confirmationsNeeded'>;

/** The highest commit index that enough seats confirm; 0 if too few have reported. */
export const clusterCommitIndex = (seats: readonly Omit<Seat, 'id'>[]): number =>
  highestCorroboratedNumber(seats, ({ summary }) => summary?.commitIndex) ?? 0;

/** Whether `seat` says that it leads, and enough seats are in its term or view and follow nobody else. */
export function isConfirmedLeader(
  seats: readonly Seat[],
  { id: leader, summary: own }: Seat,
): boolean {
  if (own?.role !== 'leader') return false;
  const supporters = seats.filter(({ id, summary }) => {
    if (summary?.term !== own.term) return false;
    return id === leader || (summary.leader ?? summary.votedFor ?? leader) === leader;
  });
  return isCorroborated(supporters);
}

/** Whether the cluster has gone on to a later term or view than that of `seat`. */
export const hasOutdatedTerm = (seats: readonly Seat[], seat: Seat): boolean =>
  (seat.summary?.term ?? 0) <
  (highestCorroboratedNumber(seats, ({ summary }) => summary?.term) ?? 0);

/**
 * The seat whose state a screen shows by default: its own, or else one that is not ahead of the cluster. Honest,
 * running seats are preferred, because in a liar's view the honest replicas look faulty.
 */
export function representativeSeatOf(seats: readonly SeatView[]): SeatView | undefined {
  const honest = seats.filter(({ liar }) => !liar);
  const best = [honest.filter(isSeatAlive), honest].find(({ length }) => length > 0) ?? seats;
  const committed = clusterCommitIndex(seats);
  const inStep = best.find(({ summary }) => (summary?.commitIndex ?? 0) <= committed + 1);
  return best.find(({ mine }) => mine) ?? inStep ?? best[0];
}
