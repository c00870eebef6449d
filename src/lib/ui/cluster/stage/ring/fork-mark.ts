/** Places the sign of a fork: "≠" between two replicas that have committed different things. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { SeatView } from '#runtime/cluster/seat-view.ts';
import { haloRadii } from '#ui/cluster/signs/proportions.ts';
import {
  distanceBetween,
  interpolatePoint,
  overlaps,
  squareAround,
  type Box,
  type Point,
} from './geometry.ts';
import { boxesTakenBy, type RingLayout, type RingPlace } from './layout.ts';

export interface ForkMark {
  readonly box: Box;
  /** The centres of the two replicas. */
  readonly between: readonly [Point, Point];
}

/** The sign stands between the nearest two replicas of different sides that leave room for it. */
export function forkMarkOf(
  seats: readonly SeatView[],
  placeOf: ReadonlyMap<ReplicaId, RingPlace>,
  { radius, fonts }: RingLayout,
): ForkMark | null {
  const [first, second] = seats.find(({ fork }) => fork)?.fork?.sides ?? [];
  if (!first || !second) return null;
  const placesOf = (ids: readonly ReplicaId[]) => ids.flatMap((id) => placeOf.get(id) ?? []);
  const reach = Math.max(fonts.status, 0.4 * radius);
  const marks = placesOf(first.seats)
    .flatMap((one) => placesOf(second.seats).map((other) => [one, other] as const))
    .filter(([one, other]) => one !== other)
    .sort((a, b) => distanceBetween(...a) - distanceBetween(...b))
    .map((between) => ({ between, box: squareAround(interpolatePoint(...between, 0.5), reach) }));
  const taken = [...placeOf.values()].flatMap((place) =>
    boxesTakenBy(place, radius / haloRadii, false),
  );
  return marks.find(({ box }) => !taken.some((one) => overlaps(one, box))) ?? marks.at(-1) ?? null;
}
