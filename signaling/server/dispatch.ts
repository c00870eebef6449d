/** Rate-limits and validates each inbound message, and calls its handler. */
import type { RawData } from 'ws';
import { handleEntryMessage, handlePolicyMessage } from './admission.ts';
import type { ServerCounters } from '../hosting/metrics.ts';
import type { RoomDirectory } from '../rules/directory.ts';
import {
  rejectMalformed,
  sendToClient,
  rejectTooFast,
  type ConnectedClient,
} from './connected-client.ts';
import { parseMessageToServer } from '../rules/parse-inbound.ts';
import { messageTokenCost, type AddressBuckets } from '../rules/token-bucket.ts';
import { relayFrame } from './relay.ts';
import type { ConnectionId } from '../rules/room-state.ts';
import type { RoomService } from './room-service.ts';

/** The state of a server. */
export interface ServerContext {
  readonly directory: RoomDirectory;
  readonly rooms: RoomService;
  readonly clients: Map<ConnectionId, ConnectedClient>;
  readonly counters: ServerCounters;
  readonly guessRate: AddressBuckets;
  readonly now: () => number;
}

/** Acts on one message of `client`. Bad input is answered with an error or the end of the connection. */
export function dispatchMessage(
  context: ServerContext,
  client: ConnectedClient,
  data: RawData,
  isBinary: boolean,
): void {
  const now = context.now();
  client.receivedAt = now;
  // The socket is closing: ignore what was still in flight.
  if (client.socket.readyState !== client.socket.OPEN || !Buffer.isBuffer(data)) return;
  client.counters.receivedBytes.inc(data.length);
  if (isBinary) return relayFrame(context, client, data);
  if (!client.meter.takeMessages(messageTokenCost(data.length))) return rejectTooFast(client, now);
  const message = parseMessageToServer(data.toString('utf8'));
  if (!message) return rejectMalformed(client);
  client.counters.messages.inc({ type: message.type });
  switch (message.type) {
    case 'create':
    case 'join':
    case 'resume':
      return handleEntryMessage(context, client, message);
    case 'signal': {
      const from = context.rooms.memberOf(client) ?? '';
      const signal = { type: 'signal', from, data: message.data } as const;
      return context.rooms.forward(client, message.to, { signal });
    }
    case 'policy':
      return handlePolicyMessage(context, client, message.policy);
    case 'ping':
      return sendToClient(client, { type: 'pong' });
    case 'linked':
    case 'leave':
      return context.rooms.publishEvent(client, message);
  }
}
