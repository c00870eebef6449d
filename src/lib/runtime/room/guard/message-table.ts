/**
 * T3: one row for every message between members. guard.ts checks the row before a message is unpacked or handled. The
 * messages of a hall have theirs in hall/message-table.ts, and an activity brings its own (activity.ts).
 *
 * To add a message, add its schema to `roomMessageSchema` (messages.ts); the compiler then asks for its row here, and
 * for its handler in message-routes.ts. Give it at least twice the rate of the fastest honest sender. A message above the rate
 * waits, so bursts are not lost.
 */
import type * as v from 'valibot';
import type { ProtocolOutline } from '#protocols/shared/contract/protocol.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { signalingLimits } from '#signaling/rules/messages.ts';
import { envelopeSchema } from '#runtime/host/wire/envelope-codec.ts';
import { traceBatchSchema } from '#runtime/host/trace/trace-wire.ts';
import { replyEnvelopeSchema, requestEnvelopeSchema } from '#runtime/host/wire/wire.ts';
import { meshLimits } from '#runtime/mesh/limits.ts';
import { typeTagOf, type Activity, type MessageSchema } from '../activity.ts';
import {
  roomConfigMessageSchemaOf,
  roomMessageSchema,
  storeReportSchema,
  type RoomMessage,
} from '../messages.ts';
import { machineReportSchema } from '#runtime/reports/machine.ts';
import { relayAskBytesMax } from '../relays/relay-ask.ts';
import { progressReportSchema } from '../traces/progress.ts';
import { allowedSenders, type MessageRule } from './message-rule.ts';

const { all, seats, facilitators } = allowedSenders;

const messageKB = limits.messageBytesMax / 1_000;
const frameKB = meshLimits.frameBytesMax / 1_000;

/** The guard's rule for each type of room message: who may send it, its size and rate limits, and its route. */
export const roomMessageRules: Readonly<Record<RoomMessage['type'], MessageRule>> = {
  // The room and its people. A tab describes itself at most twice a second, and its device every two seconds.
  roomConfig: { from: all, kB: 280, rate: [20, 1_000], travels: 'onward' },
  member: { from: all, kB: 12, rate: [8, 50], travels: 'newest' },
  pairRequest: { from: all, kB: 0.1, rate: [4, 1], travels: 'to one' },
  // The founder answers every `pairRequest`, so this limit is twice that of requests.
  pairAnswer: { from: facilitators, kB: 0.1, rate: [8, 1], travels: 'to one' },
  rollCallAnswer: { from: all, kB: 0.3, rate: [4, 2], travels: 'to one' },
  rollCallStatus: { from: facilitators, kB: 0.4, rate: [4, 2], travels: 'to one' },
  invitation: { from: all, kB: 0.2, rate: [1, 1], travels: 'to all' },
  device: { from: all, kB: 12, rate: [4, 25], travels: 'newest' },
  seats: { from: all, kB: 8, rate: [8, 25], travels: 'newest' },
  overspent: { from: all, kB: 4, rate: [4, 10], travels: 'newest' },

  // Gossip. A tab announces each config, conviction and fork. An announcement causes at most one request.
  announcement: { from: all, kB: 0.3, rate: [50, 15], travels: 'link' },
  announcedWanted: { from: all, kB: 0.4, rate: [100, 40], travels: 'link' },

  // Messages about groups. Tabs and the coordinator tick twice a second. An assignment may include the board.
  groupStatus: { from: all, kB: 1.3, rate: [8, 10], travels: 'link' },
  groupAssignment: { from: facilitators, kB: 60, rate: [4, 240], travels: 'link' },
  groupTable: { from: facilitators, kB: 180, rate: [8, 750], travels: 'link' },
  groupAnew: { from: facilitators, kB: 0.1, rate: [8, 1], travels: 'link' },

  // User actions. Dragging a slider changes the faults in every animation frame.
  faults: { from: all, kB: 16, rate: [30, 150], travels: 'newest' },
  declared: { from: seats, kB: 32, rate: [8, 50], travels: 'newest' },
  stepped: { from: all, kB: 0.1, rate: [30, 3], travels: 'to all' },
  lookBack: { from: facilitators, kB: 0.2, rate: [10, 2], travels: 'to all' },
  // An honest tab sends one of these for a press, at most two a second for a slider, and five over each new link.
  active: { from: all, kB: 0.1, rate: [8, 1], travels: 'newest' },

  // The message desk. A tab sends 8 receipts a second to one peer (32 at once), 4 lists of deeds and 20 claims.
  receipt: { from: seats, kB: 4, rate: [20, 80], travels: 'to one' },
  deeds: { from: seats, kB: 16, rate: [8, 128], travels: 'to all' },
  clockStop: { from: seats, kB: 0.2, rate: [40, 8], travels: 'to all' },

  // Traces. `detailWanted` follows a user's button press. A screen asks for a keyframe at most once a second.
  detailWanted: { from: all, kB: 0.1, rate: [30, 3], travels: 'link' },
  keyframeWanted: { from: all, kB: 0.1, rate: [2, 1], travels: 'link' },

  // Students' files. `fileClaim` follows a button press or a verdict. In JSON, a character may need six bytes.
  fileClaim: { from: all, kB: 0.4, rate: [8, 3], travels: 'newest' },
  fileOffer: { from: facilitators, kB: 385, rate: [4, 800], travels: 'newest' },
  sampleOrder: { from: facilitators, kB: 0.1, rate: [4, 1], travels: 'to one' },

  // Epoch changes and state transfer. `state` lists the digests of the state's chunks.
  ended: { from: all, kB: 0.3, rate: [16, 5], travels: 'newest' },
  stateWanted: { from: all, kB: 0.2, rate: [2, 1], travels: 'link' },
  state: { from: all, kB: 284, rate: [2, 500], travels: 'link', answers: 'stateWanted' },
  pieceWanted: { from: all, kB: 0.2, rate: [500, 100], travels: 'link' },
  piece: { from: all, kB: 25, rate: [250, 500], travels: 'link', answers: 'pieceWanted' },
  shareKeyWanted: { from: facilitators, kB: 0.1, rate: [2, 1], travels: 'to one' },
  shareKey: { from: all, kB: 1, rate: [2, 2], travels: 'to one', answers: 'shareKeyWanted' },

  // Forensics. A latecomer gets all evidence at once: a few messages for each Byzantine replica.
  diskLost: { from: all, kB: 0.5, rate: [8, 4], travels: 'onward' },
  evidence: { from: all, kB: 2 * messageKB, rate: [25, 1_000], travels: 'onward' },
  fork: { from: all, kB: 2 * messageKB, rate: [4, 1_000], travels: 'onward' },
  slotsWanted: { from: all, kB: 0.2, rate: [50, 10], travels: 'to one' },
  slots: { from: seats, kB: 16, rate: [50, 600], travels: 'to one', answers: 'slotsWanted' },
  certificateWanted: { from: all, kB: 0.2, rate: [8, 2], travels: 'to one' },
  certificate: {
    from: seats,
    kB: 64,
    rate: [32, 500],
    travels: 'to one',
    answers: 'certificateWanted',
    answersMax: 16,
  },

  // Operations. A client sends at most four reports a second, and answers each question with one more.
  operations: { from: all, kB: 36, rate: [28, 400], travels: 'to all' },
  operationsWanted: { from: all, kB: 0.3, rate: [10, 3], travels: 'to one' },

  // Recordings are fetched chunk by chunk, with one request in flight.
  recordingWanted: { from: facilitators, kB: 0.2, rate: [20, 4], travels: 'to one' },
  recording: {
    from: all,
    kB: 300,
    rate: [20, 5_000],
    travels: 'to one',
    answers: 'recordingWanted',
  },
};

