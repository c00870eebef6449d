/** What a fault will do to the room: how long commands wait. */
import { ticksOfSilence } from '#protocols/shared/client/core.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaSummary } from '#protocols/shared/contract/summary.ts';
import { timingOf } from '#protocols/shared/contract/timing.ts';
import { protocolNamed } from '#protocols/registry.ts';
import type { Genesis } from '#runtime/room/epoch/genesis.ts';
import { isExpectedToVote, isVotingSeat, type SeatView } from '#ui/cluster/model/seat-view.ts';
import { partitionSidesOf, sideNameOf } from '#ui/cluster/model/partition.ts';

/** What is left of the cluster if one replica goes away. */
export interface OutageRemainder {
  readonly isVoter: boolean;
  /** The other voters that take part, on its side of a partition. */
  readonly others: number;
  /** How many of `others` are known to lie. */
  readonly liars: number;
  /** The other side with the most voters that take part; `null` without a partition. */
  readonly farSide: { readonly name: string; readonly present: number } | null;
  /** How long commands wait, in ms; 0 if they do not. */
  readonly waitMs: number;
}

export function outageOf(
  seats: readonly SeatView[],
  { self, summary }: Pick<OutageContext, 'self' | 'summary'>,
  genesis: Pick<Genesis, 'protocol' | 'profile' | 'switches'>,
): OutageRemainder {
  const sides = partitionSidesOf(seats);
  const own = sides.find((side) => side.some(({ id }) => id === self)) ?? [];
  const [far] = sides
    .filter((side) => side !== own)
    .sort((a, b) => b.filter(isExpectedToVote).length - a.filter(isExpectedToVote).length);
  const voters = seats.filter(isVotingSeat).map(({ id }) => id);
  const present = own.filter(isExpectedToVote).map(({ id }) => id);
  const { terms } = protocolNamed(genesis.protocol);
  return {
    isVoter: voters.includes(self),
    others: present.filter((id) => id !== self).length,
    liars: own.filter((seat) => seat.id !== self && seat.liar && isExpectedToVote(seat)).length,
    farSide: far
      ? { name: sideNameOf(far, terms), present: far.filter(isExpectedToVote).length }
      : null,
    waitMs: outageWaitMs({ self, summary, voters, present }, genesis),
  };
}

/** A replica that may go away; the voters in the order of the roster; and those of them that take part now. */
export interface OutageContext {
  readonly self: ReplicaId;
  readonly summary: ReplicaSummary | null;
  readonly voters: readonly ReplicaId[];
  readonly present: readonly ReplicaId[];
}

/** How long commands wait, in ms, once `self` is gone too. */
export function outageWaitMs(
  { self, summary, voters, present }: OutageContext,
  { protocol: name, profile, switches }: Pick<Genesis, 'protocol' | 'profile' | 'switches'>,
): number {
  const protocol = protocolNamed(name);
  const timing = timingOf(profile);
  const leads = summary?.role === 'leader';
  if (!protocol.waitTicks) return leads ? timing.electionTicksMax : 0;
  const absent = new Set(voters.filter((id) => id === self || !present.includes(id)));
  const leader = leads ? self : (summary?.leader ?? null);
  const ticks = protocol.waitTicks({ voters, absent, leader, timing, switches });
  if (ticks === 0 || !protocol.signed) return ticks;
  // These protocols run no timer before a replica has the request, and the client may have asked the absent one.
  return (
    ticks + ticksOfSilence({ retryTicks: timing.clientRetryTicks, flightTicks: timing.flightTicks })
  );
}

export const partitionCannotEndText = 'Only the facilitator can end a partition.';
