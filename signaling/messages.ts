/**
 * Messages between a tab and the signaling server: JSON texts, one per WebSocket message, and binary messages for pairs
 * without a direct link (relay.ts). The server introduces tabs. It orders nothing and holds no log, and a running room
 * survives its death.
 *
 * A tab proves its key once per connection: it signs {@link proofText} with the nonce of `welcome`. So nobody can take
 * another member's seat, and a member that comes back replaces its own stale connection.
 */
import * as v from 'valibot';
import { nameSchema } from './names.ts';

/** Limits of the signaling server, with what they stop. */
export const signalingLimits = {
  /** A session description is a few KiB; a megabyte is an attack on memory. */
  messageBytesMax: 65_536,
  signalCharactersMax: 60_000,
  membersPerRoomMax: 64,
  roomsMax: 10_000,
  /** One link frame with its seal and its two headers. */
  relayBytesMax: 16_512,
} as const;

/** Header of each binary message: a member id of 32 hex digits, as bytes. */
export const relayHeaderBytes = 16;

/** Digits and capitals that nobody confuses: no 0 O 1 I L, and no U beside V. */
export const codeAlphabet = '23456789ABCDEFGHJKMNPQRSTVWXYZ';
export const codeLength = 6;
const codePattern = new RegExp(`^[${codeAlphabet}]{${codeLength}}$`);
/** The last code in a text that is not part of a longer word. It may contain spaces and dashes. */
const codeInText = new RegExp(
  `^.*(?<![\\p{L}\\p{N}])((?:[${codeAlphabet}][\\s\\p{Pd}\\p{Cf}]*){${codeLength}})(?![\\p{L}\\p{N}])`,
  'su',
);
const codeInLink = /#\/(?:r|watch)\/([^/?#\s]+)/i;

/**
 * The ids of a room at a PeerServer, for rooms without a server of ours: `<app>-<room>-<slot>`. Slot 0 is for the tab
 * that hosts signaling, the others are for members, lowest first.
 */
export const peerIdOf = (code: string, slot: number): string => `synod-${code}-${slot}`;
export const peerIdPattern = new RegExp(`^synod-[${codeAlphabet}]{${codeLength}}-(\\d{1,2})$`);

/**
 * Finds the room code in what people type or paste: `pkc-xjw`, `Room code: PKC XJW`, a link. `null` if there is none.
 */
export function parseCode(typed: string): string | null {
  const text = (codeInLink.exec(typed)?.[1] ?? typed).normalize('NFKC').toUpperCase();
  return codeInText.exec(text)?.[1]?.replace(/[^\p{L}\p{N}]/gu, '') ?? null;
}

export const codeSchema = v.pipe(v.string(), v.regex(codePattern));
export const memberIdSchema = v.pipe(v.string(), v.regex(/^[0-9a-f]{32}$/));
const publicKeySchema = v.pipe(v.string(), v.regex(/^[0-9a-f]{64}$/));
const signatureSchema = v.pipe(v.string(), v.regex(/^[0-9a-f]{128}$/));
const nonceSchema = v.pipe(v.string(), v.regex(/^[0-9a-f]{32}$/));

/** A member as the signaling server knows it. `id` is the first 32 hex digits of SHA-256 of the public key's bytes. */
export const memberSchema = v.strictObject({
  id: memberIdSchema,
  publicKey: publicKeySchema,
  name: nameSchema,
});

/** Highest slot of a member at a PeerServer. Slot 0 is for signaling. */
export const slotMax = signalingLimits.membersPerRoomMax;

/** A member as the signaling server announces it. `slot`: where to call it, in a room without a server of ours. */
const presentSchema = v.strictObject({
  ...memberSchema.entries,
  slot: v.exactOptional(v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(slotMax))),
});
export type PresentMember = v.InferOutput<typeof presentSchema>;

/** Limits of a succession. A dozen of its longest steps fit into one message to the signaling server. */
export const successionLimits = { stepsMax: 64, namedMax: 32, supportersMax: 16 } as const;

/** Somebody who signed that the previous facilitator was gone. */
export const supporterSchema = v.strictObject({
  publicKey: publicKeySchema,
  signature: signatureSchema,
});

/** What one facilitator signed with its last order: among other things, its successors (succession.ts). */
const stepSchema = v.strictObject({
  publicKey: publicKeySchema,
  /** Grows with every order: milliseconds since 1970 on the facilitator's machine, or one more than before. */
  number: v.pipe(v.number(), v.safeInteger(), v.minValue(0)),
  /** Grows to invalidate take-overs that build on an earlier order. */
  edition: v.pipe(v.number(), v.safeInteger(), v.minValue(0)),
  /** The successors, in order. */
  named: v.pipe(v.array(memberIdSchema), v.maxLength(successionLimits.namedMax)),
  /** Successors named by the previous facilitator who signed that it was gone. */
  supporters: v.pipe(v.array(supporterSchema), v.maxLength(successionLimits.supportersMax)),
  /** SHA-256 of the charter. */
  charter: v.pipe(v.string(), v.regex(/^[0-9a-f]{64}$/)),
  signature: signatureSchema,
});
export type Step = v.InferOutput<typeof stepSchema>;

/** Everybody who has run the room, in order; the last one runs it now. */
export const successionSchema = v.pipe(v.array(stepSchema), v.maxLength(successionLimits.stepsMax));
export type Succession = v.InferOutput<typeof successionSchema>;

