/** What the seats together say about the cluster, by the rule of `room/corroboration.ts`. */
import { isCorroborated, highestCorroboratedNumber } from '#runtime/room/corroboration.ts';
import { isSeatAlive, type SeatView } from './seat-view.ts';

type Seat = Pick<SeatView, 'id' | 'summary' | 'confirmationsNeeded'>;

/** The commit index of the cluster; 0 if too few seats are heard. */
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
 * The seat whose picture a screen shows if its user chooses none: its own, else one that is not alone ahead. It is
 * honest and up if any is, because in a liar's view the honest ones look guilty.
 */
export function representativeSeatOf(seats: readonly SeatView[]): SeatView | undefined {
  const honest = seats.filter(({ liar }) => !liar);
  const best = [honest.filter(isSeatAlive), honest].find(({ length }) => length > 0) ?? seats;
  const committed = clusterCommitIndex(seats);
  const inStep = best.find(({ summary }) => (summary?.commitIndex ?? 0) <= committed + 1);
  return best.find(({ mine }) => mine) ?? inStep ?? best[0];
}
