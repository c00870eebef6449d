/** The sides that the ring draws, and what it says about them. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { majority } from '#protocols/shared/contract/quorum.ts';
import type { LinkFaultChange } from '#runtime/controls/link-fault.ts';
import type { PartitionSides } from '#runtime/room/config/room-config.ts';
import { isUntrusted } from '#ui/cluster/headline/claims.ts';
import { mayVote } from '#ui/cluster/headline/reach.ts';
import { faultyLinksOf } from '#ui/cluster/model/link-faults.ts';
import { partitionSidesOf } from '#ui/cluster/model/partition.ts';
import { isVotingNow, isVotingSeat, type SeatView } from '#ui/cluster/model/seat-view.ts';
import type { ProtocolUi } from '#ui/cluster/protocols/protocol-ui.ts';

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
 * A replica that was admitted after `partition` reaches both its sides, so those are not drawn.
 */
export function ringSidesOf(
  seats: readonly SeatView[],
  partition: PartitionSides | null,
): readonly RingSide[] {
  const sideOf = (some: readonly SeatView[]) => ({ seats: some, groups: partitionSidesOf(some) });
  const first = seats.filter(({ id }) => partition?.[0].includes(id));
  const second = seats.filter((seat) => !first.includes(seat));
  const isComplete = second.every(({ id }) => partition?.[1].includes(id));
  if (isComplete && first.length > 0 && second.length > 0) return [sideOf(first), sideOf(second)];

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

const voterCountOf = (sides: readonly RingSide[]): number =>
  sides.flatMap(({ seats }) => seats).filter(isVotingSeat).length;

export interface SideHeading {
  /** `3 of 5: goes on`. The first number counts the replicas that take part and reach each other. */
  readonly text: string;
  readonly tone: 'ok' | 'unknown' | 'grey';
}

/** One for each side. */
export function sideHeadingsOf(
  sides: readonly RingSide[],
  quorum: number,
  timing?: ProtocolUi['timing'],
): readonly SideHeading[] {
  const voters = voterCountOf(sides);
  return sides.map(({ groups }) => {
    const most = (counts: (seat: SeatView) => boolean, among = groups): number =>
      Math.max(0, ...among.map((group) => group.filter(counts).length));
    const possible = most(mayVote);
    const known = most(isVotingNow);
    const heading = (count: number, outlook: string, tone: SideHeading['tone']) => ({
      text: `${count} of ${voters}: ${outlook}`,
      tone,
    });
    // Its rounds end by the clock, with or without a quorum.
    if (timing === 'synchronous') return heading(possible, 'may go on', 'unknown');
    if (possible < quorum) return heading(possible, 'must wait', 'unknown');
    if (known < quorum) return heading(possible, 'no news', 'grey');
    return most(isVotingNow, groups.filter(isSound)) < quorum
      ? heading(known, 'may go on', 'unknown')
      : heading(known, 'goes on', 'ok');
  });
}

/** A liar or a faulty link can hold up a group that has a quorum. */
function isSound(group: readonly SeatView[]): boolean {
  const voting = group.filter(isVotingNow);
  return !voting.some(isUntrusted) && faultyLinksOf(voting).length === 0;
}

/** What follows if `seat` changes between two sides: `this side has the majority`, said at the side that it goes to. */
export function moveForecastOf(sides: readonly RingSide[], seat: SeatView, quorum: number): string {
  const from = sides.find(({ seats }) => seats.includes(seat))?.seats ?? [];
  const to = sides.find(({ seats }) => !seats.includes(seat))?.seats ?? [];
  if (from.length === 1) return 'the network heals';
  const hasQuorum = (some: readonly SeatView[]) => some.filter(isVotingNow).length >= quorum;
  const isUnknown = (some: readonly SeatView[]) =>
    !hasQuorum(some) && some.filter(mayVote).length >= quorum;
  const joined = [...to, seat];
  const left = from.filter((one) => one !== seat);
  if (isUnknown(joined) || isUnknown(left)) return 'too few replicas send news';
  const here = hasQuorum(joined);
  const there = hasQuorum(left);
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
