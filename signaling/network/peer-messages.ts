/**
 * What tabs may send to our PeerServer. Its library trusts every field: it prints the receiver's id, and turns the
 * payload into JSON again, however deep.
 */
import * as v from 'valibot';
import { parseSmallJson } from '../rules/parse-inbound.ts';
import { peerIdPattern } from '../rules/messages.ts';

/** PeerJS has seven fields in an offer. */
const fieldsMax = 16;
/** Of a whole message. An offer has some 15. */
const valuesMax = 64;

const fieldsOf = <T extends v.GenericSchema>(value: T) =>
  v.pipe(v.record(v.string(), value), v.maxEntries(fieldsMax));
const plainSchema = v.union([v.string(), v.number(), v.boolean(), v.null()]);
/** Two levels, as in `payload.sdp.type`. The receiving tab checks what the fields mean. */
const payloadSchema = fieldsOf(v.union([plainSchema, fieldsOf(plainSchema)]));
const idSchema = v.pipe(v.string(), v.regex(peerIdPattern));

const peerMessageSchema = v.variant('type', [
  v.object({ type: v.literal('HEARTBEAT') }),
  v.object({ type: v.literal('LEAVE'), dst: idSchema }),
  v.object({
    type: v.picklist(['OFFER', 'ANSWER', 'CANDIDATE']),
    dst: idSchema,
    payload: payloadSchema,
  }),
]);
export type PeerMessage = v.InferOutput<typeof peerMessageSchema>;

/** The message without unknown fields; `null` if it is none. Never throws; `text` is bounded by the socket. */
export function parsePeerMessage(text: string): PeerMessage | null {
  const value = parseSmallJson(text, valuesMax);
  const result = v.safeParse(peerMessageSchema, value, { abortEarly: true });
  return result.success ? result.output : null;
}

/** The room of an id that matches {@link peerIdPattern}. */
export const roomCodeOfPeerId = (id: string): string => id.split('-')[1] ?? '';

/** What the address of a WebSocket asks for. */
export interface PeerIdClaim {
  readonly id: string;
  /** A held id is given only to a socket with the holder's token. */
  readonly token: string;
}

/** Path, id, token, key and version. */
const urlCharactersMax = 512;

/** `null` unless `url` asks for a place in a room of ours. */
export function parsePeerIdClaim(url: string): PeerIdClaim | null {
  if (url.length > urlCharactersMax) return null;
  const query = new URLSearchParams(url.slice(url.indexOf('?') + 1));
  const id = query.get('id');
  const token = query.get('token');
  return id && token && peerIdPattern.test(id) ? { id, token } : null;
}
