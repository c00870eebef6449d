/**
 * Computes all positions in a ring, in px. It tries large replicas with names first, then smaller ones, and finally
 * initials only. It reserves space for every crown, halo and status, so nothing overlaps, and nothing moves when they
 * change.
 */
import { crownProportions, haloRadii } from '#ui/cluster/signs/proportions.ts';
import {
  boxBeside,
  clamp,
  distanceBetween,
  isFree,
  ringPointsIn,
  shrunk,
  squareAround,
  type Box,
  type RingPoint,
  type Size,
} from './geometry.ts';
import {
  labelBoxesOf,
  labelGapEm,
  labelShiftEmMax,
  type LabelBox,
  type LabelSize,
} from './label-layout.ts';

export interface RingPlace extends RingPoint {
  /** The box for the replica's crown, in case it becomes the leader. */
  readonly crown: Box;
  /** The box for the replica's label. `null` if names do not fit, so that all replicas show their initials. */
  readonly label: LabelBox | null;
}

/** One side of a partition, or the whole picture. */
export interface RingPanel {
  readonly box: Box;
  /** The box for the panel's heading; `null` if there is only one panel. */
  readonly heading: Box | null;
  /** The replicas' positions, clockwise from the top. If not even initials fit into a ring, they form rows. */
  readonly places: readonly RingPlace[];
}

export interface RingLayout {
  readonly panels: readonly RingPanel[];
  /** Whether the panels are arranged vertically instead of side by side. */
  readonly isStacked: boolean;
  /** The radius of a replica's circle. */
  readonly radius: number;
  /** The font sizes, in px. Each is at least the minimum font size, `RingSpace.em`. */
  readonly fonts: { readonly name: number; readonly status: number; readonly heading: number };
}

export interface RingSpace extends Size {
  /** The smallest font size. */
  readonly em: number;
  /** The width of the longest name, in em of the name's font (`textWidthOf`). */
  readonly nameWidth: number;
}

/** The font sizes to try for labels, largest first, in em. Each needs replicas of at least `radiusMin` to fit. */
const labelStyles = [
  { name: 1.8, status: 1.45, statusLines: 1, radiusMin: 4.4 },
  { name: 1.45, status: 1.17, statusLines: 1, radiusMin: 2.8 },
  { name: 1.17, status: 1, statusLines: 1, radiusMin: 1.3 },
  { name: 1, status: 1, statusLines: 0, radiusMin: 1.1 },
] as const;
type LabelStyle = (typeof labelStyles)[number];

/** These line heights must match the CSS in NameTag.svelte and RingLabel.svelte. */
const lineHeights = { name: 1.35, status: 1.2 } as const;
/** The gap between two panels, in em. */
const panelGapEm = 2.2;
/** The smallest radius at which initials are easy to read, in em. Below it, rows may replace the ring. */
const ringRadiusEmMin = 0.8;

/** Places `counts[i]` replicas into the panel `i`. Every count is at least 1. */
export function ringLayout(counts: readonly number[], space: RingSpace): RingLayout {
  const { em } = space;
  const { frames, isStacked, headingFont } = framesOf(counts, space);
  const attempt = (
    radius: number,
    font: Pick<LabelStyle, 'name' | 'status'>,
    place: (area: Box, count: number, node: NodeSize) => readonly RingPlace[] | null,
  ): RingLayout | null => {
    const panels: RingPanel[] = [];
    for (const { box, heading, area, count } of frames) {
      const places = place(area, count, nodeSizeOf(radius, em));
      if (!places) return null;
      panels.push({ box, heading, places });
    }
    const fonts = { name: font.name * em, status: font.status * em, heading: headingFont };
    return { panels, isStacked, radius, fonts };
  };

  const radiusMax = radiusMaxOf(counts, space);
  for (const style of labelStyles) {
    const sizes = labelSizesOf(style, space);
    for (let radius = radiusMax; radius >= style.radiusMin * em; radius *= 0.93) {
      const named = attempt(radius, style, (area, count, node) =>
        namedPlacesOf(area, count, node, sizes),
      );
      if (named) return named;
    }
  }
  for (let radius = Math.min(radiusMax, 2 * em); ; radius *= 0.96) {
    const bare = attempt(radius, { name: 1, status: 1 }, barePlacesOf);
    if (bare) return bare;
  }
}

/** The largest radius for a replica. Larger ones would look clumsy, and leave no space for messages. */
function radiusMaxOf(counts: readonly number[], { width, height, em }: RingSpace): number {
  const crowding = Math.min(1, (6 / Math.max(...counts)) ** 0.3);
  return clamp(0.115 * Math.min(width, height) * crowding, 1.6 * em, 5.5 * em);
}

