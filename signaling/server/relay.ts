/**
 * Relays end-to-end encrypted frames between members without a direct link, and between facilitators and the hall. A
 * tab that exceeds its budget is throttled (budgets.ts).
 *
 * A frame is a binary message: a member id of 16 bytes, then the payload. An inbound frame names its receiver, and an
 * outbound frame its sender.
 */
import {
  rejectMalformed,
  sendErrorToClient,
  rejectTooFast,
  type ConnectedClient,
} from './connected-client.ts';
import type { ServerContext } from './dispatch.ts';
import { signalingLimits, relayHeaderBytes, hallBroadcastId } from '../rules/messages.ts';
import { isFacilitator, personIdAt, type SignalingRoom } from '../rules/room-state.ts';

/** Acts on one binary message of `client`. */
export function relayFrame(
  { rooms, now }: ServerContext,
  client: ConnectedClient,
  frame: Buffer,
): void {
  const room = rooms.roomOf(client);
  const from = room && personIdAt(room, client.id);
  if (!room || !from || frame.length <= relayHeaderBytes) return rejectMalformed(client);
  const to = frame.toString('hex', 0, relayHeaderBytes);
  if (frame.length > bytesMax(room, from, to)) return rejectMalformed(client);
  if (room.hall.has(from) && !client.meter.takeFrame()) return rejectTooFast(client, now());
  frame.write(from, 'hex');
  if (to !== hallBroadcastId) {
    if (room.hall.has(to) && isFacilitator(room, from)) client.meter.refundAnswer(frame.length);
    client.counters.messages.inc({ type: room.hall.has(from) ? 'from-hall' : 'relayed' });
    return rooms.forward(client, to, { frame });
  }
  if (!isFacilitator(room, from)) return sendErrorToClient(client, 'not-allowed');
  if (!client.meter.chargeBroadcast(frame.length, room.hall.size))
    return rejectTooFast(client, now());
  client.counters.messages.inc({ type: 'to-hall' });
  rooms.forwardToHall(room, frame);
}

function bytesMax(room: SignalingRoom, from: string, to: string): number {
  if (room.hall.has(from)) return signalingLimits.guestFrameBytesMax;
  // Treat any receiver that is not a member as a hall guest, because the guest may have just left the hall.
  const isForHall = isFacilitator(room, from) && !room.present.has(to);
  return isForHall ? signalingLimits.messageBytesMax : signalingLimits.relayBytesMax;
}
