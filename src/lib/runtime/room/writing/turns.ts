/** Decides who writes in each turn of a room's automatic writing. Turns are numbered from 0. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Timing } from '#protocols/shared/contract/timing.ts';

/** The length of a turn in ms: a pause, and time for the messages of one commit if those are slowed down. */
export const turnMsOf = ({ flightTicks }: Timing): number => 2_500 + 6 * flightTicks;

/** The `count` replicas that write in `turn`, or all of them if there are fewer. */
export function writersOfTurn(
  replicas: readonly ReplicaId[],
  turn: number,
  count: 1 | 2,
): readonly ReplicaId[] {
  const first = (turn * count) % replicas.length;
  return [...replicas.slice(first), ...replicas.slice(0, first)].slice(0, count);
}
