/** Takes a message from the raw socket to the room: checks rate, form and proof. */
import type { RawData } from 'ws';
import { costs } from './budgets.ts';
import { count, type Counts } from './counts.ts';
import type { RoomDirectory } from './directory.ts';
import { rebuke, sendError, slowDown, type Guest } from './guests.ts';
import { parseToServer } from './inbound.ts';
import type { ToServer } from './messages.ts';
import { isProved, isSigned } from './proof.ts';
import { hasFor, messageCost, rates, take, takeFor } from './rate.ts';
import type { AddressBuckets } from './rate.ts';
import { relay } from './relay.ts';
import type { ConnectionId } from './room.ts';
import type { Rooms } from './rooms.ts';

/** The state of a server. */
export interface Context {
  readonly directory: RoomDirectory;
  readonly rooms: Rooms;
  readonly guests: Map<ConnectionId, Guest>;
  readonly counts: Counts;
  readonly guessRate: AddressBuckets;
  readonly now: () => number;
}

/** Acts on one message of `guest`. Bad input is answered with an error or the end of the connection. */
export function hear(context: Context, guest: Guest, data: RawData, isBinary: boolean): void {
  const now = context.now();
  guest.heardAt = now;
  // The socket is closing: ignore what was still in flight.
  if (guest.socket.readyState !== guest.socket.OPEN || !Buffer.isBuffer(data)) return;
  if (isBinary) return relay(context, guest, data);
  if (!guest.meter.takeMessages(messageCost(data.length))) return slowDown(guest, now);
  const message = parseToServer(data.toString('utf8'));
  if (!message) return rebuke(guest);
  count(guest.counts.messages, message.type);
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
    case 'takeOver':
      return takeOver(context, guest, message);
    case 'lock':
    case 'remove':
    case 'leave':
      return context.rooms.order(guest, message);
  }
}

function takeOver(
  context: Context,
  guest: Guest,
  message: Extract<ToServer, { type: 'takeOver' }>,
): void {
  const cost = message.succession.reduce((sum, { supporters }) => sum + 1 + supporters.length, 0);
  guest.meter.charge(cost * costs.signature);
  if (isSigned(message.succession, guest.code ?? '')) context.rooms.order(guest, message);
  else sendError(guest, 'bad-proof');
}

type Entry = Extract<ToServer, { type: 'create' | 'join' | 'resume' }>;

function admit(context: Context, guest: Guest, message: Entry): void {
  const now = context.now();
  if (
    guest.entering ||
    !take(guest.entries, rates.entriesPerSocket, now) ||
    !mayTry(context, guest, message)
  ) {
    return slowDown(guest, now);
  }
  guest.meter.charge(costs.signature);
  const { proof, ...entry } = { code: '', ...message };
  if (!isProved(guest.nonce, { ...entry, proof })) return sendError(guest, 'bad-proof');
  context.rooms.enter(guest, entry);
}

/**
 * Whether this address may try the code. After too many wrong codes it has to wait, so that nobody finds a room by
 * guessing.
 */
function mayTry(
  { directory, guessRate, now }: Context,
  { address }: Guest,
  message: Entry,
): boolean {
  if (message.type === 'create') return true;
  const room = directory.rooms.get(message.code);
  if (room?.known.has(message.member.id)) return true;
  return room ? hasFor(guessRate, address, now()) : takeFor(guessRate, address, now());
}
