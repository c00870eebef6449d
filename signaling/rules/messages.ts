/**
 * The JSON messages between a tab and the signaling server. hub.ts describes the binary frames.
 *
 * A tab authenticates by challenge and response: it signs {@link keyProofText} with the nonce from `welcome`. So nobody
 * can impersonate a member, and a member that reconnects replaces its own stale connection.
 *
 * A room has members, who link with each other, and may have a hall. A hall guest has only its socket, and exchanges
 * frames with the facilitators.
 *
 * A room is identified by its code and its founder's id. People type only the code; links carry both.
 */
import * as v from 'valibot';
import {
  policyLimits,
  delegationSchema,
  signedPolicySchema,
  shortIdsSchema,
} from './signed-policy.ts';
import { nameSchema } from './names.ts';

/** The size and capacity limits of the signaling server. */
export const signalingLimits = {
  /** The size limit of one message, against memory exhaustion. An honest session description is a few KiB. */
  messageBytesMax: 65_536,
  signalCharactersMax: 60_000,
  membersPerRoomMax: 64,
  /** The capacity of a room's hall. While the policy has a hall, it is also the capacity of the waiting list. */
  hallGuestsMax: 1_500,
  /** The capacity of a room's waiting list. When it is full, the oldest guest is evicted and has to ask again. */
  waitingPerRoomMax: 128,
  /** The most arrivals, and the most departures, in one message to a facilitator. */
  presenceBatchMax: 128,
  /** The limit on rooms. It equals the server's socket limit, so that occupied rooms alone cannot exceed it. */
  roomsMax: 20_000,
  /** The size limit of a relayed frame: one link frame plus its authentication tag and two headers. */
  relayBytesMax: 16_512,
  /** The size limit of a hall guest's frame, with its header. A facilitator may send the hall `messageBytesMax`. */
  guestFrameBytesMax: 2_048,
} as const;

/** Header of each binary message: a member id of 32 hex digits, as bytes. */
export const relayHeaderBytes = 16;

/** The broadcast address: a facilitator uses it as the receiver's id to send a frame to all hall guests. */
export const hallBroadcastId = 'f'.repeat(2 * relayHeaderBytes);

/** Digits and capitals that nobody confuses: no 0 O 1 I L, and no U beside V. */
export const roomCodeAlphabet = '23456789ABCDEFGHJKMNPQRSTVWXYZ';
export const roomCodeLength = 6;
const codePattern = new RegExp(`^[${roomCodeAlphabet}]{${roomCodeLength}}$`);
/** The last code in a text that is not part of a longer word. It may contain spaces and dashes. */
const codeInText = new RegExp(
  `^.*(?<![\\p{L}\\p{N}])((?:[${roomCodeAlphabet}][\\s\\p{Pd}\\p{Cf}]*){${roomCodeLength}})(?![\\p{L}\\p{N}])`,
  'su',
);
const codeInLink = /#\/(?:r|watch)\/([^/?#\s]+)/i;

/**
 * The ids of a room at a PeerServer, for rooms without a server of ours: `<app>-<room>-<slot>`. Slot 0 is for the tab
 * that hosts signaling, the others are for members.
 */
export const peerIdOf = (code: string, slot: number): string => `synod-${code}-${slot}`;
/** Matches a peer id. It rejects leading zeros, or `…-01` could impersonate slot 1 and use up its rate limits. */
export const peerIdPattern = new RegExp(
  `^synod-[${roomCodeAlphabet}]{${roomCodeLength}}-(0|[1-9]\\d{0,5})$`,
);

/**
 * Finds the room code in what people type or paste: `pkc-xjw`, `Room code: PKC XJW`, a link. `null` if there is none.
 */
export function parseRoomCode(typed: string): string | null {
  const text = (codeInLink.exec(typed)?.[1] ?? typed).normalize('NFKC').toUpperCase();
  return codeInText.exec(text)?.[1]?.replace(/[^\p{L}\p{N}]/gu, '') ?? null;
}

export const roomCodeSchema = v.pipe(v.string(), v.regex(codePattern));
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

/** Highest slot of a member at a PeerServer. With so many, the slot that a tab draws is free even in a full room. */
export const peerSlotMax = 999_999;

/** A member as the signaling server announces it. `slot` gives its peer id in a room that uses a PeerServer. */
const presentSchema = v.strictObject({
  ...memberSchema.entries,
  slot: v.exactOptional(v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(peerSlotMax))),
});
export type PresentMember = v.InferOutput<typeof presentSchema>;

/** A guest who waits for approval, as facilitators see it. */
const applicantSchema = v.strictObject({
  id: memberIdSchema,
  name: nameSchema,
  /** The tab's unverified claim that it was a member, and has a new key because it wiped its disk. */
  wiped: v.boolean(),
});
export type DoorApplicant = v.InferOutput<typeof applicantSchema>;

