/** Takes a message from the raw socket to the room: checks rate and form. */
import type { RawData } from 'ws';
import { admit, carryOrder } from './admission.ts';
import { increment, type ServerCounts } from './counts.ts';
import type { RoomDirectory } from '../rules/directory.ts';
import { rebuke, sendMessage, slowDown, type Guest } from './guests.ts';
import { parseToServer } from '../rules/inbound.ts';
import { messageCost, type AddressBuckets } from '../rules/rate.ts';
import { relay } from './relay.ts';
import type { ConnectionId } from '../rules/room-state.ts';
import type { Rooms } from './rooms.ts';

/** The state of a server. */
export interface ServerContext {
  readonly directory: RoomDirectory;
  readonly rooms: Rooms;
  readonly guests: Map<ConnectionId, Guest>;
  readonly counts: ServerCounts;
  readonly guessRate: AddressBuckets;
  readonly now: () => number;
}

/** Acts on one message of `guest`. Bad input is answered with an error or the end of the connection. */
export function dispatch(
  context: ServerContext,
  guest: Guest,
  data: RawData,
  isBinary: boolean,
): void {
  const now = context.now();
  guest.heardAt = now;
  // The socket is closing: ignore what was still in flight.
  if (guest.socket.readyState !== guest.socket.OPEN || !Buffer.isBuffer(data)) return;
  guest.counts.receivedBytes += data.length;
  if (isBinary) return relay(context, guest, data);
  if (!guest.meter.takeMessages(messageCost(data.length))) return slowDown(guest, now);
  const message = parseToServer(data.toString('utf8'));
  if (!message) return rebuke(guest);
  increment(guest.counts.messages, message.type);
  switch (message.type) {
    case 'create':
    case 'join':
    case 'resume':
      return admit(context, guest, message);
    case 'signal': {
      const from = context.rooms.memberOf(guest) ?? '';
      const signal = { type: 'signal', from, data: message.data } as const;
      return context.rooms.pass(guest, message.to, { signal });
    }
    case 'order':
      return carryOrder(context, guest, message.order);
    case 'ping':
      return sendMessage(guest, { type: 'pong' });
    case 'linked':
    case 'leave':
      return context.rooms.act(guest, message);
  }
}
