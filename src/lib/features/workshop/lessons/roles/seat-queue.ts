/** How people take turns at the seats, in a small room and in a hall alike. */
import * as v from 'valibot';
import { replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';

/** How many recent lessons the history keeps: many more than fit into a day. */
const lessonsMax = 200;

export const seatHistorySchema = v.array(v.array(replicaIdSchema));
/** For each lesson so far: the people who were offered a seat, in the order in which they got roles. */
export type SeatHistory = readonly (readonly MemberId[])[];

/** Appends one lesson's seat offers to `history`, and drops the oldest lessons beyond `lessonsMax`. */
export const withSeatOffers = (history: SeatHistory, offered: readonly MemberId[]): SeatHistory =>
  [...history, offered].slice(-lessonsMax);

export interface SeatQueueInput {
  /** The candidates who are already members, with links to the room. */
  readonly members: readonly MemberId[];
  /** The candidates in the hall. `handSince`: when the guest raised a hand, in ms; `null` if it is down. */
  readonly guests: readonly { readonly id: MemberId; readonly handSince: number | null }[];
  readonly history: SeatHistory;
  /** Returns a random number from 0 to 1. */
  readonly random: () => number;
}

/** Sorts `ids` by how often they occur in `counted`, the rarest first. The sort is stable. */
function rarestFirst(ids: readonly MemberId[], counted: readonly MemberId[]): MemberId[] {
  const counts = new Map<MemberId, number>();
  for (const id of counted) counts.set(id, (counts.get(id) ?? 0) + 1);
  return ids.toSorted((a, b) => (counts.get(a) ?? 0) - (counts.get(b) ?? 0));
}

/**
 * The order in which people get seats. Raised hands come first, then everybody else. In both groups, people with fewer
 * turns come first. Ties go to the earlier hand, then to a member, and are otherwise random. The first in the queue
 * gets the role that acts first, so that position also rotates among tied members.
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
