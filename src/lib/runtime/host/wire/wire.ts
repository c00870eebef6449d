/**
 * Converts bytes to values and back: size limit, parser, schema. A failure is a value that is counted and shown, never
 * an exception. The format is JSON: readable in any debugger, the fastest self-describing format in a browser, and ten
 * times smaller when packed. Messages between replicas are in `envelope-codec.ts`.
 */
import * as v from 'valibot';
import {
  clientIdSchema,
  type ClientMessage,
  clientReplySchema,
} from '#protocols/shared/contract/service/client.ts';
import { ownerOf, type MemberId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { AddressedReply } from '../environment.ts';
import { packMessages, unpackMessages } from './packing.ts';

export type DecodeResult<T> =
  | { readonly ok: true; readonly value: T }
  | { readonly ok: false; readonly error: string };

export const clusterIdSchema = v.pipe(v.string(), v.regex(/^[0-9a-f]{16}$/));

const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { fatal: true });

export function bytesOfJson(value: unknown): Uint8Array<ArrayBuffer> {
  return encoder.encode(JSON.stringify(value));
}

export function encodeJson(value: unknown): Uint8Array {
  return packMessages(bytesOfJson(value));
}

/** Parses at most `bytesMax` bytes of JSON and checks the value with `schema`. */
export function decodeJson<T>(
  schema: v.GenericSchema<unknown, T>,
  bytes: Uint8Array,
  bytesMax: number,
): DecodeResult<T> {
  const unpacked = unpackMessages(bytes, bytesMax);
  const parsed = unpacked.ok ? parseJsonBytes(unpacked.plain) : unpacked;
  return parsed.ok ? validateWithSchema(schema, parsed.value) : parsed;
}

/** The deepest allowed nesting. The deepest honest message, a fork with NEW-VIEWs, has about half as many levels. */
const depthMax = 32;
/**
 * Limits the density of arrays and objects, which each cost an allocation. Honest JSON has at most one per this many
 * bytes; a repeated `{},` has one per three.
 */
const bytesPerContainerMin = 8;
const containersFree = 1_024;
const quote = 0x22;
const backslash = 0x5c;
const openList = 0x5b;
const closeList = 0x5d;
/** `{` and `}` differ from `[` and `]` only in this bit. */
const braceBit = 0x20;

/** Whether `json` costs no more to parse and to check than honest text of its length. */
function isCheapToParse(json: Uint8Array): boolean {
  let depth = 0;
  let containers = 0;
  for (let i = 0; i < json.length; i++) {
    const byte = json[i] as number;
    if (byte === quote) {
      for (i++; i < json.length && json[i] !== quote; i++) if (json[i] === backslash) i++;
    } else if ((byte & ~braceBit) === closeList) depth--;
    else if ((byte & ~braceBit) === openList) {
      containers++;
      if (++depth > depthMax) return false;
    }
  }
  return containers <= containersFree + json.length / bytesPerContainerMin;
}

/** Whether a decoding error indicates an attack: no honest sender or built-in lie causes it, in any version or epoch. */
export const isHostileDecodeError = (error: string): boolean =>
  ['too large', 'damaged', 'too deep or too dense'].includes(error);

/**
 * Like {@link decodeJson}, for a message of one epoch. A message that names another cluster gives `null` rather than an
 * error, because it may be an honest message of another protocol.
 */
export function decodeForCluster<T>(
  schema: v.GenericSchema<unknown, T>,
  bytes: Uint8Array,
  cluster: string,
): DecodeResult<T | null> {
  const decoded = decodeJson(v.unknown(), bytes, limits.messageBytesMax);
  if (!decoded.ok) return decoded;
  const named = (decoded.value as { readonly cluster?: unknown } | null)?.cluster;
  const isOfAnother = named !== cluster && v.is(clusterIdSchema, named);
  return isOfAnother ? { ok: true, value: null } : validateWithSchema(schema, decoded.value);
}

export function parseJsonBytes(json: Uint8Array): DecodeResult<unknown> {
  if (!isCheapToParse(json)) return { ok: false, error: 'too deep or too dense' };
  try {
    return { ok: true, value: JSON.parse(decoder.decode(json)) };
  } catch {
    return { ok: false, error: 'not JSON in UTF-8' };
  }
}

export const schemaMismatchError = 'not the agreed format';

/** `value`, if it matches `schema`. */
export function validateWithSchema<T>(
  schema: v.GenericSchema<unknown, T>,
  value: unknown,
): DecodeResult<T> {
  const checked = v.safeParse(schema, value, { abortEarly: true });
  if (checked.success) return { ok: true, value: checked.output };
  return { ok: false, error: schemaMismatchError };
}

/** Requests and queries of one member's clients for a replica. */
export interface RequestEnvelope {
  readonly cluster: string;
  readonly requests: readonly ClientMessage[];
}

/** The schema of envelopes with client messages of one protocol: either all signed or all unsigned. */
export function requestEnvelopeSchema(
  clientMessage: v.GenericSchema<unknown, ClientMessage>,
): v.GenericSchema<unknown, RequestEnvelope> {
  return v.strictObject({
    cluster: clusterIdSchema,
    requests: v.pipe(v.array(clientMessage), v.maxLength(limits.requestsPerMessageMax)),
  });
}

/** Decodes requests of `from`, who may send only those of its own clients (K9). Gives `null` for another cluster's. */
export function decodeRequests(
  schema: v.GenericSchema<unknown, RequestEnvelope>,
  bytes: Uint8Array,
  { from, cluster }: { readonly from: MemberId; readonly cluster: string },
): DecodeResult<RequestEnvelope | null> {
  const decoded = decodeForCluster(schema, bytes, cluster);
  if (!decoded.ok || decoded.value === null) return decoded;
  const foreign = decoded.value.requests.some(({ client }) => ownerOf(client) !== from);
  return foreign ? { ok: false, error: "a request in another member's name" } : decoded;
}

/** Replies of one replica to one member's clients. */
export interface ReplyEnvelope {
  readonly cluster: string;
  readonly replies: readonly AddressedReply[];
}
export const replyEnvelopeSchema: v.GenericSchema<unknown, ReplyEnvelope> = v.strictObject({
  cluster: clusterIdSchema,
  replies: v.pipe(
    v.array(v.strictObject({ client: clientIdSchema, reply: clientReplySchema })),
    v.maxLength(limits.requestsPerMessageMax),
  ),
});

export function decodeReplies(bytes: Uint8Array): DecodeResult<ReplyEnvelope> {
  return decodeJson(replyEnvelopeSchema, bytes, limits.messageBytesMax);
}
