/** Splits the ring's replicas into partition sides, and builds the texts that describe each side. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { majority } from '#protocols/shared/contract/quorum.ts';
import type { LinkFaultChange } from '#runtime/controls/link-fault.ts';
import type { PartitionSides } from '#runtime/membership/partition.ts';
import { mayVote } from '#ui/cluster/headline/reach.ts';
import { faultyLinksOf } from '#ui/cluster/model/link-faults.ts';
import { partitionSidesOf } from '#ui/cluster/model/partition.ts';
import { isVotingNow, isVotingSeat, type SeatView } from '#runtime/cluster/seat-view.ts';
import type { ProtocolUi } from '#ui/cluster/protocols/protocol-ui.ts';
import { isUntrusted } from '#runtime/cluster/verdicts.ts';

export interface RingSide {
  /** The seats of this side, in the order of the roster. */
  readonly seats: readonly SeatView[];
  /** The seats of this side, split into groups that can reach each other. */
  readonly groups: readonly (readonly SeatView[])[];
}

/** The most sides that get panels. With more, the ring is not split, and shows the cut links instead. */
const sidesMax = 4;

/**
 * The sides of `partition` or, without one, the groups formed by cut links. A single isolated replica is not a side, so
 * no replica moves; if there are several groups anyway, isolated replicas share the last side. `partition` is ignored
 * if a replica has joined since, because that replica reaches both sides.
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
  /** The heading, such as `3 of 5: goes on`. The first number counts the active replicas that reach each other. */
  readonly text: string;
  readonly tone: 'ok' | 'unknown' | 'grey';
}

/** Builds a heading for each side, which says whether that side has a quorum. */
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
    // In a synchronous protocol, rounds end by the clock, with or without a quorum.
    if (timing === 'synchronous') return heading(possible, 'may go on', 'unknown');
    if (possible < quorum) return heading(possible, 'must wait', 'unknown');
    if (known < quorum) return heading(possible, 'no news', 'grey');
    return most(isVotingNow, groups.filter(isSound)) < quorum
      ? heading(known, 'may go on', 'unknown')
      : heading(known, 'goes on', 'ok');
  });
}

/** Whether a group has no liar and no faulty link. Either could block it even with a quorum. */
function isSound(group: readonly SeatView[]): boolean {
  const voting = group.filter(isVotingNow);
  return !voting.some(isUntrusted) && faultyLinksOf(voting).length === 0;
}

/** Predicts the effect of moving `seat` across: `this side has the majority`. "This side" is the destination. */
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

/** Returns the change that cuts the link from the user's replica to `peer`, or restores it if it is cut. */
export function linkToggleOf(seats: readonly SeatView[], { id: peer }: SeatView): LinkFaultChange {
  const faults = seats.find(({ mine }) => mine)?.faults ?? [];
  return { peer, cut: faults.some((fault) => fault.peer === peer && fault.cut) ? null : 'both' };
}
