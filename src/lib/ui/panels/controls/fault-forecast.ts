/** What a fault will do to the room: whether the others go on, and how long commands wait. */
import { roomStretchOf } from '#ui/cluster/status/slow-room.ts';
import { suspicionTicks } from '#protocols/shared/client/core.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import { clusterTiming } from '#protocols/shared/contract/timing.ts';
import { isBuiltIn, protocolNamed } from '#protocols/registry.ts';
import type { Genesis } from '#runtime/membership/genesis.ts';
import { claimsOf } from '#ui/cluster/headline/claims.ts';
import { mayVote, reachOf } from '#ui/cluster/headline/reach.ts';
import { failingFilesOf } from '#ui/cluster/protocols/own/failing-files.ts';
import {
  hasLeftLeader,
  isAwaitingFirstReport,
  isVotingNow,
  isVotingSeat,
  type SeatView,
} from '#runtime/cluster/seat-view.ts';
import { partitionSidesOf, partitionSideWith, sideNameOf } from '#ui/cluster/model/partition.ts';

/** What is left of the cluster if one replica goes away. */
export interface OutageRemainder {
  /** The number of active voters on this replica's side of any partition while it runs, including itself. */
  readonly withSelf: number;
  /** The number of other active voters on that side that stay connected to each other without this replica. */
  readonly others: number;
  /** How many of `others` are known to lie. */
  readonly liars: number;
  /** The number of further voters on this replica's side whose state is unknown: they are silent or still starting. */
  readonly unknown: number;
  /** The number of voters whose state is unknown only because their first report is not due yet. */
  readonly awaited: number;
  /** Whether some replicas can commit without this one, by the same rules as the headline uses. */
  readonly canCommit: boolean;
  /** Whether rounds end by the clock, with or without a quorum. */
  readonly isSynchronous: boolean;
  /** Whether the protocol takes inputs from only one replica, and that replica is this one or is already down. */
  readonly lacksCommander: boolean;
  /** The other partition side with the most active voters: its name and their number. `null` without a partition. */
  readonly farSide: { readonly name: string; readonly present: number } | null;
  /** How long commands are delayed by the outage, in ms; 0 if they are not. */
  readonly waitMs: number;
}

type Rules = Pick<Genesis, 'protocol' | 'profile' | 'switches'>;

export function outageOf(
  seats: readonly SeatView[],
  { self, summary }: Pick<OutageContext, 'self' | 'summary'>,
  genesis: Rules,
): OutageRemainder {
  const own = partitionSideWith(self, seats) ?? [];
  const [far] = largestFirst(
    partitionSidesOf(seats).filter((side) => side.every(({ id }) => id !== self)),
  );
  const voters = seats.filter(isVotingSeat).map(({ id }) => id);
  // The side splits if this replica is the only link between the others, so take the largest remaining part.
  const [peers = []] = largestFirst(partitionSidesOf(own.filter(({ id }) => id !== self)));
  const others = peers.filter(isVotingNow);
  const unknown = own.filter((seat) => seat.id !== self && !isVotingNow(seat) && mayVote(seat));
  const { terms, timing, instances, quorum: quorumOf } = protocolNamed(genesis.protocol);
  const quorum = quorumOf(voters.length, genesis.switches);
  const commander = instances?.inputs === 'first' ? seats[0] : undefined;
  // If the quorum needs a replica that no longer follows the leader, commands wait as if the leader had failed.
  const keepsLeader = others.filter((seat) => !hasLeftLeader(seat, own)).length >= quorum;
  const present = others.map(({ id }) => id).filter((id) => keepsLeader || id !== summary?.leader);
  const isVoter = voters.includes(self) && !summary?.isRecovering;
  return {
    withSelf: Number(isVoter) + own.filter((seat) => seat.id !== self && isVotingNow(seat)).length,
    others: others.length,
    liars: others.filter(({ liar }) => liar).length,
    unknown: unknown.length,
    awaited: unknown.filter(isAwaitingFirstReport).length,
    canCommit: canCommitWithout(self, seats, { ...genesis, quorum }),
    isSynchronous: timing === 'synchronous',
    lacksCommander: commander !== undefined && (commander.id === self || !mayVote(commander)),
    farSide: far ? { name: sideNameOf(far, terms), present: far.filter(isVotingNow).length } : null,
    waitMs: roomStretchOf(seats) * outageWaitMs({ self, summary, voters, present }, genesis),
  };
}

const largestFirst = (sides: readonly (readonly SeatView[])[]) =>
  sides.toSorted((a, b) => b.filter(isVotingNow).length - a.filter(isVotingNow).length);

function canCommitWithout(
  self: ReplicaId,
  before: readonly SeatView[],
  header: Rules & { readonly quorum: number },
): boolean {
  const failing = isBuiltIn(header.protocol) ? [] : failingFilesOf(before);
  const gone = [self, ...failing.map(({ seat }) => seat.id)];
  const seats = before.map((seat): SeatView =>
    gone.includes(seat.id) ? { ...seat, condition: 'crashed' } : seat,
  );
  const isBroken =
    before.some(({ fork }) => fork) ||
    failing.some(({ seat, stopsAll }) => stopsAll && seat.id !== self);
  return claimsOf({ header, seats }, reachOf(seats, false), !isBroken).canCommit.length > 0;
}

/** The input of an outage forecast: the replica that may fail, all voters in roster order, and the active voters. */
export interface OutageContext {
  readonly self: ReplicaId;
  readonly summary: ReplicaSummary | null;
  readonly voters: readonly ReplicaId[];
  readonly present: readonly ReplicaId[];
}

/** Estimates how long commands are delayed, in ms, if replica `self` fails in addition to those already absent. */
export function outageWaitMs(
  { self, summary, voters, present }: OutageContext,
  { protocol: name, profile, switches }: Rules,
): number {
  const protocol = protocolNamed(name);
  const timing = clusterTiming(profile, protocol, voters.length);
  const leads = summary?.role === 'leader';
  if (!protocol.outageDelayTicks) return leads ? timing.electionTicksMax : 0;
  const failedVoters = new Set(voters.filter((id) => id === self || !present.includes(id)));
  const leader = leads ? self : (summary?.leader ?? null);
  const ticks = protocol.outageDelayTicks({ voters, failedVoters, leader, timing, switches });
  if (ticks === 0 || !protocol.signed) return ticks;
  // Add the client's retry time: in BFT protocols no timer starts until a replica has the request, and the client may
  // have sent it to the failed replica.
  return (
    ticks + suspicionTicks({ retryTicks: timing.clientRetryTicks, flightTicks: timing.flightTicks })
  );
}

export const partitionCannotEndText = 'Only the facilitator can end a partition.';
