/** Points, boxes, lines and ellipses, in pixels. The y axis points down. */

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** A rectangle. `x` and `y` are its upper left corner. */
export type Box = Point & Size;

export const clamp = (value: number, low: number, high: number): number =>
  Math.max(low, Math.min(high, value));

export const distanceBetween = (a: Point, b: Point): number => Math.hypot(a.x - b.x, a.y - b.y);

export const centreOf = ({ x, y, width, height }: Box): Point => ({
  x: x + width / 2,
  y: y + height / 2,
});

export const boxAround = ({ x, y }: Point, { width, height }: Size): Box => ({
  x: x - width / 2,
  y: y - height / 2,
  width,
  height,
});

export const squareAround = (centre: Point, reach: number): Box =>
  boxAround(centre, { width: 2 * reach, height: 2 * reach });

/** Shrinks a box by `by` on every side. A negative `by` enlarges it. */
export const shrunk = ({ x, y, width, height }: Box, by: number): Box => ({
  x: x + by,
  y: y + by,
  width: width - 2 * by,
  height: height - 2 * by,
});

/** The tolerance for rounding errors, so that boxes which only touch do not count as overlapping. */
const tolerance = 0.01;

export const overlaps = (a: Box, b: Box): boolean =>
  Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x) > tolerance &&
  Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y) > tolerance;

export const contains = (outer: Box, inner: Box): boolean =>
  inner.x > outer.x - tolerance &&
  inner.y > outer.y - tolerance &&
  inner.x + inner.width < outer.x + outer.width + tolerance &&
  inner.y + inner.height < outer.y + outer.height + tolerance;

/** Whether `box` lies in `area`, and touches nothing of `taken`. */
export const isFree = (box: Box, area: Box, taken: readonly Box[]): boolean =>
  contains(area, box) && !taken.some((other) => overlaps(box, other));

/** A box of `size` that touches `box` from outside, in `direction` from its centre. */
export function boxBeside(box: Box, direction: Point, size: Size): Box {
  const { x, y } = centreOf(box);
  const steps = Math.min(
    (box.width + size.width) / 2 / Math.abs(direction.x),
    (box.height + size.height) / 2 / Math.abs(direction.y),
  );
  return boxAround({ x: x + steps * direction.x, y: y + steps * direction.y }, size);
}

// Ellipses

export interface RingPoint extends Point {
  /** The unit vector that points away from the ring. */
  readonly outward: Point;
}

/** Up to this many points are spaced by equal angles. More would crowd at the narrow ends of an ellipse. */
const regularMax = 4;
const samples = 360;

/** Angles from the top, clockwise, that divide the edge of an ellipse into `count` parts of equal length. */
function evenAnglesOf(count: number, { width, height }: Size): readonly number[] {
  const step = (2 * Math.PI) / samples;
  const lengths = Array.from({ length: samples }, (_, i) =>
    Math.hypot(width * Math.cos((i + 0.5) * step), height * Math.sin((i + 0.5) * step)),
  );
  const part = lengths.reduce((sum, length) => sum + length) / count;
  const angles: number[] = [];
  let walked = 0;
  for (const [i, length] of lengths.entries()) {
    while (angles.length < count && angles.length * part < walked + length) {
      angles.push((i + (angles.length * part - walked) / length) * step);
    }
    walked += length;
  }
  return angles;
}

/** Places `count` points clockwise from the top, on an ellipse that fills `box`. Two points use its longer axis. */
export function ringPointsIn(box: Box, count: number): readonly RingPoint[] {
  if (count === 1) return [{ ...centreOf(box), outward: { x: 0, y: 1 } }];
  const first = count === 2 && box.width > box.height ? -Math.PI / 2 : 0;
  const angles =
    count > regularMax
      ? evenAnglesOf(count, box)
      : Array.from({ length: count }, (_, i) => first + (2 * Math.PI * i) / count);
  const across = sharesOf(angles.map(Math.sin));
  const down = sharesOf(angles.map((angle) => -Math.cos(angle)));
  return angles.map((angle, i) => {
    const { width, height } = count > regularMax ? box : { width: 1, height: 1 };
    const normal = Math.atan2(-width * Math.cos(angle), height * Math.sin(angle));
    return {
      x: box.x + box.width * (across[i] as number),
      y: box.y + box.height * (down[i] as number),
      outward: { x: Math.cos(normal), y: Math.sin(normal) },
    };
  });
}

/** Normalises `values` to the range from 0 to 1. If all are equal, they become 0.5. */
function sharesOf(values: readonly number[]): readonly number[] {
  const low = Math.min(...values);
  const range = Math.max(...values) - low;
  return values.map((value) => (range < tolerance ? 0.5 : (value - low) / range));
}

// Lines

/** The point at `share` of the way from `from` to `to`. */
export function interpolatePoint(from: Point, to: Point, share: number): Point {
  return { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share };
}

/** The point `length` pixels from `from` towards `to`, but not beyond it. */
export const stepTowards = (from: Point, to: Point, length: number): Point =>
  interpolatePoint(from, to, Math.min(1, length / distanceBetween(from, to)));

/** The part of the line `from`–`to` outside two circles of `radius` around its ends; all of it, if they touch. */
export function trimSegment(from: Point, to: Point, radius: number): readonly [Point, Point] {
  if (distanceBetween(from, to) <= 2 * radius) return [from, to];
  return [stepTowards(from, to, radius), stepTowards(to, from, radius)];
}

/** Moves a line `aside` pixels to the right of its direction, so that messages in both directions do not overlap. */
export function offsetSegment(
  [from, to]: readonly [Point, Point],
  aside: number,
): readonly [Point, Point] {
  const length = distanceBetween(from, to);
  if (length === 0) return [from, to];
  const x = (-(to.y - from.y) / length) * aside;
  const y = ((to.x - from.x) / length) * aside;
  return [
    { x: from.x + x, y: from.y + y },
    { x: to.x + x, y: to.y + y },
  ];
}

/** Degrees that turn a mark drawn along the x axis into the direction `from` → `to`. */
export function headingDegrees(from: Point, to: Point): number {
  return (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;
}

/** CSS that puts an absolutely positioned element into `box`. */
export const boxStyle = ({ x, y, width, height }: Box): string =>
  `left: ${x}px; top: ${y}px; width: ${width}px; height: ${height}px`;