/**
 * Sections of kind `trace`. A replica publishes at most 70 batches and 400 kB a second, and 4 stores. Its page
 * reports once a second, and at each change of its faults or of the messages that wait. A `traceDelta` holds one `steps`
 * and one `machine`, which also count under their own rows. A batch causes at most one `progress`.
 */
export const traceMessageRules = {
  steps: { from: seats, kB: 64, rate: [150, 500], travels: 'to all' },
  machine: { from: seats, kB: 16, rate: [60, 200], travels: 'to all' },
  traceDelta: { from: seats, kB: 80, rate: [150, 800], travels: 'link' },
  progress: { from: seats, kB: 0.3, rate: [150, 45], travels: 'link' },
  store: { from: seats, kB: 170, rate: [10, 400], travels: 'newest' },
} as const satisfies Record<string, MessageRule>;

/**
 * The guard's rules for messages that a worker decodes. Only the disk limits their senders: under full load, a replica
 * makes about a thousand turns and sends a few MB a second, and the lie "Flood" sends eight times the bytes.
 * Backpressure protects a slower worker (tab/flow-control.ts). A client may send as much as a cluster executes: 11,000
 * short writes are 1.5 MB.
 */
export const workerMessageRules = {
  consensus: { from: seats, kB: messageKB, rate: [8_000, 100_000], travels: 'link' },
  request: { from: all, kB: messageKB, rate: [2_000, 2_000], travels: 'to one' },
  reply: { from: seats, kB: messageKB, rate: [4_000, 16_000], travels: 'to one' },
} as const satisfies Record<string, MessageRule>;

/**
 * Relay envelopes, rate-limited per forwarder; an honest one sends at most half these rates. The inner message has its
 * own row, limited per author. `relayAsk` starts or stops forwarding; a start also fetches the newest messages that its sender lacks.
 */