// Panels

/** Divides the picture into panels. A panel's `area` is the space that remains for its replicas. */
function framesOf(counts: readonly number[], { width, height, em }: RingSpace) {
  const whole = { x: 0, y: 0, width, height };
  const isStacked = height > 0.95 * width;
  if (counts.length === 1) {
    const frames = counts.map((count) => ({
      box: whole,
      heading: null,
      area: shrunk(whole, em / 3),
      count,
    }));
    return { frames, isStacked, headingFont: em };
  }
  const length = isStacked ? height : width;
  const gap = Math.min(panelGapEm * em, length / 20);
  const usable = length - gap * (counts.length - 1);
  // Share most of the space evenly, so that the line between two sides moves little when a replica crosses it.
  const least = Math.min(usable / counts.length, Math.max(6 * em, (0.6 * usable) / counts.length));
  const total = counts.reduce((sum, count) => sum + count);
  let start = 0;
  const boxes = counts.map((count) => {
    const size = least + ((usable - least * counts.length) * count) / total;
    const box = isStacked
      ? { ...whole, y: start, height: size }
      : { ...whole, x: start, width: size };
    start += size + gap;
    return box;
  });
  const headingFont = clamp(Math.min(width / counts.length / 22, height / 22), em, 1.5 * em);
  const frames = boxes.map((box, i) => {
    const inner = shrunk(box, headingFont / 3);
    // Use two lines if a heading such as “15 of 31: must wait” (about 11.5 em) does not fit on one.
    const lines = inner.width < 11.5 * headingFont ? 2 : 1;
    const heading = { ...inner, height: 1.25 * headingFont * lines };
    const area = { ...inner, y: inner.y + heading.height, height: inner.height - heading.height };
    return { box, heading, area, count: counts[i] as number };
  });
  return { frames, isStacked, headingFont };
}

// Replicas

interface NodeSize {
  readonly radius: number;
  /** The radius including the halo and the badges. */
  readonly reach: number;
  readonly crown: Size;
  readonly em: number;
}

function nodeSizeOf(radius: number, em: number): NodeSize {
  const width = Math.max(crownProportions.radii * radius, crownProportions.emMin * em);
  const crown = { width, height: crownProportions.aspect * width };
  return { radius, reach: haloRadii * radius, crown, em };
}

const up = { x: 0, y: -1 };

interface Margins {
  readonly side: number;
  readonly top: number;
  readonly bottom: number;
}

/** The box that the centres of a ring span: inside the margins, and neither too flat nor too tall. */
function spanOf(area: Box, count: number, { radius, em }: NodeSize, margins: Margins): Box | null {
  const across = area.width - 2 * margins.side;
  const down = area.height - margins.top - margins.bottom;
  // The minimum height. A flatter ring would look like a row.
  const downMin = count < 3 ? 0 : (count === 3 ? 2.6 : 4) * radius;
  if (across < 0 || down < downMin) return null;
  const flatness = count < 4 ? 1.5 : count === 4 ? 2.3 : count < 10 ? 2 : 3.4;
  const widthMax =
    count === 2 ? 5 * radius : Math.max(flatness * down, 1.5 * count * radius + 12 * em);
  const width = Math.min(across, widthMax);
  const height = Math.min(down, count === 2 ? 5.5 * radius : 1.25 * width);
  const x = area.x + (area.width - width) / 2;
  return { x, y: area.y + margins.top + (down - height) / 2, width, height };
}

const areApart = (points: readonly RingPoint[], distance: number): boolean =>
  points.every((a, i) => points.slice(i + 1).every((b) => distanceBetween(a, b) >= distance));

interface LabelSizes {
  readonly least: LabelSize;
  readonly larger: readonly LabelSize[];
}

function labelSizesOf(style: LabelStyle, { em, nameWidth }: RingSpace): LabelSizes {
  const sizeOf = (widthEm: number, statusLines: number): LabelSize => ({
    width: widthEm * em,
    height: (style.name * lineHeights.name + statusLines * style.status * lineHeights.status) * em,
    statusLines,
  });
  // Add 1 em for the background of the user's own name. Longer names get more width later, if there is space.
  const name = style.name * clamp(nameWidth + 1, 3.2, 6.5);
  const least = style.statusLines === 0 ? name : Math.max(name, 6.5 * style.status);
  // Keep the status label wide enough for a long word such as “convicted”, which would otherwise be split.
  const narrowest = Math.max(least, 5.6 * style.status);
  const widths = [7.5, 9, 11, 14, 17, 21].map((width) => sizeOf(width * style.status, 1));
  return {
    least: sizeOf(least, style.statusLines),
    larger: [sizeOf(narrowest, 1), ...widths, sizeOf(narrowest, 2)],
  };
}