export const linkedMembersSchema = v.pipe(
  v.array(memberIdSchema),
  v.maxLength(policyLimits.admittedMax),
);

/** The build of a tab, such as `0.4.0+5f0c2a91d7e4`. The server only compares versions, and shows them to nobody. */
export const buildVersionSchema = v.pipe(v.string(), v.regex(/^[\w.+-]{0,64}$/));

/** The fields that all entry requests share: `create`, `join` and `resume`. */
const entryFields = {
  member: memberSchema,
  proof: signatureSchema,
  version: buildVersionSchema,
};

export const messageToServerSchema = v.variant('type', [
  /** Opens a room. The sender is its founder. */
  v.strictObject({ type: v.literal('create'), ...entryFields }),
  /** Enters a room that exists. */
  v.strictObject({
    type: v.literal('join'),
    code: roomCodeSchema,
    /** The founder's id from the link. Absent for a typed code: only those requests are throttled after wrong codes. */
    founder: v.exactOptional(memberIdSchema),
    /** The sender has wiped its disk. At a locked door it waits for approval, and is not refused. */
    wiped: v.exactOptional(v.literal(true)),
    ...entryFields,
  }),
  /**
   * Comes back to a room this tab was in, with the newest policy that it knows. A restarted server makes the room again
   * from that policy, or for the founder itself.
   */
  v.strictObject({
    type: v.literal('resume'),
    code: roomCodeSchema,
    founder: memberIdSchema,
    policy: v.nullable(signedPolicySchema),
    ...entryFields,
  }),
  /** An offer, answer or candidate for another member, passed on unread. */
  v.strictObject({
    type: v.literal('signal'),
    to: memberIdSchema,
    data: v.pipe(v.string(), v.maxLength(signalingLimits.signalCharactersMax)),
  }),
  /** A policy for the sender's room. Any member may deliver it, because its signatures authorize it. */
  v.strictObject({ type: v.literal('policy'), policy: signedPolicySchema }),
  /**
   * A facilitator reports the `members` who have set up a link, and the hall `guests` who have sent it a message. A
   * full room evicts only people who are not in these lists.
   */
  v.strictObject({
    type: v.literal('linked'),
    members: linkedMembersSchema,
    guests: shortIdsSchema,
  }),
  v.strictObject({ type: v.literal('leave') }),
  /** Asks for a `pong`. A page cannot see the pings of its WebSocket, and a socket can die without an event. */
  v.strictObject({ type: v.literal('ping') }),
]);
export type MessageToServer = v.InferOutput<typeof messageToServerSchema>;
export type EntryMessage = Extract<MessageToServer, { type: 'create' | 'join' | 'resume' }>;

export const signalingErrors = {
  'no-such-room':
    'There is no room with this code. Check the code with the person who gave it to you.',
  'too-many-codes':
    'Too many wrong codes came from this network. Scan the QR code or open the link: they always work.',
  'ambiguous-code': 'More than one room has this code. Scan the QR code or open the link.',
  'room-full':
    'This room is full. A room through a PeerServer holds 64 people, and a room at a Synod server holds 1,500 more. ' +
    'Ask the facilitator to open another one.',
  'room-busy':
    'Too many newcomers are entering this room. If this goes on, ask the facilitator to approve each guest.',
  'room-locked': 'This room is locked. Ask the facilitator to let you in.',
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
  'other-version': 'This tab and the room run different versions of Synod.',
  'not-allowed': 'Only the facilitator can do this.',
  'wrong-founder':
    'The server offered a room that somebody else opened, so this tab did not enter.',
  'no-webrtc':
    'WebRTC is off or blocked in this browser, and this room has no Synod server that could relay for it. ' +
    'Switch WebRTC on, use another browser, or join a room that has a Synod server.',
  'not-there': 'That member is not connected to the server right now.',
} as const;
export type SignalingError = keyof typeof signalingErrors;

/** The limits on STUN and TURN servers. ice-servers.ts has the rule for one address. */
export const iceLimits = {
  /** The most addresses in one message. Every RTCPeerConnection contacts each of them. */
  serversMax: 8,
  urlCharactersMax: 256,
  /** Chromium refuses a longer user name. */
  usernameBytesMax: 509,
  /** Keeps a message with all servers far below `messageBytesMax`. */
  credentialCharactersMax: 512,
} as const;

/** A list of STUN and TURN servers, in the format of RTCPeerConnection's `iceServers`. */
export const iceServersSchema = v.pipe(
  v.array(
    v.strictObject({
      urls: v.pipe(v.string(), v.maxLength(iceLimits.urlCharactersMax)),
      username: v.optional(v.string()),
      credential: v.optional(v.string()),
    }),
  ),
  v.maxLength(iceLimits.serversMax),
);
export type IceServers = v.InferOutput<typeof iceServersSchema>;