const relayRows = {
  relayed: { from: all, kB: messageKB, rate: [1_500, 16_000], travels: 'link' },
  relayedTrace: { from: all, kB: 161, rate: [600, 4_000], travels: 'link' },
  relayAsk: { from: all, kB: relayAskBytesMax / 1_000, rate: [2, 32], travels: 'link' },
} as const satisfies Record<string, MessageRule>;

/**
 * The link itself (mesh/framing.ts). A link that lost a frame is broken, so these never wait: what exceeds the rate
 * counts against the budget at once. `control`: ping, pong, moved and bye. `carried`: the links of up to 15 bots, in
 * which each message has its own row.
 */
const linkRows = {
  frame: { from: all, kB: frameKB, rate: [12_000, 100_000], travels: 'link' },
  control: { from: all, kB: frameKB, rate: [20, 20], travels: 'link' },
  carried: { from: all, kB: frameKB + 0.2, rate: [12_000, 100_000], travels: 'link' },
} as const satisfies Record<string, MessageRule>;

/**
 * Steps of an introduction (mesh/signaling.ts). They come through a server before there is a link, so they do not pass
 * the guard: mesh/webrtc/offer-rate-limiter.ts drops what exceeds these rates. `offer`: also a request to be dialled.
 */
const signalKB = signalingLimits.signalCharactersMax / 1_000;
const signalRow = (everyMs: number): MessageRule => ({
  from: all,
  kB: signalKB,
  rate: [1_000 / everyMs, (signalKB * 1_000) / everyMs],
  travels: 'server',
});
const signalMessageRules = {
  offer: signalRow(meshLimits.offerEveryMs),
  signal: signalRow(meshLimits.signalEveryMs),
};

/** The types of trace messages that have a schema. */
export type TraceMessageType = Exclude<keyof typeof traceMessageRules, 'traceDelta'>;
export type WorkerMessageType = keyof typeof workerMessageRules;
export type LinkMessageType = keyof typeof linkRows;
/** A message's type, which names its row in the table. It is a plain string, because activities add their own. */
export type MessageType = string;

export const builtInMessageRules = {
  ...roomMessageRules,
  ...traceMessageRules,
  ...workerMessageRules,
  ...relayRows,
  ...linkRows,
  ...signalMessageRules,
};

/** The rules and schemas of all messages in a room: the built-in ones, and those of the room's activities. */
export class MessageTable {
  readonly #rules = new Map<MessageType, MessageRule>(Object.entries(builtInMessageRules));
  readonly #roomSchemas = new Map<MessageType, MessageSchema>();

  /** Throws if two messages have the same type. */
  constructor(activities: readonly Activity[]) {
    for (const schema of [roomConfigMessageSchemaOf(activities), ...roomMessageSchema.options]) {
      this.#roomSchemas.set(typeTagOf(schema), schema);
    }
    for (const { schema, rule } of activities.flatMap(({ messages }) => messages)) {
      const type = typeTagOf(schema);
      if (this.#rules.has(type)) throw new Error(`two messages have the type ${type}`);
      this.#rules.set(type, rule);
      this.#roomSchemas.set(type, schema);
    }
  }

  /** By type: the schemas of the messages in sections of kind `room`. */
  get roomSchemas(): ReadonlyMap<MessageType, MessageSchema> {
    return this.#roomSchemas;
  }

  /** The rule for `type`; throws if there is none. An untrusted type must pass `classifySection` first (sections.ts). */
  ruleOf(type: MessageType): MessageRule {
    const rule = this.#rules.get(type);
    if (!rule) throw new Error(`the table has no row ${type}`);
    return rule;
  }
}

/** Whether `type` has its row in this part of the table. */
export function hasRuleIn<T extends string>(
  rows: Readonly<Record<T, MessageRule>>,
  type: string,
): type is T {
  return Object.hasOwn(rows, type);
}

/** The cost of a message for the rate limiter: the time in ms that `bytes` take at the rule's rate. */
export function messageCostMsOf({ rate: [messages, kB] }: MessageRule, bytes: number): number {
  return Math.max(1_000 / messages, bytes / kB);
}

/** The schemas of traces and of workers' sections in an epoch of `protocol`. Building them is slower than using them. */
export function epochMessageSchemasOf(
  protocol: ProtocolOutline<unknown, unknown, unknown>,
): Readonly<Record<TraceMessageType | WorkerMessageType, v.GenericSchema>> {
  return {
    steps: traceBatchSchema(protocol),
    machine: machineReportSchema,
    progress: progressReportSchema,
    store: storeReportSchema,
    consensus: envelopeSchema(protocol.message),
    request: requestEnvelopeSchema(protocol.clientMessage),
    reply: replyEnvelopeSchema,
  };
}
