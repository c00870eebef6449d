/** What a fault will do to the room: how long commands wait. */
import { ticksOfSilence } from '#protocols/shared/client/core.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaSummary } from '#protocols/shared/contract/summary.ts';
import { timingOf } from '#protocols/shared/contract/timing.ts';
import { protocolNamed } from '#protocols/registry.ts';
import type { Genesis } from '#runtime/room/epoch/genesis.ts';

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
