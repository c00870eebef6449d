/** Where the seats of a scene stand. All positions are relative, so a scene needs no script: it also goes into a saved file. */
import type { ClusterScene, SceneSeat } from '#runtime/hall/cluster-scene.ts';

/** `x` and `y` are in percent of the ring's box. */
export interface PlacedSeat {
  readonly seat: SceneSeat;
  /** Its index in the scene. */
  readonly place: number;
  readonly x: number;
  readonly y: number;
}

/** A larger ring is flat, with two rows: a round one would have no room for the names. */
export const roundRingSeatsMax = 6;

/** How many names stand side by side in a ring of `count` seats. */
export function ringColumnCount(count: number): number {
  if (count > roundRingSeatsMax) return Math.ceil(count / 2);
  return count <= 2 ? 1 : Math.min(count, 4) - 1;
}

/** `values`, stretched to reach from 0 to 1. */
function stretched(values: readonly number[]): readonly number[] {
  const low = Math.min(...values);
  const size = Math.max(...values) - low;
  return values.map((value) => (size < 0.01 ? 0.5 : (value - low) / size));
}

/** From 0 to 1. As in the live ring, the first seat is on top, and the others follow clockwise. */
export function unitRingPositions(count: number): readonly (readonly [number, number])[] {
  const places = Array.from({ length: count }, (_, i) => i);
  if (count <= roundRingSeatsMax) {
    const angles = places.map((i) => (2 * Math.PI * i) / count);
    const ys = stretched(angles.map((angle) => -Math.cos(angle)));
    return stretched(angles.map(Math.sin)).map((x, i) => [x, ys[i] ?? 0]);
  }
  const top = ringColumnCount(count);
  const gap = 1 / (top - 1);
  const inset = (1 - (count - top - 1) * gap) / 2;
  return places.map((i) => {
    const turned = (i + Math.floor((top - 1) / 2)) % count;
    return turned < top ? [turned * gap, 0] : [1 - inset - (turned - top) * gap, 1];
  });
}

/** The seats that can reach each other, each side as a ring of its own. */
export function layoutPartitionSides({ seats }: ClusterScene): readonly (readonly PlacedSeat[])[] {
  const all = seats.map((seat, place) => ({ seat, place }));
  return [...new Set(seats.map(({ side }) => side))].map((side) => {
    const members = all.filter(({ seat }) => seat.side === side);
    const ring = unitRingPositions(members.length);
    const width = 100 / ringColumnCount(members.length);
    return members.map((member, i) => {
      const [x = 0, y = 0] = ring[i] ?? [];
      return { ...member, x: Math.round(width / 2 + x * (100 - width)), y: Math.round(100 * y) };
    });
  });
}

/** In characters: what still fits into one of five columns in larger type, on one line and on two. */
const sparseEntryMax = 6;
const sparseFactMax = 16;

/** Whether its logs are so few and so short that a wall has room for larger type. */
export function hasSparseLogs({ seats, logLabels, headline }: ClusterScene): boolean {
  const isShort = ({ log, facts }: SceneSeat): boolean =>
    log.every((entry) => (entry?.text.length ?? 0) <= sparseEntryMax) &&
    facts.map(({ text }) => text).join('').length <= sparseFactMax;
  return logLabels?.place === '' && headline === '' && seats.length <= 5 && seats.every(isShort);
}
