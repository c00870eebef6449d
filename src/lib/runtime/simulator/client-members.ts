/** The members that simulated clients belong to. Screens show client i as the person at machine i. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';

export const memberOfClient = (i: number): MemberId =>
  `c000${i.toString(16).padStart(28, '0')}` as MemberId;

/** The number of the simulated client of `member`; `null` for any other member. */
export const clientOfMember = (member: MemberId): number | null =>
  /^c0{27}/.test(member) ? parseInt(member.slice(4), 16) : null;
