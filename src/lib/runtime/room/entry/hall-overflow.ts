/** Opens the hall when the room is full, and closes it when the crowd has left, unless a facilitator opened it. */
import { signalingLimits } from '#signaling/rules/messages.ts';
import { fullMeshMembersMax } from '../relays/relay-manager.ts';
import type { JoinedRoom } from '../joined-room.ts';
import { firstFacilitatorOf } from './hall-hosting.ts';
import type { SignalingClient } from './signaling-client.ts';

type Handle = Pick<JoinedRoom, 'session' | 'hall' | 'door'>;

/**
 * The delay before a full room opens its hall. Without it, a hall that was just closed would reopen: its guests stay in
 * it until the server gets the new policy.
 */
const overflowMs = 4_000;

/** The hall closes only after everybody would have fitted into the room for this long. This prevents flapping. */
export const hallCloseDelayMs = 30_000;
const pollMs = 1_000;

/** Places that must stay free, so that the next few newcomers do not open the hall again. */
const sparePlaces = 8;

export function openHallWhenFull({ session, hall, door }: Handle): void {
  const { clock } = session;
  const isOverflowing = (): boolean => hall.isHost && !session.door.hall;
  let isDue = false;
  const openSoon = (): void => {
    if (isDue || !isOverflowing()) return;
    isDue = true;
    clock.setTimeout(() => {
      isDue = false;
      if (isOverflowing()) void door.openHall('overflow');
    }, overflowMs);
  };
  session.listen(({ type }) => type === 'roomConfig' && openSoon());
  hall.listen(({ type }) => type === 'changed' && openSoon());
}

export function closeHallWhenAllFit(
  handle: Handle,
  signaling: Pick<SignalingClient, 'connected'>,
): void {
  const { session, door } = handle;
  const { clock } = session;
  let isPolling = false;
  // Count polls and not elapsed time, because a tab observes nothing while it sleeps.
  const poll = (fittedMs: number): void => {
    isPolling = session.isFacilitator && session.roomConfig?.isOverflowHall === true;
    if (!isPolling) return;
    const mayClose =
      signaling.connected && firstFacilitatorOf(session) === session.id && doAllFit(handle);
    const isDue = mayClose && fittedMs >= hallCloseDelayMs;
    if (isDue) void door.closeHall('overflow');
    clock.setTimeout(() => poll(mayClose && !isDue ? fittedMs + pollMs : 0), pollMs);
  };
  session.listen(({ type }) => type === 'roomConfig' && !isPolling && poll(0));
}

function doAllFit({ session, hall, door }: Handle): boolean {
  const members = session.members.all().filter(({ isAtServer }) => isAtServer);
  const guests = hall.guests.filter(({ isPresent }) => isPresent);
  const here = members.length + guests.length;
  const places = signalingLimits.membersPerRoomMax;
  if (here > places) return false;
  const formerMembers = new Set(door.guests.flatMap(({ id, hasLinked }) => (hasLinked ? id : [])));
  if (guests.every(({ id }) => formerMembers.has(id))) return true;
  // Use a lower limit during a lecture, where most phones sleep between questions and will come back.
  return here <= (session.presenter ? fullMeshMembersMax : places - sparePlaces);
}
