/**
 * Verifies the signatures of entry requests and policies, and passes them to the rooms. A whole audience may share one
 * address, so the per-address limit here applies only to typed codes.
 */
import { createPublicKey, verify } from 'node:crypto';
import type { SignedPolicy, RoomIdentity } from '../rules/signed-policy.ts';
import { workCostsInBytes } from '../limits/budgets.ts';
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
  if (client.entering || !spendTokens(client.entryBucket, signalingRates.entriesPerSocket, now)) {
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
  if (message.founder === undefined) return admitByTypedCode(context, client, code, entry);
  const identity = { code, founder: message.founder };
  // After a restart, all 64 members send the same policy. Only a newer one is worth verifying.
  const policy = type === 'resume' && message.policy;
  if (!policy) return rooms.enter(client, identity, entry);
  const memberEntry = { ...entry, followsPolicy: true };
  if (!rooms.isNewerPolicy(identity, policy)) return rooms.enter(client, identity, memberEntry);
  if (chargeAndVerifyPolicy(context, client, policy, identity))
    rooms.enter(client, identity, { ...memberEntry, policy });
  else sendErrorToClient(client, 'bad-proof');
}

/** Rate-limits typed codes. Beyond the limit even a correct code is refused, or the answer would confirm the guess. */
function admitByTypedCode(
  context: ServerContext,
  client: ConnectedClient,
  code: string,
  entry: EntryRequest,
): void {
  const { rooms, guessRate, now } = context;
  if (!takeAddressToken(guessRate, client.address, now()))
    return sendErrorToClient(client, 'too-many-codes');
  rooms.enterByTypedCode(client, code, entry, ({ rebuilt }) => {
    // No refund for a rebuilt room: an attacker could rebuild one under any code, and then probe that code for free.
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
  if (!spendTokens(client.entryBucket, signalingRates.entriesPerSocket, now()))
    return rejectTooFast(client, now());
  if (!rooms.isNewerPolicy(room, policy)) return;
  if (chargeAndVerifyPolicy(context, client, policy, room))
    rooms.publishEvent(client, { type: 'policy', policy });
  else sendErrorToClient(client, 'bad-proof');
}

function chargeAndVerifyPolicy(
  { directory }: ServerContext,
  client: ConnectedClient,
  policy: SignedPolicy,
  room: RoomIdentity,
): boolean {
  client.meter.charge(2 * workCostsInBytes.signature);
  if (!isPolicySigned(policy, room, verifyNatively)) return false;
  // Charge for the work of checking and notifying each hall guest.
  client.meter.charge((findRoom(directory, room)?.hall.size ?? 0) * workCostsInBytes.text);
  return true;
}
