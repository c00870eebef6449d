/** Places the sign of a fork: "≠" between two replicas that have committed different things, and show it. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { isSeatAlive, type SeatView } from '#runtime/cluster/seat-view.ts';
import { describeFace, type Faces } from '#ui/cluster/model/faces.ts';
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

export interface ForkedRing {
  readonly seats: readonly SeatView[];
  readonly faces: Faces;
  readonly cutOff: ReadonlySet<ReplicaId>;
}

/** The face of each replica that can be compared. One that only lags would make the sign flicker at each write. */
function comparableFacesOf({ seats, faces, cutOff }: ForkedRing): ReadonlyMap<ReplicaId, string> {
  const entries = seats.flatMap((seat) => {
    const face = faces.bySeat.get(seat.id);
    if (!face || face.blank === 'nothing' || face.blank === 'unknown') return [];
    const isLagging = face.isBehind && isSeatAlive(seat) && !cutOff.has(seat.id);
    return isLagging ? [] : [[seat.id, describeFace(face)] as const];
  });
  return new Map(entries);
}

/** The sign stands between the nearest two replicas of different sides whose faces differ, and that leave room for it. */
export function forkMarkOf(
  ring: ForkedRing,
  placeOf: ReadonlyMap<ReplicaId, RingPlace>,
  { radius, fonts }: RingLayout,
): ForkMark | null {
  const [first, second] = ring.seats.find(({ fork }) => fork)?.fork?.sides ?? [];
  if (!first || !second) return null;
  const faceOf = comparableFacesOf(ring);
  const reach = Math.max(fonts.status, 0.4 * radius);
  const marks = first.seats
    .flatMap((one) => second.seats.map((other) => [one, other] as const))
    .filter(([one, other]) => faceOf.has(one) && faceOf.has(other))
    .filter(([one, other]) => faceOf.get(one) !== faceOf.get(other))
    .map((ids) => ids.map((id) => placeOf.get(id)) as [RingPlace, RingPlace])
    .sort((a, b) => distanceBetween(...a) - distanceBetween(...b))
    .map((between) => ({ between, box: squareAround(interpolatePoint(...between, 0.5), reach) }));
  const taken = [...placeOf.values()].flatMap((place) =>
    boxesTakenBy(place, radius / haloRadii, false),
  );
  return marks.find(({ box }) => !taken.some((one) => overlaps(one, box))) ?? marks.at(-1) ?? null;
}
