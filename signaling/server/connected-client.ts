/** The server's state for one open socket, and the functions that send to it or close it. */
import { randomBytes } from 'node:crypto';
import type { WebSocket } from 'ws';
import type { RoomIdentity } from '../rules/signed-policy.ts';
import type { SocketMeter } from '../limits/budgets.ts';
import type { ServerCounters } from '../hosting/metrics.ts';
import {
  socketCloseCodes,
  relayHeaderBytes,
  type SignalingError,
  type MessageToTab,
} from '../rules/messages.ts';
import { HallUpdateBatcher } from '../limits/hall-update-batcher.ts';
import type { SocketOutbox } from '../limits/outbox.ts';
import { createTokenBucket, signalingRates, type TokenBucket } from '../rules/token-bucket.ts';
import type { ConnectionId, SignalingRoom, RoomOutput } from '../rules/room-state.ts';
import type { ServerPlatform } from '../platform.ts';

export const connectedClientLimits = {
  /** A socket is closed after this many malformed messages. An outdated tab sends only one; a fuzzer sends more. */
  badMessagesMax: 16,
  /** A socket is closed once the rate limits have dropped this many of its messages. */
  droppedMax: 2_000,
  /** A socket that has entered no room after this long is closed. */
  enterWithinMs: 60_000,
  /** `too-fast` is sent at most this often: a flood is not answered message by message. */
  tooFastEveryMs: 1_000,
} as const;

export type JoinedMessage = Extract<MessageToTab, { type: 'joined' | 'inHall' }>;

export interface ConnectedClient {
  readonly id: ConnectionId;
  readonly socket: WebSocket;
  readonly address: string;
  readonly counters: ServerCounters;
  /** The challenge that the tab signs: 32 hex digits, fresh for each connection, so a proof cannot be replayed. */
  readonly nonce: string;
  readonly meter: SocketMeter;
  readonly outbox: SocketOutbox;
  readonly entryBucket: TokenBucket;
  /** Batches the hall's arrivals and departures. Only facilitators receive them. */
  readonly hallUpdates: HallUpdateBatcher;
  /** Called before the client is sent `joined` or `inHall`. */
  readonly onJoined: (joined: JoinedMessage) => void;
  /** The time at which the client connected, in ms. */
  readonly connectedAt: number;
  /** The room that last admitted this client or put it on the waiting list; `null` if none has. */
  room: RoomIdentity | null;
  /** Whether an entry request is in progress. It may have to wait for another process. */
  entering: boolean;
  /** The time at which the client last got TURN credentials, in ms. */
  turnIssuedAt: number;
  /** The time of the last message or pong from this client, in ms. */
  receivedAt: number;
  badMessages: number;
  dropped: number;
  sentTooFastAt: number;
}

type ClientOptions = Pick<ConnectedClient, 'id' | 'meter' | 'outbox' | 'counters' | 'onJoined'> & {
  platform: ServerPlatform;
};

export function createConnectedClient(
  socket: WebSocket,
  { id, meter, outbox, counters, onJoined, platform }: ClientOptions,
): ConnectedClient {
  const now = platform.now();
  const client: ConnectedClient = {
    id,
    socket,
    address: meter.address,
    counters,
    nonce: randomBytes(16).toString('hex'),
    meter,
    outbox,
    entryBucket: createTokenBucket(signalingRates.entriesPerSocket, now),
    hallUpdates: new HallUpdateBatcher(platform, (message) =>
      sendOrTerminate(client, JSON.stringify(message)),
    ),
    onJoined,
    connectedAt: now,
    room: null,
    entering: false,
    turnIssuedAt: now,
    receivedAt: now,
    badMessages: 0,
    dropped: 0,
    sentTooFastAt: -Infinity,
  };
  return client;
}

/** Reasons to drop a connection without a close handshake. They are label values of `synod_hang_ups_total`. */
export type TerminationReason =
  | 'not-reading'
  | 'silent'
  | 'never-entered'
  | 'evicted'
  | 'our-mistake';

