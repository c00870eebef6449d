/** The messages between the processes of one signaling server. They trust each other, but still validate input. */
import * as v from 'valibot';
import { signedPolicySchema, shortIdsSchema, type RoomIdentity } from '../rules/signed-policy.ts';
import type { DirectoryEvent } from '../rules/directory.ts';
import {
  roomCodeLength,
  roomCodeSchema,
  linkedMembersSchema,
  memberIdSchema,
  memberSchema,
  relayHeaderBytes,
  signalingLimits,
  webRtcSignalSchema,
  buildVersionSchema,
  type WebRtcSignal,
} from '../rules/messages.ts';
import { nameSchema } from '../rules/names.ts';
import { knownNamesMaxFor, type ConnectionId } from '../rules/room-state.ts';

export const serverProcessOf = (connection: ConnectionId): string =>
  connection.split('.', 1)[0] ?? '';

const connectionSchema = v.pipe(v.string(), v.regex(/^[0-9a-f]{8}\.\d{1,15}$/));
const processSchema = v.pipe(v.string(), v.regex(/^[0-9a-f]{8}$/));
const timeSchema = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

const eventBase = {
  code: roomCodeSchema,
  founder: memberIdSchema,
  connection: connectionSchema,
  at: timeSchema,
};

const directoryEventSchema: v.GenericSchema<unknown, DirectoryEvent> = v.variant('type', [
  v.strictObject({
    ...eventBase,
    type: v.picklist(['create', 'join', 'resume']),
    member: memberSchema,
    version: buildVersionSchema,
    wiped: v.boolean(),
    policy: v.nullable(signedPolicySchema),
    followsPolicy: v.exactOptional(v.boolean()),
  }),
  v.strictObject({ ...eventBase, type: v.literal('policy'), policy: signedPolicySchema }),
  v.strictObject({
    ...eventBase,
    type: v.literal('linked'),
    members: linkedMembersSchema,
    guests: shortIdsSchema,
  }),
  v.strictObject({ ...eventBase, type: v.picklist(['leave', 'disconnect']) }),
]);

const versionAt = { version: buildVersionSchema, at: timeSchema };
const present = { member: memberSchema, connection: connectionSchema, ...versionAt };
const knownSchema = v.strictObject({ name: nameSchema, holdsName: v.boolean() });

const roomSnapshotSchema = v.strictObject({
  founder: memberIdSchema,
  rebuilt: v.boolean(),
  policy: v.nullable(signedPolicySchema),
  roomVersion: v.nullable(v.strictObject(versionAt)),
  present: v.array(v.strictObject(present)),
  hall: v.array(v.strictObject(present)),
  waiting: v.array(v.strictObject({ ...present, wiped: v.boolean() })),
  known: v.pipe(
    v.array(v.tuple([memberIdSchema, knownSchema])),
    v.maxLength(knownNamesMaxFor(signalingLimits.hallGuestsMax)),
  ),
  linked: linkedMembersSchema,
  activeGuests: shortIdsSchema,
  newcomers: v.strictObject({ tokens: v.number(), at: timeSchema }),
});
/** A whole room as one process sees it. */
export type RoomSnapshot = v.InferOutput<typeof roomSnapshotSchema>;

/** The messages on a room code's topic. */
const roomMessageSchema = v.variant('type', [
  v.strictObject({ type: v.literal('event'), event: directoryEventSchema }),
  /** The process `from` has subscribed, and requests the rooms with this code. */
  v.strictObject({ type: v.literal('ask'), from: processSchema }),
  /** The reply to `ask`: the rooms with this code at the time of the request; empty if the sender has none. */
  v.strictObject({
    type: v.literal('state'),
    to: processSchema,
    rooms: v.array(roomSnapshotSchema),
  }),
  /** After a partition, processes exchange snapshots and merge them. `answer` requests a snapshot in return. */
  v.strictObject({
    type: v.literal('merge'),
    from: processSchema,
    state: roomSnapshotSchema,
    answer: v.boolean(),
  }),
]);
export type RoomBusMessage = v.InferOutput<typeof roomMessageSchema>;

export const busTopicOf = (code: string): string => `room/${code}`;

/** Parses a JSON message from a room's topic. Returns `null` if it is malformed, and never throws. */
export function parseRoomBusMessage(text: string): RoomBusMessage | null {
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

/** A signal or a frame for one person or for `hallBroadcastId`, on its way to the process that has the receiver. */
export interface BusEnvelope extends RoomIdentity {
  readonly to: string;
  readonly payload: WebRtcSignal | Buffer;
}

const envelopeHeaderBytes = roomCodeLength + 2 * relayHeaderBytes + 1;
const kinds = { signal: 1, frame: 2 } as const;

export function encodeBusEnvelope({ code, founder, to, payload }: BusEnvelope): Buffer {
  const isFrame = Buffer.isBuffer(payload);
  return Buffer.concat([
    Buffer.from(code, 'latin1'),
    Buffer.from(founder, 'hex'),
    Buffer.from(to, 'hex'),
    Buffer.of(isFrame ? kinds.frame : kinds.signal),
    isFrame ? payload : Buffer.from(JSON.stringify(payload)),
  ]);
}

/** Decodes the output of {@link encodeBusEnvelope}. Returns `null` if it is malformed, and never throws. */
export function decodeBusEnvelope(bytes: Buffer): BusEnvelope | null {
  if (bytes.length <= envelopeHeaderBytes) return null;
  const code = bytes.toString('latin1', 0, roomCodeLength);
  const toAt = roomCodeLength + relayHeaderBytes;
  const founder = bytes.toString('hex', roomCodeLength, toAt);
  const to = bytes.toString('hex', toAt, toAt + relayHeaderBytes);
  const body = bytes.subarray(envelopeHeaderBytes);
  const kind = bytes[envelopeHeaderBytes - 1];
  if (kind === kinds.frame) return { code, founder, to, payload: body };
  const signal = kind === kinds.signal ? parse(webRtcSignalSchema, body.toString('utf8')) : null;
  return signal && { code, founder, to, payload: signal };
}
