/**
 * Passes on frames between two members of a room who have no direct link, and between facilitators and the hall. The
 * tabs seal them end to end. A tab that exceeds its budget is read more slowly (budgets.ts).
 *
 * A frame is a binary message: 16 bytes of a member id, then the payload. The id is the receiver's on the way in and
 * the sender's on the way out.
 */
import { increment } from './counts.ts';
import { rebuke, sendError, slowDown, type Guest } from './guests.ts';
import type { ServerContext } from './dispatch.ts';
import { signalingLimits, relayHeaderBytes, wholeHall } from '../rules/messages.ts';
import { isFacilitator, personAt, type Room } from '../rules/room-state.ts';

/** Acts on one binary message of `guest`. */
export function relay({ rooms, now }: ServerContext, guest: Guest, frame: Buffer): void {
  const room = rooms.roomOf(guest);
  const from = room && personAt(room, guest.id);
  if (!room || !from || frame.length <= relayHeaderBytes) return rebuke(guest);
  const to = frame.toString('hex', 0, relayHeaderBytes);
  if (frame.length > bytesMax(room, from, to)) return rebuke(guest);
  if (room.hall.has(from) && !guest.meter.takeFrame()) return slowDown(guest, now());
  frame.write(from, 'hex');
  if (to !== wholeHall) {
    if (room.hall.has(to) && isFacilitator(room, from)) guest.meter.refundAnswer(frame.length);
    increment(guest.counts.messages, room.hall.has(from) ? 'from-hall' : 'relayed');
    return rooms.pass(guest, to, { frame });
  }
  if (!isFacilitator(room, from)) return sendError(guest, 'not-allowed');
  if (!guest.meter.takeToHall(frame.length, room.hall.size)) return slowDown(guest, now());
  increment(guest.counts.messages, 'to-hall');
  rooms.passToHall(room, frame);
}

function bytesMax(room: Room, from: string, to: string): number {
  if (room.hall.has(from)) return signalingLimits.guestFrameBytesMax;
  // A facilitator's frame may be for a guest who has just left.
  const isForHall = isFacilitator(room, from) && !room.present.has(to);
  return isForHall ? signalingLimits.messageBytesMax : signalingLimits.relayBytesMax;
}
