/** Places the arrows of a ring, their cards and the labels of its seats, so that none covers another. Lengths are in em. */
import type { ClusterScene, SceneCell, SceneSeat } from '#runtime/hall/cluster-scene.ts';
import {
  boxAround,
  distanceBetween,
  interpolatePoint,
  offsetSegment,
  overlaps,
  shrunk,
  squareAround,
  type Box,
  type Point,
  type Size,
} from '#ui/cluster/stage/ring/geometry.ts';
import { cellSizeOf, crownHeight, discDiameter, smallType, sum } from './sizes.ts';

/** A seat to label. Its `x` and `y` are the centre of its circle. */
export interface SeatToLabel extends Point {
  readonly seat: SceneSeat;
  readonly place: number;
  /** The size of the seat's label: its name, status and speech bubbles. */
  readonly label: Size;
}

export interface RoutedArrow {
  readonly cell: SceneCell;
  readonly isLie: boolean;
  /** Closely spaced points along the arrow, from its tail to its tip. */
  readonly points: readonly Point[];
  /** The centre of the arrow's label; `null` if the label is empty. */
  readonly card: Point | null;
}

export interface LabelledRing {
  readonly seats: readonly (SeatToLabel & { readonly label: Box })[];
  readonly arrows: readonly RoutedArrow[];
  /** The positions of the badges on cut links. */
  readonly cuts: readonly Point[];
  /** The bounding boxes of everything that is drawn. */
  readonly boxes: readonly Box[];
  /** The number of overlaps; 0 if everything has found a free position. */
  readonly collisions: number;
}

const radius = discDiameter / 2;
/** The distance between two points of an arrow, and the clearance around each point. */
const pointGap = 0.25;
const lineReach = 0.15;
/** The minimum distance between a label and the ends of an arrow. */
const endReach = { tail: 0.3, tip: 0.9 } as const;
const cutSignReach = 0.55;
/** The curvatures to try: the offset of an arrow's middle from the straight line, as a fraction of its length. */
const bends = [0, 0.12, 0.16, 0.22, 0.3, 0.45];
/** The positions to try along a line, as fractions of its length, best first. */
const shares = [0.5, 0.45, 0.55, 0.4, 0.6, 0.35, 0.65, 0.3, 0.7, 0.25, 0.75, 0.2, 0.8, 0.15, 0.85];

const hitsOf = (box: Box, taken: readonly Box[]): number =>
  taken.filter((other) => overlaps(box, other)).length;
const boxesAlong = (points: readonly Point[]): readonly Box[] =>
  points.map((point) => squareAround(point, lineReach));

/**
 * Tries the choices in order. Returns the first result without collisions, or else the one with the fewest. `choices`
 * must not be empty.
 */
export function leastColliding<Choice, Result extends { readonly collisions: number }>(
  choices: readonly Choice[],
  attempt: (choice: Choice) => Result,
): Result {
  const results: Result[] = [];
  for (const choice of choices) {
    const result = attempt(choice);
    if (result.collisions === 0) return result;
    results.push(result);
  }
  return results.reduce((best, one) => (one.collisions < best.collisions ? one : best));
}

const freestPlace = (centres: readonly Point[], size: Size, taken: readonly Box[]) =>
  leastColliding(centres, (centre) => {
    const box = boxAround(centre, size);
    return { centre, box, collisions: hitsOf(box, taken) };
  });

const crownOf = ({ x, y, seat }: SeatToLabel): readonly Box[] =>
  seat.lead ? [{ x: x - 0.6, y: y - crownHeight, width: 1.2, height: crownHeight - radius }] : [];
const signOf = (one: SeatToLabel): readonly Box[] => [squareAround(one, radius), ...crownOf(one)];

/** The points of a parabolic arrow between two seats. Points hidden under the seats' circles and crowns are left out. */
function curveBetween(from: SeatToLabel, to: SeatToLabel, bend: number): readonly Point[] {
  const length = distanceBetween(from, to);
  const count = Math.ceil((length * (1 + Math.abs(bend))) / pointGap);
  const crowns = [from, to].flatMap(crownOf);
  return Array.from({ length: count }, (_, i) => i / count)
    .map((share) =>
      interpolatePoint(
        ...offsetSegment([from, to], 4 * bend * length * share * (1 - share)),
        share,
      ),
    )
    .filter((point) => [from, to].every((end) => distanceBetween(point, end) > radius + 0.2))
    .filter((point) => hitsOf(squareAround(point, lineReach), crowns) === 0);
}

