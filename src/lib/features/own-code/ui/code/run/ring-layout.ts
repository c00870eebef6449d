/** Where the replicas of a run stand in its picture. All lengths are in px. */
import { unitRingPositions } from '#ui/cluster/scene/layout.ts';

interface RingPlace {
  readonly x: number;
  readonly y: number;
}

export interface RunRingLayout {
  /** The diameter of a replica. */
  readonly disc: number;
  /** The centres of the replicas, S1 first. */
  readonly places: readonly RingPlace[];
}

/** Whether the ring has too many replicas to show their roles, their links, and a label on each message. */
export const isCrowded = (replicas: number): boolean => replicas > 6;

const discMax = 38;
/** The minimum distance from each edge of the picture to the centre of a replica, in px. */
const margin = { side: 44, top: 40, bottom: 46 };

/** Places the replicas on a ring: S1 at the top, and the others clockwise. */
export function ringLayoutOf(replicas: number, width: number, height: number): RunRingLayout {
  if (isCrowded(replicas)) return circleOf(replicas, width, height);
  const room = height - margin.top - margin.bottom;
  const high = Math.min(room, width - 2 * margin.side);
  const wide = Math.min(width - 2 * margin.side, 2.4 * high);
  const places = unitRingPositions(replicas).map(([x, y]) => ({
    x: width / 2 + (x - 0.5) * wide,
    y: margin.top + room / 2 + (y - 0.5) * high,
  }));
  return { disc: discMax, places };
}

function circleOf(replicas: number, width: number, height: number): RunRingLayout {
  const radius = Math.max(0, Math.min(width, height) / 2 - margin.bottom);
  const places = Array.from({ length: replicas }, (_, i) => {
    const angle = (2 * Math.PI * i) / replicas;
    return { x: width / 2 + radius * Math.sin(angle), y: height / 2 - radius * Math.cos(angle) };
  });
  return { disc: Math.min(0.8 * discMax, (0.92 * 2 * Math.PI * radius) / replicas), places };
}
