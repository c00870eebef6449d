/** The members that simulated clients belong to. Screens show client i as the person at machine i. */
import type { ScriptWorld } from '#protocols/shared/checking/schedule.ts';
import type { MemberId, ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { InitialRights } from '#protocols/shared/contract/service/rights.ts';

export const memberOfClient = (i: number): MemberId =>
  `c000${i.toString(16).padStart(28, '0')}` as MemberId;

/** The number of the simulated client of `member`; `null` for any other member. */
export const clientOfMember = (member: MemberId): number | null =>
  /^c0{27}/.test(member) ? parseInt(member.slice(4), 16) : null;

/**
 * The initial rights in a simulation: every client has a grant, and client 0 is the founder. A simulation that
 * continues a room keeps that room's rights, so that its logs execute as they did there; its clients have no grants.
 */
export function simulatedRightsOf(
  { clients, past }: ScriptWorld,
  seats: readonly ReplicaId[],
  toleratesLiars: boolean,
): InitialRights {
  if (past) return past.rights;
  const members = Array.from({ length: clients }, (_, i) => memberOfClient(i));
  return { founder: memberOfClient(0), seats: [...seats], members, toleratesLiars };
}
