/** Where the seats of a scene stand. Lengths are in em, and positions in percent. */
import type { ClusterScene, SceneSeat } from '#runtime/hall/cluster-scene.ts';
import { labelRing, leastColliding, type RoutedArrow } from './ring-labels.ts';
import { sceneSeatStatusText } from './scene-text.ts';
import {
  cellSizeOf,
  crownHeight,
  discDiameter,
  largest,
  lineHeight,
  nameWidthOf,
  smallType,
  sum,
  textSizeOf,
} from './sizes.ts';
import type { Box, Point, Size } from '#ui/cluster/stage/ring/geometry.ts';

/**
 * A seat and its position in the ring. `x` and `y` are in percent; `y` runs from the top seat's centre to the bottom
 * seat's.
 */
export interface PlacedSeat {
  readonly seat: SceneSeat;
  /** The seat's index in the scene. */
  readonly place: number;
  readonly x: number;
  readonly y: number;
  /** The box for the seat's name, status and speech bubbles, in em from the centre of its circle. */
  readonly label: Box;
}

export interface SceneRingLayout extends Size {
  readonly seats: readonly PlacedSeat[];
  /** The message arrows. Their points are in percent, like the seats' positions. */
  readonly arrows: readonly RoutedArrow[];
  readonly cuts: readonly Point[];
  /** The horizontal extent of each side, from left to right, in percent of the width. */
  readonly sides: readonly { readonly left: number; readonly width: number }[];
  /** The margins above and below the box of the seats, in em. */
  readonly top: number;
  readonly bottom: number;
}

/** The bubbles under a seat, and its status, wrap at these widths. */
export const labelWidthMax = 8.5;
export const statusWidthMax = 4.4;
/** With more seats, the ring is drawn as two rows, because a circle would leave no space for the names. */
const roundRingSeatsMax = 6;
/** The size of a typical speech bubble with two words, such as `reads 100`. */
const usualFactSize: Size = { width: 7.5, height: 1.6 };
/** The gap between two sides, in em: for a partition, and for distant sites. */
const gaps = { partition: 1.7, distance: 8 } as const;

/** How many names stand side by side in a ring of `count` seats. */
function columnCountOf(count: number): number {
  if (count > roundRingSeatsMax) return Math.ceil(count / 2);
  return count <= 2 ? 1 : Math.min(count, 4) - 1;
}

/** The scale factors to try until labels and arrows fit. A wall is wide, so the ring grows in width first. */
const growths: readonly Size[] = [1, 1.25, 1.5, 1.8, 2.2, 2.8]
  .flatMap((width) => [1, 1.25, 1.5, 2].map((height) => ({ width, height })))
  .sort((a, b) => a.width - b.width + 2 * (a.height - b.height));

/** Normalises `values` to the range from 0 to 1. */
function stretched(values: readonly number[]): readonly number[] {
  const low = Math.min(...values);
  const size = Math.max(...values) - low;
  return values.map((value) => (size < 0.01 ? 0.5 : (value - low) / size));
}

/** The positions of `count` seats in the unit square. As in the live ring, they run clockwise from the top. */
export function unitRingPositions(count: number): readonly (readonly [number, number])[] {
  const places = Array.from({ length: count }, (_, i) => i);
  if (count <= roundRingSeatsMax) {
    const angles = places.map((i) => (2 * Math.PI * i) / count);
    const ys = stretched(angles.map((angle) => -Math.cos(angle)));
    return stretched(angles.map(Math.sin)).map((x, i) => [x, ys[i] ?? 0]);
  }
  const top = columnCountOf(count);
  const gap = 1 / (top - 1);
  const inset = (1 - (count - top - 1) * gap) / 2;
  return places.map((i) => {
    const turned = (i + Math.floor((top - 1) / 2)) % count;
    return turned < top ? [turned * gap, 0] : [1 - inset - (turned - top) * gap, 1];
  });
}

/** The sizes of a seat's bubbles. A small ring without panels reserves space for one, to avoid a layout shift. */
function factSizesOf({ facts }: SceneSeat, { seats, panels }: ClusterScene): readonly Size[] {
  const [first, ...others] = facts.map((fact) => cellSizeOf(fact, labelWidthMax));
  const isSplit = seats.some(({ side }) => side > 0);
  if (panels.length > 0 || isSplit || seats.length > roundRingSeatsMax)
    return first ? [first, ...others] : [];
  const { width, height } = first ?? usualFactSize;
  return [{ width: Math.max(width, usualFactSize.width), height }, ...others];
}

/** The size of a seat's label: its name, status and speech bubbles. */
function labelSizeOf(seat: SceneSeat, facts: readonly Size[]): Size {
  const status = textSizeOf(sceneSeatStatusText(seat), statusWidthMax / smallType);
  return {
    width: largest([
      nameWidthOf(seat.name),
      smallType * status.width,
      ...facts.map((one) => one.width),
    ]),
    // Always reserve one line for the status, so that the layout does not shift when a replica crashes.
    height:
      lineHeight +
      smallType * Math.max(lineHeight, status.height) +
      sum(facts.map(({ height }) => height + 0.35)),
  };
}