/**
 * Places the replicas and their labels in the largest ring that fits; `null` if none does. Labels go into the margins
 * or into the gaps between replicas.
 */
function namedPlacesOf(
  area: Box,
  count: number,
  node: NodeSize,
  { least, larger }: LabelSizes,
): readonly RingPlace[] | null {
  const { radius, reach, crown, em } = node;
  const beside = reach + labelGapEm * em + least.width;
  const below = Math.max(reach, least.width / 2 - labelShiftEmMax * em);
  const spans = [beside, below].flatMap((side) =>
    [0, least.height].flatMap((above) =>
      [0, least.height].flatMap((under) => {
        const margins = { side, top: reach + crown.height + above, bottom: reach + under };
        return spanOf(area, count, node, margins) ?? [];
      }),
    ),
  );
  for (const span of spans.sort((a, b) => b.width * b.height - a.width * a.height)) {
    const points = ringPointsIn(span, count);
    if (!areApart(points, 3 * radius)) continue;
    const replicas = points.map((point) => squareAround(point, reach));
    const crowns = replicas.map((replica) => boxBeside(replica, up, crown));
    if (!crowns.every((one) => isFree(one, area, replicas))) continue;
    const labels = labelBoxesOf({ area, points, crowns, reach, em }, least, larger);
    if (!labels) continue;
    return points.map((point, i) => ({
      ...point,
      crown: crowns[i] as Box,
      label: labels[i] as LabelBox,
    }));
  }
  return null;
}

/** Places the replicas without labels: in a ring or, if they are very small, in rows. */
function barePlacesOf(area: Box, count: number, node: NodeSize): readonly RingPlace[] | null {
  const ring = bareRingOf(area, count, node);
  return ring ?? (node.radius < ringRadiusEmMin * node.em ? bareRowsOf(area, count, node) : null);
}

/** Places the replicas in a ring without labels. A crown that would hit a neighbour moves inside the ring. */
function bareRingOf(area: Box, count: number, node: NodeSize): readonly RingPlace[] | null {
  const { radius, reach } = node;
  const span = spanOf(area, count, node, {
    side: reach,
    top: reach + node.crown.height,
    bottom: reach,
  });
  const points = span && ringPointsIn(span, count);
  if (!points || !areApart(points, 2 * reach)) return null;
  const circles = points.map((point) => squareAround(point, radius));
  const places = points.flatMap((point) => {
    const { x, y } = point.outward;
    const crown = [up, { x: -x, y: -y }, point.outward]
      .map((direction) => boxBeside(squareAround(point, reach), direction, node.crown))
      .find((one) => isFree(one, area, circles));
    return crown ? { ...point, crown, label: null } : [];
  });
  return places.length === count ? places : null;
}

/** Places the replicas in rows, as a last resort. It always succeeds at a radius of 2 px or less. */
function bareRowsOf(area: Box, count: number, node: NodeSize): readonly RingPlace[] | null {
  const { radius, reach, crown } = node;
  const columns = clamp(Math.floor(area.width / Math.max(2 * reach, crown.width)), 1, count);
  const rows = Math.ceil(count / columns);
  if (rows * (2 * reach + crown.height) > area.height && radius > 2) return null;
  return Array.from({ length: count }, (_, i) => {
    const x = area.x + (((i % columns) + 0.5) * area.width) / columns;
    const y = area.y + ((Math.floor(i / columns) + 0.5) * area.height) / rows + crown.height / 2;
    const crownBox = boxBeside(squareAround({ x, y }, reach), up, crown);
    return { x, y, outward: up, crown: crownBox, label: null };
  });
}

/** The boxes of the replica at `place` that nothing may cover: its circle, crown and label. */
export const boxesTakenBy = (
  place: RingPlace,
  radius: number,
  isCrowned: boolean,
): readonly Box[] => [
  squareAround(place, haloRadii * radius),
  ...(isCrowned ? [place.crown] : []),
  ...(place.label ? [place.label] : []),
];

/**
 * Maps each replica's id to its position in the layout.
 * @param sides the ids on each panel, in the order of that panel's places
 */
export function placesById<Id>(
  sides: readonly (readonly Id[])[],
  { panels }: RingLayout,
): ReadonlyMap<Id, RingPlace> {
  return new Map(
    sides.flatMap((ids, side) =>
      ids.map((id, i) => [id, panels[side]?.places[i] as RingPlace] as const),
    ),
  );
}