/** An offer, answer or candidate as its receiver gets it. */
export const webRtcSignalSchema = v.strictObject({
  type: v.literal('signal'),
  from: memberIdSchema,
  data: v.pipe(v.string(), v.maxLength(signalingLimits.signalCharactersMax)),
});
export type WebRtcSignal = v.InferOutput<typeof webRtcSignalSchema>;

export const messageToTabSchema = v.variant('type', [
  /** First message of every connection. */
  v.strictObject({
    type: v.literal('welcome'),
    nonce: nonceSchema,
    /** STUN servers; our TURN servers follow in `turn`. If it is empty, tabs use only host candidates. */
    iceServers: iceServersSchema,
    /** Whether the members of a room get a TURN server. */
    hasTurn: v.boolean(),
  }),
  /** TURN credentials, for members only. Sent before `joined`, and again to replace them before they expire. */
  v.strictObject({ type: v.literal('turn'), iceServers: iceServersSchema }),
  v.strictObject({
    type: v.literal('joined'),
    code: roomCodeSchema,
    founder: memberIdSchema,
    /** Everybody whose connection to the server is open, the receiver included. */
    members: v.pipe(v.array(presentSchema), v.maxLength(signalingLimits.membersPerRoomMax)),
    /** The current list of deputies, if it has ever changed. It keeps a revoked deputy from misleading a new tab. */
    delegation: v.exactOptional(delegationSchema),
  }),
  /**
   * Tells a tab that it is a hall guest, without naming other participants. Resent when the delegation changes. A new
   * policy can move a person at any time: a guest then gets `joined`, and a member gets `inHall`.
   */
  v.strictObject({
    type: v.literal('inHall'),
    code: roomCodeSchema,
    founder: memberIdSchema,
    /** The current list of deputies, if it has ever changed, as in `joined`. */
    delegation: v.exactOptional(delegationSchema),
    /** Sent to a former member, as proof that a facilitator has moved it to the hall. */
    policy: v.exactOptional(signedPolicySchema),
  }),
  /**
   * Tells facilitators which guests have entered the hall or reconnected, and which have left. The lists are disjoint.
   * After each `joined`, all guests are announced again. A guest is always announced before its first frame.
   */
  v.strictObject({
    type: v.literal('hall'),
    came: v.pipe(v.array(memberSchema), v.maxLength(signalingLimits.presenceBatchMax)),
    left: v.pipe(v.array(memberIdSchema), v.maxLength(signalingLimits.presenceBatchMax)),
  }),
  /** Somebody joined, or came back on a new connection. */
  v.strictObject({ type: v.literal('arrived'), member: presentSchema }),
  v.strictObject({ type: v.literal('departed'), member: memberIdSchema }),
  /** The receiver waits for approval. It gets nothing else until `joined` or an error. */
  v.strictObject({ type: v.literal('wait') }),
  /** For facilitators: guests who began to wait, and guests who no longer do. */
  v.strictObject({
    type: v.literal('waiting'),
    came: v.pipe(v.array(applicantSchema), v.maxLength(signalingLimits.presenceBatchMax)),
    left: v.pipe(v.array(memberIdSchema), v.maxLength(signalingLimits.presenceBatchMax)),
  }),
  webRtcSignalSchema,
  v.strictObject({ type: v.literal('pong') }),
  v.strictObject({
    type: v.literal('error'),
    error: v.picklist(Object.keys(signalingErrors) as SignalingError[]),
    /** For a `signal` or a relayed frame that could not be delivered: whom it was for. */
    about: v.optional(memberIdSchema),
    /** The signed policy that proves a `removed` or `room-locked` error. Only a tab that was in the room gets it. */
    policy: v.exactOptional(signedPolicySchema),
  }),
]);
export type MessageToTab = v.InferOutput<typeof messageToTabSchema>;

/** Why the server ends a WebSocket, as close codes. After any other code a tab comes back with `resume`. */
export const socketCloseCodes = {
  /** Another connection of the same member took over. A reconnection replaces that one in turn, so a tab tries only a few. */
  replaced: 4001,
  /** The client was expelled from the room or its waiting list. A preceding error may give the reason. */
  putOut: 4002,
  /** Too many malformed messages, or too many at once. */
  misbehaved: 4003,
  /** Too many connections from this address. Come back later. */
  crowded: 4004,
  /** The page's origin is not allowed to connect to this server. */
  strangeOrigin: 4005,
  /** The server is being stopped or restarted. */
  goingAway: 1001,
} as const;

/** Where on the page's own server the WebSocket is. A proxy may put a path of its own before it. */
export const signalingSocketPath = '/signal';

/** What the tab signs to prove its key to the server. `code` is empty when it opens a room. */
export function keyProofText(nonce: string, code: string, memberId: string): string {
  return `synod/door/1 ${nonce} ${code} ${memberId}`;
}
