/** How people take turns at the seats, in a small room and in a hall alike. */
import * as v from 'valibot';
import { replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';

/** The lessons that count, the newest ones. Many more than a day has. */
const lessonsMax = 200;

export const seatHistorySchema = v.array(v.array(replicaIdSchema));
/** For each lesson so far: the people who were offered a seat, in the order in which they got roles. */
export type SeatHistory = readonly (readonly MemberId[])[];

/** `history` after one more lesson. */
export const withSeatOffers = (history: SeatHistory, offered: readonly MemberId[]): SeatHistory =>
  [...history, offered].slice(-lessonsMax);

export interface SeatQueueInput {
  /** Those who have links already. */
  readonly members: readonly MemberId[];
  /** Those in the hall. `handSince`: when the guest raised a hand, in ms; `null` if it is down. */
  readonly guests: readonly { readonly id: MemberId; readonly handSince: number | null }[];
  readonly history: SeatHistory;
  /** From 0 to 1. */
  readonly random: () => number;
}

/** `ids` by how often they occur in `counted`, the rarest first. Equals keep their order. */
function rarestFirst(ids: readonly MemberId[], counted: readonly MemberId[]): MemberId[] {
  const counts = new Map<MemberId, number>();
  for (const id of counted) counts.set(id, (counts.get(id) ?? 0) + 1);
  return ids.toSorted((a, b) => (counts.get(a) ?? 0) - (counts.get(b) ?? 0));
}

/**
 * The order in which people get seats. Raised hands come first, then everybody else. In both parts, fewer turns come
 * first. Among equals, the earlier hand wins, then a member, and then chance.
 *
 * The first in this order gets the role that acts first. So among equal members, that place goes round too.
 */
export function seatQueueOf({
  members,
  guests,
  history,
  random,
}: SeatQueueInput): readonly MemberId[] {
  const inLine = guests
    .map(({ id, handSince }) => ({ id, isRaised: handSince !== null, rank: handSince ?? random() }))
    .toSorted((a, b) => a.rank - b.rank);
  const raised = inLine.flatMap(({ id, isRaised }) => (isRaised ? id : []));
  const silent = inLine.flatMap(({ id, isRaised }) => (isRaised ? [] : id));
  const firsts = history.flatMap((offered) => offered.slice(0, 1));
  const others = [...rarestFirst(members, firsts), ...silent];
  return [raised, others].flatMap((part) => rarestFirst(part, history.flat()));
}
