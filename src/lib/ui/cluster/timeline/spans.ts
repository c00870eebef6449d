/** What holds in a cluster for a while: who leads, and each fault. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { seatIn, type ClusterState } from '#runtime/cluster/cluster-model.ts';
import { isLeading, isReplicaDown, type SeatView } from '#runtime/cluster/seat-view.ts';
import { seatViewsOf } from '#runtime/cluster/seat-views.ts';
import { slowTabLagMsMin } from '#runtime/cluster/slowness.ts';
import type { SeatState } from '#runtime/cluster/seat-tracker.ts';
import { isLinkDegraded } from '#runtime/controls/link-fault.ts';
import { hasOutdatedTerm, isConfirmedLeader } from '#ui/cluster/model/confirmed-state.ts';
import { faultyLinksOf, type FaultyLink } from '#ui/cluster/model/link-faults.ts';
import { partitionSidesOf } from '#ui/cluster/model/partition.ts';
import { deviceFaults } from '#ui/cluster/model/seat-text.ts';

export type FaultSpanKind =
  | 'down'
  | 'paused'
  /** Its tab has left, or its link to the observer is silent. */
  | 'away'
  | 'partition'
  | 'lie'
  /** Cut links that make no partition. */
  | 'cut'
  | 'held'
  | 'stall'
  | 'slowDisk'
  | 'slowLinks'
  | 'lossyLinks'
  /** Any other fault of a clock or a disk. */
  | 'device'
  | 'stretch'
  | 'freeze'
  | 'clockStop';

export interface Fact {
  /** `noQuorum`: these seats reach too few running voters. */
  readonly kind: FaultSpanKind | 'leader' | 'noQuorum' | 'fork' | 'conviction';
  /** For a partition, all seats but those of its largest side. */
  readonly seats: readonly ReplicaId[];
  /** The term or view of a leader. */
  readonly era?: number;
  /** The condition of a replica that is down, the fault of a device, or `anywhere` if no side has a quorum. */
  readonly detail?: string;
  readonly links?: readonly FaultyLink[];
}

export interface Span extends Fact {
  readonly from: number;
  /** The last word of its first seat before it began. A silent tab is noticed only some seconds later. */
  readonly heardAt: number | null;
  /** `Infinity` while it holds, and if it has held until its epoch ended. */
  to: number;
}

export const isStalling = ({ lag }: Pick<SeatState, 'lag'>): boolean =>
  lag !== null && (lag.presence === 'frozen' || lag.lagMs >= slowTabLagMsMin);

export function factsOf(cluster: ClusterState, now: number): readonly Fact[] {
  const seats = seatViewsOf(cluster, { self: null, name: () => '' }, now);
  // Before the first word of a seat, its link may just not be up yet.
  const awaySeats = seats.filter(({ id }) => {
    const { tab, heardAt } = seatIn(cluster, id);
    return tab.isAway && heardAt !== null && id !== cluster.self;
  });
  const away = new Set(idsOf(awaySeats));
  const sides = partitionSidesOf(seats);
  const fork = cluster.fork ?? cluster.reportedFork;
  const facts: (Fact | false)[] = [
    ...leaderFacts(cluster, seats, away),
    ...seats.flatMap((seat) => seatFacts(seat, seatIn(cluster, seat.id), away)),
    ...linkFacts(seats, sides),
    ...quorumFacts(cluster, sides, away),
    seats.some(({ id }) => seatIn(cluster, id).delay) && { kind: 'stretch', seats: [] },
    cluster.isFrozen && { kind: 'freeze', seats: [] },
    cluster.clockHolders.length > 0 && { kind: 'clockStop', seats: cluster.clockHolders },
    fork !== null && { kind: 'fork', seats: [] },
  ];
  return facts.filter((fact) => fact !== false);
}

const idsOf = (seats: readonly SeatView[]): ReplicaId[] => seats.map(({ id }) => id);