/** The seats of each side, with their places in the scene. */
export function seatsBySide({ seats }: ClusterScene) {
  const all = seats.map((seat, place) => ({ seat, place }));
  const sides = [...new Set(seats.map(({ side }) => side))].sort((a, b) => a - b);
  return sides.map((side) => all.filter(({ seat }) => seat.side === side));
}

/** Lays out each side as a separate ring. `x` is in em, and `y` runs from 0 to 1. */
function sidesOf(scene: ClusterScene, hasFacts: boolean, growth: number) {
  const gap = scene.distance ? gaps.distance : gaps.partition;
  let left = 0;
  return seatsBySide(scene).map((members) => {
    const labels = members.map(({ seat }) =>
      labelSizeOf(seat, hasFacts ? factSizesOf(seat, scene) : []),
    );
    const column = largest([
      scene.arrows.length > 0 ? 5 : 3.6,
      ...labels.map(({ width }) => width + 0.6),
      ...(scene.distance?.sites ?? []).map((site) => textSizeOf(site).width),
    ]);
    const width = column * (1 + growth * (columnCountOf(members.length) - 1)) + 0.4;
    const ring = unitRingPositions(members.length);
    const seats = members.map((member, i) => {
      const [x = 0, y = 0] = ring[i] ?? [];
      const label = labels[i] ?? { width: 0, height: 0 };
      return { ...member, label, x: left + 0.2 + column / 2 + x * (width - 0.4 - column), y };
    });
    const side = { left, width, seats };
    left += width + gap;
    return side;
  });
}

/** Lays out the ring at one scale. Positions are in em, from the first side's left edge and the top seat's centre. */
function grownRing(scene: ClusterScene, hasFacts: boolean, growth: Size) {
  const sides = sidesOf(scene, hasFacts, growth.width);
  const all = sides.flatMap(({ seats }) => seats);
  // Without arrows, labels go below their seats. Compute the ring height that keeps each clear of the seat beneath it.
  const clearances = all.flatMap((upper) =>
    all
      .filter(
        ({ x, y }) =>
          y > upper.y + 0.01 && Math.abs(x - upper.x) < (upper.label.width + discDiameter) / 2,
      )
      .map(
        (lower) =>
          (discDiameter / 2 +
            upper.label.height +
            (lower.seat.lead ? crownHeight : discDiameter / 2)) /
          (lower.y - upper.y),
      ),
  );
  const inner = growth.height * (scene.arrows.length > 0 ? 7 : largest([5.5, ...clearances]));
  const between = sides.flatMap(({ left, width }, i) => {
    const x = left + width;
    const next = sides[i + 1];
    return next ? { x, y: -inner, width: next.left - x, height: 3 * inner } : [];
  });
  const seats = all.map((one) => ({ ...one, y: one.y * inner }));
  return { ...labelRing(scene, seats, between), sides, inner };
}

/**
 * Lays out the ring at the smallest scale without overlaps, or else with the fewest.
 * @param hasFacts whether the ring shows the seats' speech bubbles
 */
export function layoutRing(scene: ClusterScene, hasFacts: boolean): SceneRingLayout {
  const { seats, arrows, cuts, boxes, sides, inner } = leastColliding(growths, (growth) =>
    grownRing(scene, hasFacts, growth),
  );
  const start = -largest(boxes.map(({ x }) => -x));
  const end = largest([
    1,
    ...sides.map((one) => one.left + one.width),
    ...boxes.map((one) => one.x + one.width),
  ]);
  const top =
    largest([crownHeight + 0.2, ...boxes.map(({ y }) => -y)]) + (scene.distance ? lineHeight : 0);
  const bottom =
    largest(boxes.map(({ y, height }) => y + height - inner)) + (scene.eraLabel ? lineHeight : 0);
  const percent = (share: number): number => Math.round(10_000 * share) / 100;
  const across = (x: number): number => percent((x - start) / (end - start));
  const placed = ({ x, y }: Point): Point => ({ x: across(x), y: percent(y / inner) });
  return {
    width: end - start,
    height: top + inner + bottom,
    top,
    bottom,
    sides: sides.map((side, i) => {
      const left = i === 0 ? 0 : across(side.left);
      return { left, width: (sides[i + 1] ? across(side.left + side.width) : 100) - left };
    }),
    seats: seats.map(({ seat, place, label, x, y }) => ({
      seat,
      place,
      ...placed({ x, y }),
      label: { ...label, x: label.x - x, y: label.y - y },
    })),
    arrows: arrows.map((one) => ({
      ...one,
      points: one.points.map(placed),
      card: one.card && placed(one.card),
    })),
    cuts: cuts.map(placed),
  };
}
