/** The open sockets of a server: what is counted for each, and how messages are sent to it. */
import { randomBytes } from 'node:crypto';
import type { WebSocket } from 'ws';
import type { RoomName } from '../rules/authority.ts';
import type { SocketMeter } from './budgets.ts';
import { increment, type ServerCounts } from './counts.ts';
import {
  closeReasons,
  relayHeaderBytes,
  type SignalingError,
  type ToTab,
} from '../rules/messages.ts';
import { HallNews } from './hall-news.ts';
import type { SocketOutbox } from '../network/outbox.ts';
import { createBucket, rates, type Bucket } from '../rules/rate.ts';
import type { ConnectionId, Room, RoomOutput } from '../rules/room-state.ts';
import type { ServerPlatform } from './platform.ts';

export const guestLimits = {
  /** Malformed messages before a socket is closed. An old tab sends one; a fuzzer sends more. */
  badMessagesMax: 16,
  /** Messages dropped for coming too fast before a socket is closed. */
  droppedMax: 2_000,
  /** A tab enters a room at once. A socket that has not after this long is closed. */
  enterWithinMs: 60_000,
  /** `too-fast` is sent at most this often: a flood is not answered message by message. */
  tooFastEveryMs: 1_000,
} as const;

export type Joined = Extract<ToTab, { type: 'joined' | 'inHall' }>;

export interface Guest {
  readonly id: ConnectionId;
  readonly socket: WebSocket;
  readonly address: string;
  readonly counts: ServerCounts;
  /** 32 hex digits, fresh for each connection: a proof cannot be used twice. */
  readonly nonce: string;
  readonly meter: SocketMeter;
  readonly outbox: SocketOutbox;
  readonly entries: Bucket;
  /** Only a facilitator gets any. */
  readonly hallNews: HallNews;
  /** Called before it gets `joined` or `inHall`. */
  readonly onJoined: (joined: Joined) => void;
  /** When it connected, ms. */
  readonly since: number;
  /** The room that last let it in, or let it wait; `null` before the first one. */
  room: RoomName | null;
  /** Whether it is entering a room, which another process may have. */
  entering: boolean;
  /** When it last got TURN credentials, ms. */
  turnAt: number;
  /** Time of the last sign of life, ms. */
  heardAt: number;
  badMessages: number;
  dropped: number;
  toldTooFastAt: number;
}

type GuestOptions = Pick<Guest, 'id' | 'meter' | 'outbox' | 'counts' | 'onJoined'> & {
  platform: ServerPlatform;
};

export function createGuest(
  socket: WebSocket,
  { id, meter, outbox, counts, onJoined, platform }: GuestOptions,
): Guest {
  const now = platform.now();
  const guest: Guest = {
    id,
    socket,
    address: meter.address,
    counts,
    nonce: randomBytes(16).toString('hex'),
    meter,
    outbox,
    entries: createBucket(rates.entriesPerSocket, now),
    hallNews: new HallNews(platform, (message) => sendOwn(guest, JSON.stringify(message))),
    onJoined,
    since: now,
    room: null,
    entering: false,
    turnAt: now,
    heardAt: now,
    badMessages: 0,
    dropped: 0,
    toldTooFastAt: -Infinity,
  };
  return guest;
}

/** Why a connection is cut without a close code: its tab could not read one anyway. */
export type Cutting = 'not-reading' | 'silent' | 'never-entered' | 'evicted' | 'our-mistake';

export function terminateGuest(guest: Guest, why: Cutting): void {
  increment(guest.counts.hangUps, why);
  guest.socket.terminate();
}

/** Ends a connection with a reason that its tab can read. */
export function hangUp(guest: Guest, why: keyof typeof closeReasons): void {
  increment(guest.counts.hangUps, why);
  guest.socket.close(closeReasons[why]);
}

/** Sends a frame of somebody else in `room`, which begins with that person's id. */
export function sendRelayed(guest: Guest, frame: Buffer, room: Room): void {
  const { outbox, hallNews } = guest;
  const sender = frame.toString('hex', 0, relayHeaderBytes);
  if (hallNews.isAbout(sender)) hallNews.flush();
  const isSent = room.hall.has(sender)
    ? outbox.passFromHall(sender, frame)
    : outbox.pass(sender, frame);
  if (isSent) guest.counts.relayedBytes += frame.length;
  else increment(guest.counts.messages, 'unread');
}

/** Sends `message` if the socket is open; cuts a socket that has stopped reading. Never throws. */
export function sendMessage(guest: Guest, message: ToTab, text = JSON.stringify(message)): void {
  if (message.type === 'hall') return guest.hallNews.add(message);
  // A guest has left the hall before it arrives as a member.
  if (message.type === 'arrived' || message.type === 'joined') guest.hallNews.flush();
  if (message.type === 'error') increment(guest.counts.refusals, message.error);
  if (message.type === 'joined' || message.type === 'inHall') guest.onJoined(message);
  if (message.type === 'signal') {
    if (!guest.outbox.pass(message.from, text)) increment(guest.counts.messages, 'unread');
  } else sendOwn(guest, text);
}

function sendOwn(guest: Guest, text: string): void {
  if (!guest.outbox.send(text)) terminateGuest(guest, 'not-reading');
}

export const sendError = (guest: Guest, error: SignalingError): void =>
  sendMessage(guest, { type: 'error', error });

/** Answers and counts a malformed message. Closes the socket after {@link guestLimits.badMessagesMax} of them. */
export function rebuke(guest: Guest): void {
  increment(guest.counts.messages, 'malformed');
  guest.badMessages += 1;
  sendError(guest, 'bad-message');
  if (guest.badMessages >= guestLimits.badMessagesMax) hangUp(guest, 'misbehaved');
}

/** Counts a message that was dropped for coming too fast. */
export function slowDown(guest: Guest, now: number): void {
  increment(guest.counts.messages, 'dropped');
  guest.dropped += 1;
  if (guest.dropped >= guestLimits.droppedMax) return hangUp(guest, 'misbehaved');
  if (now - guest.toldTooFastAt < guestLimits.tooFastEveryMs) return;
  guest.toldTooFastAt = now;
  sendError(guest, 'too-fast');
}

/** Sends what the directory decided. Skips connections that are gone, or belong to another process. */
export function deliver(
  guests: ReadonlyMap<ConnectionId, Guest>,
  outgoing: readonly RoomOutput[],
): void {
  const texts = new Map<ToTab, string>();
  for (const item of outgoing) {
    const guest = guests.get(item.to);
    if (!guest) continue;
    if ('close' in item) {
      hangUp(guest, item.close);
      continue;
    }
    // One message often goes to everybody in a room.
    const text = texts.get(item.message) ?? JSON.stringify(item.message);
    texts.set(item.message, text);
    sendMessage(guest, item.message, text);
  }
}