/** An arrow is straight, unless a seat or an earlier arrow is in its way. It then bends, if possible into the ring. */
function routesOf({ arrows }: ClusterScene, seats: readonly SeatToLabel[]) {
  const middleY = sum(seats.map(({ y }) => y)) / seats.length;
  const routed: { readonly ends: readonly number[]; readonly points: readonly Point[] }[] = [];
  return arrows.flatMap(({ cell, ...arrow }) => {
    const ends = [arrow.from, arrow.to];
    const [from, to] = ends.map((end) => seats.find(({ place }) => place === end));
    if (!from || !to || from === to) return [];
    const twins = routed.filter((other) => other.ends.every((end) => ends.includes(end)));
    const taken = [
      ...seats.filter(({ place }) => !ends.includes(place)).flatMap(signOf),
      ...twins
        .flatMap(({ points }) => points[points.length >> 1] ?? [])
        .map((middle) => squareAround(middle, 1.5)),
    ];
    const inward = Math.sign((to.x - from.x) * (middleY - (from.y + to.y) / 2)) || 1;
    const route = leastColliding(
      bends.flatMap((bend) => [inward * bend, -inward * bend]),
      (bend) => {
        const points = curveBetween(from, to, bend);
        return { points, collisions: sum(boxesAlong(points).map((box) => hitsOf(box, taken))) };
      },
    );
    routed.push({ ends, points: route.points });
    const [tail] = route.points;
    const tip = route.points.at(-1);
    if (!tail || !tip) return [];
    const endBoxes = [squareAround(tail, endReach.tail), squareAround(tip, endReach.tip)];
    return {
      ...route,
      cell,
      isLie: from.seat.liar !== null,
      line: boxesAlong(route.points),
      tip,
      endBoxes,
    };
  });
}

/** Candidate positions for a seat's label: below, above, both shifted outwards, and beside. `outward` is −1 or 1. */
function labelCentresOf({ x, y, seat, label }: SeatToLabel, outward: number): readonly Point[] {
  const below = y + radius + label.height / 2;
  const above = y - (seat.lead ? crownHeight : radius + 0.2) - label.height / 2;
  const shifted = x + outward * (label.width / 2 - 0.5);
  const aside = outward * (radius + 0.2 + label.width / 2);
  return [
    { x, y: below },
    { x, y: above },
    { x: shifted, y: below },
    { x: shifted, y: above },
    { x: x + aside, y },
    { x: x - aside, y },
  ];
}

/** Candidate positions for an arrow's label: centred on the arrow, or else shifted sideways but still on it. */
const cardCentresOf = (points: readonly Point[], { width }: Size): readonly Point[] =>
  [0, 0.3, -0.3].flatMap((aside) =>
    shares
      .flatMap((share) => points[Math.floor(share * points.length)] ?? [])
      .map(({ x, y }) => ({ x: x + aside * width, y })),
  );

/**
 * Routes the arrows, and places all labels with as few overlaps as possible.
 * @param gaps the areas between the sides, which the seats' labels must avoid
 */
export function labelRing(
  scene: ClusterScene,
  seats: readonly SeatToLabel[],
  gaps: readonly Box[],
): LabelledRing {
  const routes = routesOf(scene, seats);
  const lines = routes.flatMap(({ line, tip }) => [...line, squareAround(tip, 2 * lineReach)]);
  const taken = seats.flatMap(signOf);
  let collisions = sum(routes.map((route) => route.collisions));
  function take(centres: readonly Point[], size: Size, avoided: readonly Box[]) {
    const found = freestPlace(centres, size, [...taken, ...avoided]);
    taken.push(found.box);
    collisions += found.collisions;
    return found;
  }

  const middleX = sum(seats.map(({ x }) => x)) / seats.length;
  const labelled = seats.map((one) => {
    const centres = labelCentresOf(one, one.x < middleX ? -1 : 1);
    return { ...one, label: take(centres, one.label, [...lines, ...gaps]).box };
  });
  // Place the labels of short arrows first, because they have the fewest possible positions.
  const arrows = routes
    .toSorted((a, b) => a.points.length - b.points.length)
    .map(({ cell, isLie, points, line }) => {
      if (cell.text === '') return { cell, isLie, points, card: null };
      const { width, height } = cellSizeOf(cell);
      const size = { width: smallType * width + 0.2, height: smallType * height + 0.2 };
      const avoided = routes.flatMap((other) => [
        ...other.endBoxes,
        ...(other.line === line ? [] : other.line),
      ]);
      return { cell, isLie, points, card: take(cardCentresOf(points, size), size, avoided).centre };
    });
  // A cut link is also dashed, so an overlap of its badge does not count as a collision.
  const cuts = scene.cuts.flatMap((ends) => {
    const [a, b] = ends.map((end) => seats.find(({ place }) => place === end));
    if (!a || !b) return [];
    const centres = shares.map((share) => interpolatePoint(a, b, share));
    return freestPlace(centres, squareAround(a, cutSignReach), [...taken, ...lines]).centre;
  });
  const boxes = [...taken, ...lines].map((box) => shrunk(box, -0.2));
  return { seats: labelled, arrows, cuts, boxes, collisions };
}
