/**
 * Which guests of the hall are called when the first ones do not connect. Pure.
 *
 * Only a link shows that a key can take a seat, and a room can try about thirty links at once. A script may have a
 * thousand keys in line, so the order of the line is not enough. This order is a guess: it decides who is called, and
 * never who gets a seat.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { HallPerson } from '#runtime/hall/host.ts';

export interface UncalledGuest extends Pick<HallPerson, 'id' | 'since' | 'handSince'> {
  /** Whether it has made a link in this room before. */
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

/** Two moments count as one if they are much closer than this, in ms. */
const sameMomentMs = 250;

/** About how many of `moments` are at `moment`. */
const countNear = (moment: number, moments: readonly number[]): number =>
  moments.reduce((sum, other) => sum + 1 / (1 + ((other - moment) / sameMomentMs) ** 2), 0);

/** The keys of a script come together, and raise their hands together. People do both at moments of their own. */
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

/** For each free seat, the next in line and one who has linked before. Then those who are least like a script. */
function callingOrderOf(guests: readonly UncalledGuest[], freeSeats: number): readonly MemberId[] {
  const order = [
    ...guests.slice(0, freeSeats),
    ...guests.filter(({ hasLinked }) => hasLinked).slice(0, freeSeats),
    ...leastCrowdedFirst(guests),
  ];
  return [...new Set(order.map(({ id }) => id))];
}

/** Raised hands come first. */
export function chooseSubstitutes(request: SubstituteRequest): readonly MemberId[] {
  const { waiting, freeSeats, count, silentShare } = request;
  const raised = waiting.filter(({ handSince }) => handSince !== null);
  const silent = waiting.filter(({ handSince }) => handSince === null);
  const kept = Math.min(silent.length, Math.floor(count * silentShare));
  const hands = callingOrderOf(raised, freeSeats).slice(0, count - kept);
  return [...hands, ...callingOrderOf(silent, freeSeats)].slice(0, count);
}
