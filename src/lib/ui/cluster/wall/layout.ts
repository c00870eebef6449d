/** Where the seats stand on a wall. All lengths are in em, so that the picture grows with its text. */
import type { SeatView } from '#ui/cluster/model/seat-view.ts';
import { ringColumnCount, unitRingPositions } from '#ui/cluster/scene/layout.ts';
import type { Point } from '#ui/cluster/stage/ring/geometry.ts';

export interface WallSide {
  readonly left: number;
  readonly width: number;
  readonly places: readonly (Point & { readonly seat: SeatView })[];
}

export interface WallLayout {
  readonly sides: readonly WallSide[];
  readonly radius: number;
  /** The width of a name and its state; 0 if there is no room for names. */
  readonly labelWidth: number;
}

/** Between two sides. */
export const partitionSideGap = 1.6;
const labelWidthMin = 5;
/** A name, and a state of two lines. */
const labelHeight = 3.5;
const crownHeight = 0.9;
const radiusMin = 0.6;
const radiusMax = 2.1;

/** How many names stand side by side. */
export const wallColumnCount = (sides: readonly (readonly SeatView[])[]): number =>
  sides.reduce((sum, side) => sum + ringColumnCount(side.length), 0);

/** The height that one seat may take with its name, as a share of the whole height. */
function heightShareOf(count: number): number {
  const ring = unitRingPositions(count);
  const across = ringColumnCount(count) - 1;
  const gaps = ring.flatMap(([x, y]) =>
    ring.flatMap(([x2, y2]) => (y2 > y + 0.01 && Math.abs(x2 - x) * across < 0.95 ? y2 - y : [])),
  );
  const gap = Math.min(1, ...gaps);
  return gap / (1 + gap);
}

/** Gives each side a part of `width`, by its weight. */
function boxesOf(weights: readonly number[], width: number) {
  const sum = (some: readonly number[]): number => some.reduce((a, b) => a + b, 0);
  const gap = Math.min(partitionSideGap, width / 4 / weights.length);
  const unit = (width - gap * (weights.length - 1)) / sum(weights);
  return weights.map((weight, i) => ({
    left: unit * sum(weights.slice(0, i)) + gap * i,
    width: unit * weight,
  }));
}

/** Each side is a ring of its own, as in a held picture. */
export function wallLayoutOf(
  sides: readonly (readonly SeatView[])[],
  width: number,
  height: number,
): WallLayout {
  const labelWidth = (width - partitionSideGap * (sides.length - 1)) / wallColumnCount(sides);
  const seatHeight = height * Math.min(...sides.map((side) => heightShareOf(side.length)));
  const radius = Math.min(radiusMax, labelWidth / 4, (seatHeight - labelHeight - crownHeight) / 2);
  if (labelWidth < labelWidthMin || radius < radiusMin) return crowdLayoutOf(sides, width, height);
  const top = crownHeight + radius;
  const boxes = boxesOf(
    sides.map((side) => ringColumnCount(side.length)),
    width,
  );
  const placed = boxes.map((box, i): WallSide => {
    const side = sides[i] ?? [];
    const ring = unitRingPositions(side.length);
    const places = side.map((seat, at) => {
      const [x = 0, y = 0] = ring[at] ?? [];
      return {
        seat,
        x: box.left + labelWidth / 2 + x * (box.width - labelWidth),
        y: top + y * (height - top - radius - labelHeight),
      };
    });
    return { ...box, places };
  });
  return { sides: placed, radius, labelWidth };
}

/** Round rings without names. */
function crowdLayoutOf(
  sides: readonly (readonly SeatView[])[],
  width: number,
  height: number,
): WallLayout {
  const boxes = boxesOf(
    sides.map((side) => Math.sqrt(side.length)),
    width,
  );
  const radii = boxes.map((box, i) => {
    const diameter = Math.min(box.width, height - crownHeight);
    return (1.4 * diameter) / ((sides[i]?.length ?? 0) + 4);
  });
  const radius = Math.min(1.3, ...radii);
  const placed = boxes.map((box, i): WallSide => {
    const side = sides[i] ?? [];
    const reach = side.length > 1 ? 1 : 0;
    const places = side.map((seat, at) => {
      const angle = (2 * Math.PI * at) / side.length;
      return {
        seat,
        x: box.left + box.width / 2 + reach * Math.sin(angle) * (box.width / 2 - 1.4 * radius),
        y: height / 2 - reach * Math.cos(angle) * (height / 2 - radius - crownHeight),
      };
    });
    return { ...box, places };
  });
  return { sides: placed, radius, labelWidth: 0 };
}
