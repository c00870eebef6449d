/**
 * Takes entries and policies from a socket to the rooms, after it has checked their signatures. A hall shares one address,
 * so only typed codes are ever refused for what others there did.
 */
import { createPublicKey, verify } from 'node:crypto';
import type { SignedOrder, RoomName } from '../rules/authority.ts';
import { costs } from './budgets.ts';
import { roomAt } from '../rules/directory.ts';
import { sendError, slowDown, type Guest } from './guests.ts';
import type { ServerContext } from './dispatch.ts';
import type { ToServer } from '../rules/messages.ts';
import { isProved, isValidSignature, type VerifyText } from '../rules/proof.ts';
import { giveBackFor, rates, spendTokens, takeFor } from '../rules/rate.ts';
import type { EntryRequest } from './rooms.ts';

const verifyNatively: VerifyText = ({ publicKey, text, signature }) => {
  const x = Buffer.from(publicKey, 'hex').toString('base64url');
  const key = createPublicKey({ format: 'jwk', key: { kty: 'OKP', crv: 'Ed25519', x } });
  return verify(null, Buffer.from(text), key, Buffer.from(signature, 'hex'));
};

type EntryMessage = Extract<ToServer, { type: 'create' | 'join' | 'resume' }>;

export function admit(context: ServerContext, guest: Guest, message: EntryMessage): void {
  const { rooms } = context;
  const now = context.now();
  if (guest.entering || !spendTokens(guest.entries, rates.entriesPerSocket, now)) {
    return slowDown(guest, now);
  }
  guest.meter.charge(costs.signature);
  const { type, member, proof, version } = message;
  const code = type === 'create' ? '' : message.code;
  if (!isProved(guest.nonce, { member, code, proof }, verifyNatively)) {
    return sendError(guest, 'bad-proof');
  }
  const entry: EntryRequest = { type, member, version, wiped: 'wiped' in message, order: null };
  if (type === 'create') return rooms.create(guest, entry);
  if (message.founder === undefined) return admitTyped(context, guest, code, entry);
  const name = { code, founder: message.founder };
  // A room that returns brings the same policy 64 times.
  const order = type === 'resume' && message.order;
  if (!order) return rooms.enter(guest, name, entry);
  const ofMember = { ...entry, followsOrder: true };
  if (!rooms.isNews(name, order)) return rooms.enter(guest, name, ofMember);
  if (isSignedAtCost(context, guest, order, name)) rooms.enter(guest, name, { ...ofMember, order });
  else sendError(guest, 'bad-proof');
}

/** After too many wrong codes an address has to wait, also with a right one: any other answer would tell them apart. */
function admitTyped(context: ServerContext, guest: Guest, code: string, entry: EntryRequest): void {
  const { rooms, guessRate, now } = context;
  if (!takeFor(guessRate, guest.address, now())) return sendError(guest, 'too-many-codes');
  rooms.enterTyped(guest, code, entry, ({ rebuilt }) => {
    // Anybody can rebuild a room with any code. If finding it were free, so would be the test for another room there.
    if (!rebuilt) giveBackFor(guessRate, guest.address, now());
  });
}

/** Passes on a policy that a member brings, if it is signed and newer than the room's. */
export function carryOrder(context: ServerContext, guest: Guest, order: SignedOrder): void {
  const { rooms, now } = context;
  const { room } = guest;
  if (!room || rooms.memberOf(guest) === null) return sendError(guest, 'not-allowed');
  if (!spendTokens(guest.entries, rates.entriesPerSocket, now())) return slowDown(guest, now());
  if (!rooms.isNews(room, order)) return;
  if (isSignedAtCost(context, guest, order, room)) rooms.act(guest, { type: 'order', order });
  else sendError(guest, 'bad-proof');
}

function isSignedAtCost(
  { directory }: ServerContext,
  guest: Guest,
  order: SignedOrder,
  room: RoomName,
): boolean {
  guest.meter.charge(2 * costs.signature);
  if (!isValidSignature(order, room, verifyNatively)) return false;
  // The policy is applied to each guest in the hall, who may also be notified.
  guest.meter.charge((roomAt(directory, room)?.hall.size ?? 0) * costs.text);
  return true;
}
