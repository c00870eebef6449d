/** Finds a free box for the label of each replica of a ring, on the side that faces away from its centre. */
import {
  clamp,
  isFree,
  shrunk,
  squareAround,
  type Box,
  type RingPoint,
  type Size,
} from './geometry.ts';

export interface LabelBox extends Box {
  /** The side of the replica that the label is on. A label `above` includes the crown's space, and its text avoids it. */
  readonly side: 'left' | 'right' | 'above' | 'below';
  /** The alignment of the label's text. */
  readonly align: 'start' | 'center' | 'end';
  /** The number of lines for the status, below the name. */
  readonly statusLines: number;
}

export interface LabelSize extends Size {
  readonly statusLines: number;
}

/** A ring whose replicas are positioned, but whose labels are not yet. */
export interface UnlabelledRing {
  readonly area: Box;
  readonly points: readonly RingPoint[];
  /** The box reserved for a crown above each point. */
  readonly crowns: readonly Box[];
  /** How far a replica and its marks reach from its centre. */
  readonly reach: number;
  readonly em: number;
}

/** A candidate position for a label. `slide` shifts it along its side: -1 up or left, 1 down or right. */
interface Spot {
  readonly side: LabelBox['side'];
  readonly slide: number;
}

/** A centred label may move this far to stay in the picture, in em. */
export const labelShiftEmMax = 1.2;
/** The gap between a replica's badges and a label beside them, in em. */
export const labelGapEm = 0.3;
/** With up to this many replicas, the top one is labelled at its side, so that a crown does not shift the label. */
const besideCrownMax = 8;

const directions = { right: [1, 0], left: [-1, 0], below: [0, 1], above: [0, -1] } as const;
const sides = ['right', 'left', 'below', 'above'] as const;

/** The candidate positions for a label, best first. None faces the centre of the ring. */
function spotsOf({ outward }: RingPoint, count: number): readonly Spot[] {
  const facing = (side: Spot['side']): number =>
    directions[side][0] * outward.x + directions[side][1] * outward.y;
  // The score is rounded, so that the order of `sides` breaks ties.
  const scoreOf = (side: Spot['side']): number =>
    side === 'above' && count <= besideCrownMax ? -1 : Math.round(100 * facing(side));
  const best = sides.filter((side) => facing(side) > -0.45).sort((a, b) => scoreOf(b) - scoreOf(a));
  const slid = best.map((side) => ({
    side,
    slide: Math.sign(side === 'left' || side === 'right' ? outward.y : outward.x),
  }));
  return [...best.map((side) => ({ side, slide: 0 })), ...slid];
}

function labelAt(
  ring: UnlabelledRing,
  i: number,
  { side, slide }: Spot,
  size: LabelSize,
): LabelBox {
  const { area, reach, em } = ring;
  const point = ring.points[i] as RingPoint;
  const { width, height } = size;
  if (side === 'left' || side === 'right') {
    const away = reach + labelGapEm * em;
    const x = side === 'right' ? point.x + away : point.x - away - width;
    const y = point.y + ((slide - 1) * height) / 2;
    return { ...size, x, y, side, align: side === 'right' ? 'start' : 'end' };
  }
  const centred = point.x - width / 2;
  const inside = clamp(centred, area.x, area.x + area.width - width);
  const shifted = clamp(inside, centred - labelShiftEmMax * em, centred + labelShiftEmMax * em);
  const x = slide === 0 ? shifted : centred + slide * (width / 2 - reach / 2);
  const align = slide === 0 ? 'center' : slide > 0 ? 'start' : 'end';
  if (side === 'below') return { ...size, x, y: point.y + reach, side, align };
  const crown = ring.crowns[i] as Box;
  return { ...size, x, y: crown.y - height, height: height + crown.height, side, align };
}

/**
 * Places one label for each replica; `null` if any does not fit. All labels start at the size `least`, and then grow
 * through the sizes in `larger` as far as space allows.
 */
export function labelBoxesOf(
  ring: UnlabelledRing,
  least: LabelSize,
  larger: readonly LabelSize[],
): readonly LabelBox[] | null {
  const { area, points, crowns, reach, em } = ring;
  const replicas = points.map((point) => squareAround(point, reach));
  const labels: LabelBox[] = [];
  const fits = (label: LabelBox, i: number): boolean => {
    const others = labels.flatMap((other, j) => (j === i ? [] : shrunk(other, -em / 6)));
    const foreignCrowns = crowns.filter((_, j) => j !== i || label.side !== 'above');
    return isFree(label, area, [...replicas, ...foreignCrowns, ...others]);
  };

  const spots: Spot[] = [];
  for (const [i, point] of points.entries()) {
    const spot = spotsOf(point, points.length).find((one) => fits(labelAt(ring, i, one, least), i));
    if (!spot) return null;
    spots.push(spot);
    labels.push(labelAt(ring, i, spot, least));
  }
  for (const size of larger) {
    for (const [i, spot] of spots.entries()) {
      const { width, statusLines } = labels[i] as LabelBox;
      if (size.statusLines < statusLines) continue;
      const grown = labelAt(ring, i, spot, { ...size, width: Math.max(width, size.width) });
      if (fits(grown, i)) labels[i] = grown;
    }
  }
  return labels;
}
