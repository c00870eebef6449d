/**
 * What the processes of one signaling server send each other. They trust each other, but still check what they read.
 */
import * as v from 'valibot';
import { orderSchema, shortIdsSchema, type RoomName } from '../rules/authority.ts';
import type { DirectoryEvent } from '../rules/directory.ts';
import {
  codeLength,
  codeSchema,
  linkedSchema,
  memberIdSchema,
  memberSchema,
  relayHeaderBytes,
  signalingLimits,
  signalSchema,
  versionSchema,
} from '../rules/messages.ts';
import { nameSchema } from '../rules/names.ts';
import { knownMaxWith } from '../rules/room-state.ts';

const connectionSchema = v.pipe(v.string(), v.regex(/^[0-9a-f]{8}\.\d{1,15}$/));
const processSchema = v.pipe(v.string(), v.regex(/^[0-9a-f]{8}$/));
const timeSchema = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

const happened = {
  code: codeSchema,
  founder: memberIdSchema,
  connection: connectionSchema,
  at: timeSchema,
};

const directoryEventSchema: v.GenericSchema<unknown, DirectoryEvent> = v.variant('type', [
  v.strictObject({
    ...happened,
    type: v.picklist(['create', 'join', 'resume']),
    member: memberSchema,
    version: versionSchema,
    wiped: v.boolean(),
    order: v.nullable(orderSchema),
    followsOrder: v.exactOptional(v.boolean()),
  }),
  v.strictObject({ ...happened, type: v.literal('order'), order: orderSchema }),
  v.strictObject({
    ...happened,
    type: v.literal('linked'),
    members: linkedSchema,
    guests: shortIdsSchema,
  }),
  v.strictObject({ ...happened, type: v.picklist(['leave', 'disconnect']) }),
]);

const versionAt = { version: versionSchema, at: timeSchema };
const present = { member: memberSchema, connection: connectionSchema, ...versionAt };
const knownSchema = v.strictObject({ name: nameSchema, holdsName: v.boolean() });

const roomStateSchema = v.strictObject({
  founder: memberIdSchema,
  rebuilt: v.boolean(),
  order: v.nullable(orderSchema),
  runs: v.nullable(v.strictObject(versionAt)),
  present: v.array(v.strictObject(present)),
  hall: v.array(v.strictObject(present)),
  waiting: v.array(v.strictObject({ ...present, wiped: v.boolean() })),
  known: v.pipe(
    v.array(v.tuple([memberIdSchema, knownSchema])),
    v.maxLength(knownMaxWith(signalingLimits.hallGuestsMax)),
  ),
  linked: linkedSchema,
  heard: shortIdsSchema,
  newcomers: v.strictObject({ tokens: v.number(), at: timeSchema }),
});
/** A whole room as one process sees it. */
export type RoomState = v.InferOutput<typeof roomStateSchema>;

/** On the topic of a code. */
const roomMessageSchema = v.variant('type', [
  v.strictObject({ type: v.literal('event'), event: directoryEventSchema }),
  /** `from` takes part from here on, and asks for the rooms with this code. */
  v.strictObject({ type: v.literal('ask'), from: processSchema }),
  /** The answer: those rooms at the time of the request. Empty: the sender has none either. */
  v.strictObject({ type: v.literal('state'), to: processSchema, rooms: v.array(roomStateSchema) }),
  /** Processes that were cut off from each other merge what they have. */
  v.strictObject({
    type: v.literal('merge'),
    from: processSchema,
    state: roomStateSchema,
    answer: v.boolean(),
  }),
]);
export type RoomBusMessage = v.InferOutput<typeof roomMessageSchema>;

export const busTopicOf = (code: string): string => `room/${code}`;

/** `null` when it is none; never throws. */
export function parseRoomMessage(text: string): RoomBusMessage | null {
  return parse(roomMessageSchema, text);
}

function parse<T>(schema: v.GenericSchema<unknown, T>, text: string): T | null {
  try {
    const result = v.safeParse(schema, JSON.parse(text));
    return result.success ? result.output : null;
  } catch {
    return null;
  }
}

/** `frame`: as relay.ts sends it out. */
export type BusPayload =
  | { readonly signal: v.InferOutput<typeof signalSchema> }
  | { readonly frame: Buffer };
/** For one person or for `wholeHall`, sent to the process that has the connection. */
export type Parcel = RoomName & { readonly to: string } & BusPayload;

const parcelHeaderBytes = codeLength + 2 * relayHeaderBytes + 1;
const kinds = { signal: 1, frame: 2 } as const;

export function encodeParcel(parcel: Parcel): Buffer {
  const isSignal = 'signal' in parcel;
  const body = isSignal ? Buffer.from(JSON.stringify(parcel.signal)) : parcel.frame;
  return Buffer.concat([
    Buffer.from(parcel.code, 'latin1'),
    Buffer.from(parcel.founder, 'hex'),
    Buffer.from(parcel.to, 'hex'),
    Buffer.of(isSignal ? kinds.signal : kinds.frame),
    body,
  ]);
}

/** `null` when it is none; never throws. */
export function decodeParcel(bytes: Buffer): Parcel | null {
  if (bytes.length <= parcelHeaderBytes) return null;
  const code = bytes.toString('latin1', 0, codeLength);
  const toAt = codeLength + relayHeaderBytes;
  const founder = bytes.toString('hex', codeLength, toAt);
  const to = bytes.toString('hex', toAt, toAt + relayHeaderBytes);
  const body = bytes.subarray(parcelHeaderBytes);
  const kind = bytes[parcelHeaderBytes - 1];
  if (kind === kinds.frame) return { code, founder, to, frame: body };
  const signal = kind === kinds.signal ? parse(signalSchema, body.toString('utf8')) : null;
  return signal && { code, founder, to, signal };
}
