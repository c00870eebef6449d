/** Keys that move from step to step in the diagram. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { SpaceTimeView, SpaceTimePoint } from '#ui/cluster/model/events/space-time-chart.ts';

/** The first point that received a message of `point`. */
export const firstReceivingPointOf = (point: SpaceTimePoint): SpaceTimePoint | null =>
  point.sent.find(({ arrived }) => arrived)?.arrived ?? null;

/**
 * The point to choose after `key`: ↑ and ↓ stay with a replica, ← and → go to its neighbours, B to the cause, E to the
 * first effect. `null` if the key does nothing here.
 */
export function pointAfterKeyPress(
  chart: SpaceTimeView['chart'],
  from: SpaceTimePoint | null,
  key: string,
  seats: readonly ReplicaId[],
): SpaceTimePoint | null {
  if (!from) return key.startsWith('Arrow') ? (chart.points.at(-1) ?? null) : null;
  const own = chart.of(from.seat);
  const neighbour = (by: number): SpaceTimePoint | null => {
    const seat = seats[seats.indexOf(from.seat) + by];
    const theirs = seat ? chart.of(seat) : [];
    return theirs.findLast(({ row }) => row <= from.row) ?? theirs[0] ?? null;
  };
  switch (key) {
    case 'ArrowUp':
      return own[own.indexOf(from) - 1] ?? null;
    case 'ArrowDown':
      return own[own.indexOf(from) + 1] ?? null;
    case 'ArrowLeft':
      return neighbour(-1);
    case 'ArrowRight':
      return neighbour(1);
    case 'b':
      return from.cause;
    case 'e':
      return firstReceivingPointOf(from);
    default:
      return null;
  }
}