/** Where the lead goes round, no leader holds for a while. */
function leaderFacts(
  { genesis }: ClusterState,
  seats: readonly SeatView[],
  away: ReadonlySet<ReplicaId>,
): Fact[] {
  if (!protocolNamed(genesis.protocol).terms.staleLeaderText) return [];
  const leader = seats.find(
    (seat) => isLeading(seat) && isConfirmedLeader(seats, seat) && !hasOutdatedTerm(seats, seat),
  );
  if (!leader?.summary || away.has(leader.id)) return [];
  return [{ kind: 'leader', seats: [leader.id], era: leader.summary.term }];
}

function seatFacts(
  seat: SeatView,
  { declaration }: SeatState,
  away: ReadonlySet<ReplicaId>,
): Fact[] {
  const { id, condition, liar, held, disk } = seat;
  const seats = [id];
  const isDown = isReplicaDown(seat);
  const isThere = !isDown && !away.has(id);
  const device = deviceFaults({ ...seat, hasLostWrites: false }).map(({ name, figure }): Fact => {
    const kind = disk?.type === 'slow' && name === 'slow disk' ? 'slowDisk' : 'device';
    return { kind, seats, detail: figure ? `${name} (${figure})` : name };
  });
  const facts: (Fact | false)[] = [
    isDown && { kind: 'down', seats, detail: condition },
    !isDown && !isThere && { kind: 'away', seats },
    isThere && condition === 'paused' && { kind: 'paused', seats },
    isThere && isStalling(seat) && { kind: 'stall', seats },
    Boolean(held) && { kind: 'held', seats },
    condition !== 'removed' && declaration.behaviours.length > 0 && { kind: 'lie', seats },
    liar === 'convicted' && { kind: 'conviction', seats },
    ...device,
  ];
  return facts.filter((fact) => fact !== false);
}

function linkFacts(seats: readonly SeatView[], sides: readonly (readonly SeatView[])[]): Fact[] {
  if (seats.every(({ faults }) => faults.length === 0)) return [];
  const [largest = []] = sides.toSorted((a, b) => b.length - a.length);
  const sideOf = new Map(sides.flatMap((side) => side.map(({ id }) => [id, side] as const)));
  const links = faultyLinksOf(seats).filter(({ a, b }) => sideOf.get(a) === sideOf.get(b));
  const cut = links.filter(({ cutAtoB, cutBtoA }) => cutAtoB || cutBtoA);
  const facts: Fact[] = [];
  if (sides.length > 1)
    facts.push({ kind: 'partition', seats: idsOf(seats.filter((one) => !largest.includes(one))) });
  if (cut.length > 0)
    facts.push({ kind: 'cut', seats: [...new Set(cut.flatMap(({ a, b }) => [a, b]))], links: cut });
  // Both ends of a link may report its fault. It is named after the seat that has the most of them.
  let disturbed = links.filter((link) => link.disturbed);
  const countOf = ({ id, faults }: SeatView): number =>
    faults.some(isLinkDegraded) ? disturbed.filter(({ a, b }) => a === id || b === id).length : 0;
  for (const seat of seats.toSorted((one, other) => countOf(other) - countOf(one))) {
    if (countOf(seat) === 0) continue;
    disturbed = disturbed.filter(({ a, b }) => a !== seat.id && b !== seat.id);
    const isLossy = seat.faults.some(({ loss }) => loss > 0);
    facts.push({ kind: isLossy ? 'lossyLinks' : 'slowLinks', seats: [seat.id] });
  }
  return facts;
}

function quorumFacts(
  { genesis, membership }: ClusterState,
  sides: readonly (readonly SeatView[])[],
  away: ReadonlySet<ReplicaId>,
): Fact[] {
  const protocol = protocolNamed(genesis.protocol);
  if (protocol.isUnordered) return [];
  const quorum = protocol.quorum(membership.voters.length, genesis.switches);
  const votes = (seat: SeatView): boolean =>
    seat.membership !== 'learner' &&
    !isReplicaDown(seat) &&
    seat.condition !== 'paused' &&
    !away.has(seat.id);
  const without = sides.filter((side) => side.filter(votes).length < quorum);
  if (without.length === 0) return [];
  return [
    {
      kind: 'noQuorum',
      seats: idsOf(without.flat()),
      ...(without.length === sides.length && { detail: 'anywhere' }),
    },
  ];
}
