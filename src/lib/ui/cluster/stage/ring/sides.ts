/** The sides that the ring draws, and what it says about them. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { majority } from '#protocols/shared/contract/quorum.ts';
import type { LinkFaultChange } from '#runtime/controls/link-fault.ts';
import type { PartitionSides } from '#runtime/room/config/room-config.ts';
import { partitionSidesOf } from '#ui/cluster/model/partition.ts';
import { isVotingNow, isVotingSeat, type SeatView } from '#ui/cluster/model/seat-view.ts';

export interface RingSide {
  /** In the order of the roster. */
  readonly seats: readonly SeatView[];
  /** The same, divided by who can reach whom. */
  readonly groups: readonly (readonly SeatView[])[];
}

/** More panels would be too small. The ring then stays whole, and shows the cut links. */
const sidesMax = 4;

/**
 * The sides of `partition`; without one, the groups that cut links have made. A replica that is cut off alone makes no
 * side: it keeps its place, and the others keep theirs. Beside several groups, such replicas share the last side.
 */
export function ringSidesOf(
  seats: readonly SeatView[],
  partition: PartitionSides | null,
): readonly RingSide[] {
  const sideOf = (some: readonly SeatView[]) => ({ seats: some, groups: partitionSidesOf(some) });
  const first = seats.filter(({ id }) => partition?.[0].includes(id));
  const second = seats.filter((seat) => !first.includes(seat));
  if (first.length > 0 && second.length > 0) return [sideOf(first), sideOf(second)];

  const whole = sideOf(seats);
  const groups = whole.groups.filter(({ length }) => length > 1);
  const lonely = whole.groups.filter(({ length }) => length === 1).flat();
  const sides = lonely.length > 0 ? [...groups, lonely] : groups;
  return groups.length > 1 && sides.length <= sidesMax ? sides.map(sideOf) : [whole];
}

/** The replicas that reach nobody on their side. */
export const cutOffIdsOf = (sides: readonly RingSide[]): ReadonlySet<ReplicaId> =>
  new Set(
    sides.flatMap(({ seats, groups }) =>
      groups.flatMap(([one, other]) => (one && !other && seats.length > 1 ? one.id : [])),
    ),
  );

/** A replica of which this screen has no news may well be running, also if it had crashed before. */
const mayBeVoting = (seat: SeatView): boolean =>
  isVotingNow(seat) ||
  (isVotingSeat(seat) &&
    (seat.stale || seat.condition === 'unknown') &&
    seat.condition !== 'wiped' &&
    seat.condition !== 'removed');

const voterCountOf = (sides: readonly RingSide[]): number =>
  sides.flatMap(({ seats }) => seats).filter(isVotingSeat).length;

export interface SideHeading {
  /** `3 of 5: goes on`. The first number counts the replicas that take part and reach each other. */
  readonly text: string;
  readonly tone: 'ok' | 'unknown' | 'grey';
}

/** One for each side. */
export function sideHeadingsOf(sides: readonly RingSide[], quorum: number): readonly SideHeading[] {
  const voters = voterCountOf(sides);
  return sides.map(({ groups }) => {
    const most = (counts: (seat: SeatView) => boolean): number =>
      Math.max(...groups.map((group) => group.filter(counts).length));
    const possible = most(mayBeVoting);
    const known = most(isVotingNow);
    if (possible < quorum) return { text: `${possible} of ${voters}: must wait`, tone: 'unknown' };
    if (known < quorum) return { text: `${possible} of ${voters}: no news`, tone: 'grey' };
    // A liar need not help.
    if (most((seat) => isVotingNow(seat) && !seat.liar) < quorum) {
      return { text: `${known} of ${voters}: may go on`, tone: 'unknown' };
    }
    return { text: `${known} of ${voters}: goes on`, tone: 'ok' };
  });
}

/** What follows if `seat` changes between two sides: `this side has the majority`, said at the side that it goes to. */
export function moveForecastOf(sides: readonly RingSide[], seat: SeatView, quorum: number): string {
  const from = sides.find(({ seats }) => seats.includes(seat))?.seats ?? [];
  const to = sides.find(({ seats }) => !seats.includes(seat))?.seats ?? [];
  if (from.length === 1) return 'the network heals';
  const hasQuorum = (some: readonly SeatView[]) => some.filter(mayBeVoting).length >= quorum;
  const here = hasQuorum([...to, seat]);
  const there = hasQuorum(from.filter((one) => one !== seat));
  const enough = quorum === majority(voterCountOf(sides)) ? 'the majority' : 'enough replicas';
  if (here && there) return 'both sides go on';
  if (here) return `this side ${hasQuorum(to) ? 'still has' : 'has'} ${enough}`;
  return there ? `the other side still has ${enough}` : `neither side has ${enough}`;
}

/** Cuts the link from one's own replica to `peer`, or restores it if it is cut. */
export function linkToggleOf(seats: readonly SeatView[], { id: peer }: SeatView): LinkFaultChange {
  const faults = seats.find(({ mine }) => mine)?.faults ?? [];
  return { peer, cut: faults.some((fault) => fault.peer === peer && fault.cut) ? null : 'both' };
}
