/**
 * Takes entries and policies from a socket to the rooms, after it has checked their signatures. A hall shares one address,
 * so only typed codes are ever refused for what others there did.
 */
import { createPublicKey, verify } from 'node:crypto';
import type { SignedPolicy, RoomIdentity } from '../rules/signed-policy.ts';
import { workCostsInBytes } from './budgets.ts';
import { findRoom } from '../rules/directory.ts';
import { sendErrorToClient, rejectTooFast, type ConnectedClient } from './connected-client.ts';
import type { ServerContext } from './dispatch.ts';
import type { MessageToServer } from '../rules/messages.ts';
import { isKeyProved, isPolicySigned, type SignedTextVerifier } from '../rules/key-proof.ts';
import {
  refundAddressToken,
  signalingRates,
  spendTokens,
  takeAddressToken,
} from '../rules/token-bucket.ts';
import type { EntryRequest } from './room-service.ts';

const verifyNatively: SignedTextVerifier = ({ publicKey, text, signature }) => {
  const x = Buffer.from(publicKey, 'hex').toString('base64url');
  const key = createPublicKey({ format: 'jwk', key: { kty: 'OKP', crv: 'Ed25519', x } });
  return verify(null, Buffer.from(text), key, Buffer.from(signature, 'hex'));
};

type EntryMessage = Extract<MessageToServer, { type: 'create' | 'join' | 'resume' }>;

export function handleEntryMessage(
  context: ServerContext,
  client: ConnectedClient,
  message: EntryMessage,
): void {
  const { rooms } = context;
  const now = context.now();
  if (client.entering || !spendTokens(client.entries, signalingRates.entriesPerSocket, now)) {
    return rejectTooFast(client, now);
  }
  client.meter.charge(workCostsInBytes.signature);
  const { type, member, proof, version } = message;
  const code = type === 'create' ? '' : message.code;
  if (!isKeyProved(client.nonce, { member, code, proof }, verifyNatively)) {
    return sendErrorToClient(client, 'bad-proof');
  }
  const entry: EntryRequest = { type, member, version, wiped: 'wiped' in message, policy: null };
  if (type === 'create') return rooms.create(client, entry);
  if (message.founder === undefined) return admitTyped(context, client, code, entry);
  const name = { code, founder: message.founder };
  // A room that returns brings the same policy 64 times.
  const policy = type === 'resume' && message.policy;
  if (!policy) return rooms.enter(client, name, entry);
  const ofMember = { ...entry, followsPolicy: true };
  if (!rooms.isNewerPolicy(name, policy)) return rooms.enter(client, name, ofMember);
  if (isSignedAtCost(context, client, policy, name))
    rooms.enter(client, name, { ...ofMember, policy });
  else sendErrorToClient(client, 'bad-proof');
}

/** After too many wrong codes an address has to wait, also with a right one: any other answer would tell them apart. */
function admitTyped(
  context: ServerContext,
  client: ConnectedClient,
  code: string,
  entry: EntryRequest,
): void {
  const { rooms, guessRate, now } = context;
  if (!takeAddressToken(guessRate, client.address, now()))
    return sendErrorToClient(client, 'too-many-codes');
  rooms.enterTyped(client, code, entry, ({ rebuilt }) => {
    // Anybody can rebuild a room with any code. If finding it were free, so would be the test for another room there.
    if (!rebuilt) refundAddressToken(guessRate, client.address, now());
  });
}

/** Passes on a policy that a member brings, if it is signed and newer than the room's. */
export function handlePolicyMessage(
  context: ServerContext,
  client: ConnectedClient,
  policy: SignedPolicy,
): void {
  const { rooms, now } = context;
  const { room } = client;
  if (!room || rooms.memberOf(client) === null) return sendErrorToClient(client, 'not-allowed');
  if (!spendTokens(client.entries, signalingRates.entriesPerSocket, now()))
    return rejectTooFast(client, now());
  if (!rooms.isNewerPolicy(room, policy)) return;
  if (isSignedAtCost(context, client, policy, room)) rooms.act(client, { type: 'policy', policy });
  else sendErrorToClient(client, 'bad-proof');
}

function isSignedAtCost(
  { directory }: ServerContext,
  client: ConnectedClient,
  policy: SignedPolicy,
  room: RoomIdentity,
): boolean {
  client.meter.charge(2 * workCostsInBytes.signature);
  if (!isPolicySigned(policy, room, verifyNatively)) return false;
  // The policy is applied to each guest in the hall, who may also be notified.
  client.meter.charge((findRoom(directory, room)?.hall.size ?? 0) * workCostsInBytes.text);
  return true;
}
