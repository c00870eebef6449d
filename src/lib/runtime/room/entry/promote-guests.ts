/**
 * Promotes guests of the hall to seats. A facilitator *calls* a guest: the door makes it a member, and its tab makes
 * links. Sybil identities can raise hands for free, so only a guest that makes a link gets a seat and stays a member.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { fullMeshMembersMax } from '../relays/relay-manager.ts';
import { waitUntil } from '../wait-until.ts';
import type { JoinedRoom, ScreenSession } from '../joined-room.ts';
import { chooseSubstitutes, type UncalledGuest } from './substitutes.ts';

type Handle = Pick<JoinedRoom, 'session' | 'door' | 'hall'>;

/** How long a called guest may take to load the members' modules and make a link, on a busy Wi-Fi. */
export const callMsMax = 15_000;
/** An ordinary phone links within this time, in ms, also if the server must relay the link. */
const usualLinkMs = 5_000;

/**
 * When to invite substitutes while seats stay empty, in ms after the first invitation. The first round invites a few
 * guests, because a phone may be asleep. The second invites as many as the room can link with.
 */
const substituteRounds = [
  { atMs: usualLinkMs, guestsPerSeat: 3, silentShare: 0 },
  { atMs: 9_000, guestsPerSeat: fullMeshMembersMax, silentShare: 1 / 3 },
] as const;

export interface SeatCall {
  /** The candidates for the seats, in order. Guests who missed their last call move to the end. */
  readonly line: readonly MemberId[];
  readonly seats: number;
  /** Those of `line` who are members already, and need no call. */
  readonly members?: readonly MemberId[];
}

/** Whether `id` has a seat in this epoch or the next. */
function isSeated({ run, roomConfig }: ScreenSession, id: MemberId): boolean {
  const planned = roomConfig?.next?.draft.roster ?? [];
  const isRunning = run?.membership.members.includes(id) ?? false;
  return isRunning || planned.some((one) => one.id === id);
}

/**
 * Facilitators only: invites hall guests to become members. Resolves, within {@link callMsMax}, to the first `seats`
 * candidates that have made a link. Until that timeout, a slow phone keeps its priority over faster substitutes. The
 * other invited guests return to the hall.
 */
export async function promoteGuests(handle: Handle, call: SeatCall): Promise<readonly MemberId[]> {
  const { session, door, hall } = handle;
  const { clock } = session;
  const { seats, members = [] } = call;
  const missed = new Set(hall.guests.flatMap(({ id, hasMissedCall }) => (hasMissedCall ? id : [])));
  const isLast = (id: MemberId): boolean => missed.has(id) && !members.includes(id);
  const line = call.line.toSorted((a, b) => Number(isLast(a)) - Number(isLast(b)));
  const first = line.slice(0, seats);
  const called = first.filter((id) => !members.includes(id));
  if (called.length === 0) return first;

  const isReady = (id: MemberId): boolean => members.includes(id) || session.links.isReachable(id);
  const startedAt = clock.now();
  const waitForFirst = (untilMs: number): Promise<boolean> =>
    waitUntil(session, startedAt + untilMs - clock.now(), () => first.every(isReady));
  await door.bringIn([...called]);
  for (const { atMs, guestsPerSeat, silentShare } of substituteRounds) {
    await waitForFirst(atMs);
    const freeSeats = first.length - [...new Set([...first, ...called])].filter(isReady).length;
    if (freeSeats <= 0) continue;
    const uncalled = line.filter((id) => !called.includes(id) && !members.includes(id));
    const count = Math.min(guestsPerSeat * freeSeats, Math.max(freeSeats, freeLinksOf(session)));
    const waiting = uncalledGuestsOf(handle, uncalled);
    const substitutes = chooseSubstitutes({ waiting, freeSeats, count, silentShare });
    called.push(...substitutes);
    await door.bringIn(substitutes);
  }
  await waitForFirst(callMsMax);

  const chosen = line.filter(isReady).slice(0, seats);
  for (const id of chosen) hall.lowerHand(id, 'seated');
  await door.sendToHall(called.filter((id) => !chosen.includes(id) && !isSeated(session, id)));
  return chosen;
}

/**
 * How many more members fit into a full mesh. More would need a relay tree, in which a Sybil identity could become a
 * real person's relay.
 */
const freeLinksOf = ({ facilitators, door }: ScreenSession): number =>
  fullMeshMembersMax - new Set([...facilitators, ...(door.hall?.members ?? [])]).size;

function uncalledGuestsOf({ hall, door }: Handle, ids: readonly MemberId[]): UncalledGuest[] {
  const linked = new Set(door.guests.flatMap(({ id, hasLinked }) => (hasLinked ? id : [])));
  const guests = new Map(hall.guests.map((guest) => [guest.id, guest]));
  return ids.flatMap((id) => {
    const guest = guests.get(id);
    return guest?.isPresent ? { ...guest, hasLinked: linked.has(id) } : [];
  });
}

/**
 * Tracks the hall guests that any facilitator calls to a seat, and marks those who fail to connect. If the calling tab
 * reloads or leaves, the host sends them back to the hall.
 */
export function watchCalls({ session, door, hall }: Handle, isHost: () => boolean): void {
  const { clock } = session;
  /** When each member without a link was called. */
  const calledAt = new Map<MemberId, number>();
  const expire = async (ids: readonly MemberId[]): Promise<void> => {
    const unseated = ids.filter((id) => !isSeated(session, id));
    if (unseated.length > 0 && isHost()) await door.sendToHall(unseated);
    for (const id of ids) calledAt.delete(id);
  };
  session.listen((event) => {
    for (const id of calledAt.keys()) if (session.links.isReachable(id)) calledAt.delete(id);
    if (event.type !== 'roomConfig' || !session.isFacilitator) return;
    const now = clock.now();
    const members = event.policy.door.hall?.members ?? [];
    for (const [id, at] of calledAt) {
      if (members.includes(id)) continue;
      calledAt.delete(id);
      // Count the call as missed only if the guest had time to connect. A substitute may be sent back sooner.
      if (now - at >= usualLinkMs && session.isInHall(id)) hall.lowerHand(id, 'missed');
    }
    const called = members.filter((id) => !event.policyBefore?.door.hall?.members.includes(id));
    if (called.length === 0) return;
    for (const id of called) calledAt.set(id, now);
    const unanswered = (): MemberId[] => called.filter((id) => calledAt.get(id) === now);
    clock.setTimeout(() => void expire(unanswered()), callMsMax + usualLinkMs);
  });
}
