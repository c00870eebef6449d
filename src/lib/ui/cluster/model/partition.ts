/** Computes the sides of a network partition, and helps the facilitator to choose them. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Terms } from '#protocols/shared/contract/display/terms.ts';
import type { PartitionSides } from '#runtime/membership/partition.ts';
import { faultyLinksOf } from './link-faults.ts';
import {
  isLeading,
  isReplicaDown,
  isSeatAlive,
  isVotingSeat,
  type SeatView,
} from '#runtime/cluster/seat-view.ts';

/** Groups the seats into the connected components of the network. A replica that is down does not join two groups. */
export function partitionSidesOf(seats: readonly SeatView[]): readonly (readonly SeatView[])[] {
  const cut = faultyLinksOf(seats).filter(({ cutAtoB, cutBtoA }) => cutAtoB && cutBtoA);
  const pairs = new Set(cut.flatMap(({ a, b }) => [`${a} ${b}`, `${b} ${a}`]));
  let sides: SeatView[][] = [];
  for (const seat of seats.toSorted(
    (a, b) => Number(isReplicaDown(a)) - Number(isReplicaDown(b)),
  )) {
    const reached = sides.filter((side) => side.some(({ id }) => !pairs.has(`${id} ${seat.id}`)));
    const joined = isReplicaDown(seat) ? reached.slice(0, 1) : reached;
    sides = [...sides.filter((side) => !joined.includes(side)), [...joined.flat(), seat]];
  }
  const inOrder = sides.map((side) => side.toSorted((a, b) => a.index - b.index));
  return inOrder.sort(([a], [b]) => (a?.index ?? 0) - (b?.index ?? 0));
}

/** The seats on the same side of the partition as `id`, including its own; `undefined` if `id` has no seat. */
export const partitionSideWith = (
  id: ReplicaId,
  seats: readonly SeatView[],
): readonly SeatView[] | undefined =>
  partitionSidesOf(seats).find((side) => side.some((seat) => seat.id === id));

/** Names a partition's side after its leader, or after its first running replica if it has no leader or leaders rotate. */
export function sideNameOf(side: readonly SeatView[], { staleLeaderText }: Terms): string {
  const leader = staleLeaderText ? side.find(isLeading) : undefined;
  return (leader ?? side.find((seat) => !isReplicaDown(seat)) ?? side[0])?.name ?? '';
}

/**
 * Suggests the most instructive partition: the leader is on the first side, which is as large as possible while the
 * second keeps a quorum. `null` with fewer than two seats.
 */
export function suggestedPartition(
  seats: readonly SeatView[],
  quorum: number,
): PartitionSides | null {
  if (seats.length < 2) return null;
  const termOf = ({ summary }: SeatView): number => summary?.term ?? 0;
  const [leader] = seats.filter(isLeading).sort((a, b) => termOf(b) - termOf(a));
  const voters = seats.filter(isVotingSeat);
  // Fill the minority with the leader, then with replicas that are down, so that the majority can make progress.
  const rankOf = (seat: SeatView): number => (seat === leader ? 0 : isSeatAlive(seat) ? 2 : 1);
  const size = Math.max(1, Math.min(voters.length - quorum, Math.floor(voters.length / 2)));
  const few = voters.toSorted((a, b) => rankOf(a) - rankOf(b)).slice(0, size);
  return [
    seats.flatMap((seat) => (few.includes(seat) ? seat.id : [])),
    seats.flatMap((seat) => (few.includes(seat) ? [] : seat.id)),
  ];
}

/** The partition after `id` has changed sides; `null` if it was the last on its side, so that the network heals. */
export function movedAcross([first, second]: PartitionSides, id: ReplicaId): PartitionSides | null {
  const toggled = (side: ReplicaId[]): ReplicaId[] =>
    side.includes(id) ? side.filter((one) => one !== id) : [...side, id];
  const sides: PartitionSides = [toggled(first), toggled(second)];
  return sides.some(({ length }) => length === 0) ? null : sides;
}