export function terminateClient(client: ConnectedClient, why: TerminationReason): void {
  client.counters.hangUps.inc({ reason: why });
  client.socket.terminate();
}

/** Ends a connection with a reason that its tab can read. */
function closeClient(client: ConnectedClient, why: keyof typeof socketCloseCodes): void {
  client.counters.hangUps.inc({ reason: why });
  client.socket.close(socketCloseCodes[why]);
}

/** Forwards a relayed frame to `client`. The frame begins with its sender's id. */
export function sendRelayedFrame(
  client: ConnectedClient,
  frame: Buffer,
  room: SignalingRoom,
): void {
  const { outbox, hallUpdates } = client;
  const sender = frame.toString('hex', 0, relayHeaderBytes);
  if (hallUpdates.hasPendingChange(sender)) hallUpdates.flush();
  const isSent = room.hall.has(sender)
    ? outbox.forwardFromHall(sender, frame)
    : outbox.forward(sender, frame);
  if (isSent) client.counters.relayedBytes.inc(frame.length);
  else client.counters.messages.inc({ type: 'unread' });
}

/** Sends `message` if the socket is open; cuts a socket that has stopped reading. Never throws. */
export function sendToClient(
  client: ConnectedClient,
  message: MessageToTab,
  text = JSON.stringify(message),
): void {
  if (message.type === 'hall') return client.hallUpdates.add(message);
  // Keep the order: a promoted guest must leave the hall before it arrives as a member.
  if (message.type === 'arrived' || message.type === 'joined') client.hallUpdates.flush();
  if (message.type === 'error') client.counters.refusals.inc({ reason: message.error });
  if (message.type === 'joined' || message.type === 'inHall') client.onJoined(message);
  if (message.type === 'signal') {
    if (!client.outbox.forward(message.from, text))
      client.counters.messages.inc({ type: 'unread' });
  } else sendOrTerminate(client, text);
}

function sendOrTerminate(client: ConnectedClient, text: string): void {
  if (!client.outbox.send(text)) terminateClient(client, 'not-reading');
}

export const sendErrorToClient = (client: ConnectedClient, error: SignalingError): void =>
  sendToClient(client, { type: 'error', error });

/** Answers and counts a malformed message. Closes the socket after {@link connectedClientLimits.badMessagesMax} of them. */
export function rejectMalformed(client: ConnectedClient): void {
  client.counters.messages.inc({ type: 'malformed' });
  client.badMessages += 1;
  sendErrorToClient(client, 'bad-message');
  if (client.badMessages >= connectedClientLimits.badMessagesMax) closeClient(client, 'misbehaved');
}

/** Counts a message that was dropped for coming too fast. */
export function rejectTooFast(client: ConnectedClient, now: number): void {
  client.counters.messages.inc({ type: 'dropped' });
  client.dropped += 1;
  if (client.dropped >= connectedClientLimits.droppedMax) return closeClient(client, 'misbehaved');
  if (now - client.sentTooFastAt < connectedClientLimits.tooFastEveryMs) return;
  client.sentTooFastAt = now;
  sendErrorToClient(client, 'too-fast');
}

/** Sends the messages and closes the sockets listed in `outgoing`. Skips connections that are not open here. */
export function deliverRoomOutput(
  clients: ReadonlyMap<ConnectionId, ConnectedClient>,
  outgoing: readonly RoomOutput[],
): void {
  const texts = new Map<MessageToTab, string>();
  for (const item of outgoing) {
    const client = clients.get(item.to);
    if (!client) continue;
    if ('close' in item) {
      closeClient(client, item.close);
      continue;
    }
    // Serialize a broadcast only once.
    const text = texts.get(item.message) ?? JSON.stringify(item.message);
    texts.set(item.message, text);
    sendToClient(client, item.message, text);
  }
}