export const toServerSchema = v.variant('type', [
  /** Opens a room. The sender becomes its facilitator. */
  v.strictObject({ type: v.literal('create'), member: memberSchema, proof: signatureSchema }),
  /** Enters a room that exists. */
  v.strictObject({
    type: v.literal('join'),
    code: codeSchema,
    member: memberSchema,
    proof: signatureSchema,
  }),
  /** Comes back to a room this tab was in. A restarted server makes the room again from this message. */
  v.strictObject({
    type: v.literal('resume'),
    code: codeSchema,
    facilitator: memberIdSchema,
    locked: v.boolean(),
    member: memberSchema,
    proof: signatureSchema,
  }),
  /** An offer, answer or candidate for another member, passed on unread. */
  v.strictObject({
    type: v.literal('signal'),
    to: memberIdSchema,
    data: v.pipe(v.string(), v.maxLength(signalingLimits.signalCharactersMax)),
  }),
  /** The sender has taken the room over, as these steps prove, and may now give the orders below. */
  v.strictObject({ type: v.literal('takeOver'), succession: successionSchema }),
  /** Facilitator only: whether newcomers are refused. Members who were in before may always come back. */
  v.strictObject({ type: v.literal('lock'), locked: v.boolean() }),
  /** Facilitator only: removes a member, and refuses it from then on. */
  v.strictObject({ type: v.literal('remove'), member: memberIdSchema }),
  v.strictObject({ type: v.literal('leave') }),
]);
export type ToServer = v.InferOutput<typeof toServerSchema>;

export const signalingErrors = {
  'no-such-room':
    'There is no room with this code. Check the code with the person who gave it to you.',
  'room-full': 'This room is full. Ask the facilitator to open another one.',
  'room-locked': 'This room is locked. Ask the facilitator to unlock it.',
  'name-taken':
    'Somebody in this room has this name, or one that looks like it. Choose another one.',
  removed: 'The facilitator removed you from this room.',
  replaced:
    'Another tab or device now uses this seat, so the server closed the connection of this one.',
  'wrong-origin':
    'This server accepts only its own pages. Open its address, or ask its operator to add this one to ORIGINS.',
  'server-full': 'This server is full. Try again later.',
  'too-fast': 'Too many requests from this device or network. Wait a few seconds and try again.',
  'bad-proof': 'The server could not check who you are. Reload the page and try again.',
  'bad-message':
    'The server did not understand this tab. Reload the page: its version may be too old.',
  'not-allowed': 'Only the facilitator can do this.',
  'no-webrtc':
    'WebRTC is off in this browser, and this room has no Synod server that could relay for it. ' +
    'Switch WebRTC on, use another browser, or join a room that has a Synod server.',
  'code-taken':
    'Somebody else uses this room code at the PeerServer. Start another room, or use another PeerServer.',
  'not-there': 'That member is not connected to the server right now.',
} as const;
export type SignalingError = keyof typeof signalingErrors;

/** For RTCPeerConnection. */
export const iceServersSchema = v.pipe(
  v.array(
    v.strictObject({
      urls: v.pipe(v.string(), v.maxLength(256)),
      username: v.optional(v.string()),
      credential: v.optional(v.string()),
    }),
  ),
  v.maxLength(8),
);
export type IceServers = v.InferOutput<typeof iceServersSchema>;

/** An offer, answer or candidate as its receiver gets it. */
export const signalSchema = v.strictObject({
  type: v.literal('signal'),
  from: memberIdSchema,
  data: v.pipe(v.string(), v.maxLength(signalingLimits.signalCharactersMax)),
});

export const toTabSchema = v.variant('type', [
  /** First message of every connection. */
  v.strictObject({
    type: v.literal('welcome'),
    nonce: nonceSchema,
    /** No TURN server of ours is among them. Empty where host candidates have to suffice. */
    iceServers: iceServersSchema,
    /** Whether the members of a room get a TURN server. */
    hasTurn: v.exactOptional(v.boolean()),
  }),
  /** For members only, before `joined`, and again before the credentials expire. Replaces the previous one. */
  v.strictObject({ type: v.literal('turn'), iceServers: iceServersSchema }),
  v.strictObject({
    type: v.literal('joined'),
    code: codeSchema,
    facilitator: memberIdSchema,
    locked: v.boolean(),
    /** Everybody whose connection to the server is open, the receiver included. */
    members: v.pipe(v.array(presentSchema), v.maxLength(signalingLimits.membersPerRoomMax)),
  }),
  /** Somebody joined, or came back on a new connection. */
  v.strictObject({ type: v.literal('arrived'), member: presentSchema }),
  v.strictObject({ type: v.literal('departed'), member: memberIdSchema }),
  v.strictObject({ type: v.literal('locked'), locked: v.boolean() }),
  signalSchema,
  v.strictObject({
    type: v.literal('error'),
    error: v.picklist(Object.keys(signalingErrors) as SignalingError[]),
    /** For a `signal` or a relayed frame that could not be delivered: whom it was for. */
    about: v.optional(memberIdSchema),
  }),
]);
export type ToTab = v.InferOutput<typeof toTabSchema>;

/** Why the server ends a WebSocket, as close codes. After any other code a tab comes back with `resume`. */
export const closeReasons = {
  /** Another connection of the same member took over. Do not reconnect: that would only replace it in turn. */
  replaced: 4001,
  /** Removed by the facilitator. */
  removed: 4002,
  /** Too many malformed messages, or too many at once. */
  misbehaved: 4003,
  /** Too many connections from this address. Come back later. */
  crowded: 4004,
  /** A page of an origin that the server does not accept. */
  strangeOrigin: 4005,
  /** The server is being stopped or restarted. */
  goingAway: 1001,
} as const;

/** Where on the page's own server the WebSocket is. A proxy may put a path of its own before it. */
export const signalPath = '/signal';

/** What the tab signs to prove its key to the server. `code` is empty when it opens a room. */
export function proofText(nonce: string, code: string, memberId: string): string {
  return `synod/door/1 ${nonce} ${code} ${memberId}`;
}
