/**
 * Chooses which hall guests to call when the first ones do not connect. Pure.
 *
 * Only a link shows that a key can take a seat, and a room can try about thirty links at once. An attacker may have a
 * thousand Sybil identities in line, so the order of the line is not enough. This heuristic decides only who is called,
 * never who gets a seat.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { HallPerson } from '#runtime/hall/host.ts';

export interface UncalledGuest extends Pick<HallPerson, 'id' | 'since' | 'handSince'> {
  /** Whether the guest has made a link in this room before. */
  readonly hasLinked: boolean;
}

export interface SubstituteRequest {
  /** The guests who have not been called, in the order of the line. */
  readonly waiting: readonly UncalledGuest[];
  readonly freeSeats: number;
  /** How many guests to call at most. */
  readonly count: number;
  /** The part of `count` that is kept for guests without a raised hand, from 0 to 1. */
  readonly silentShare: number;
}

/** Two events count as simultaneous if they are much closer in time than this, in ms. */
const sameMomentMs = 250;

/** A soft count of the `moments` that are close to `moment`: nearer ones weigh more. */
const countNear = (moment: number, moments: readonly number[]): number =>
  moments.reduce((sum, other) => sum + 1 / (1 + ((other - moment) / sameMomentMs) ** 2), 0);

/** Sorts likely people first. Sybil identities arrive and raise their hands in bursts, and people do not. */
function leastCrowdedFirst(guests: readonly UncalledGuest[]): readonly UncalledGuest[] {
  const arrivals = guests.map(({ since }) => since);
  const hands = guests.map(({ since, handSince }) => handSince ?? since);
  const crowdOf = ({ since, handSince }: UncalledGuest): number =>
    countNear(since, arrivals) * countNear(handSince ?? since, hands);
  return guests
    .map((guest) => ({ guest, crowd: crowdOf(guest) }))
    .toSorted((a, b) => a.crowd - b.crowd)
    .map(({ guest }) => guest);
}

/**
 * Orders the guests to call. For each free seat, it takes the next guest in line and a guest who has linked before. The
 * rest follow, starting with those least likely to be Sybil identities.
 */
function callingOrderOf(guests: readonly UncalledGuest[], freeSeats: number): readonly MemberId[] {
  const order = [
    ...guests.slice(0, freeSeats),
    ...guests.filter(({ hasLinked }) => hasLinked).slice(0, freeSeats),
    ...leastCrowdedFirst(guests),
  ];
  return [...new Set(order.map(({ id }) => id))];
}

/** Chooses up to `count` guests to call. Guests with raised hands come first. */
export function chooseSubstitutes(request: SubstituteRequest): readonly MemberId[] {
  const { waiting, freeSeats, count, silentShare } = request;
  const raised = waiting.filter(({ handSince }) => handSince !== null);
  const silent = waiting.filter(({ handSince }) => handSince === null);
  const kept = Math.min(silent.length, Math.floor(count * silentShare));
  const hands = callingOrderOf(raised, freeSeats).slice(0, count - kept);
  return [...hands, ...callingOrderOf(silent, freeSeats)].slice(0, count);
}
