/** What the host and the guests of a hall send each other. Each message has a rule in message-table.ts. */
import * as v from 'valibot';
import { integerSchema, resultSchema } from '#protocols/shared/contract/service/client.ts';
import { unicodeCheck } from '#protocols/shared/contract/service/commands.ts';
import { textSchema, type DeepReadonly } from '#protocols/shared/contract/display/summary.ts';
import { delegationSchema } from '#signaling/rules/signed-policy.ts';
import { roomCodeSchema } from '#signaling/rules/messages.ts';
import { groupAssignmentSchema, groupOrderSchema, groupStatusSchema } from './group-messages.ts';
import { pairingAnswerSchema } from './pairing-request.ts';
import { ownAudienceVotesSchema, audienceVoteSchema, type HallContentSchemas } from './content.ts';
import { rollCallAttemptEntries, rollCallCodeSchema, rollCallReceiptSchema } from './roll-call.ts';

export const hallLimits = {
  /** The length of a key and of a value that a guest writes, in UTF-16 code units. */
  keyCharactersMax: 24,
  valueCharactersMax: 80,
  /** How many entries of the store guests see, and how many characters of each key and value. */
  entriesMax: 12,
  shownCharactersMax: 100,
  /** How many lost updates guests get, and the length of the text that names the winning write. */
  lossesMax: 12,
  winnerCharactersMax: 400,
  /** How many parts of the code a host may name. The registry has fewer. */
  codePartsMax: 64,
} as const;

type Of<S extends v.GenericSchema> = DeepReadonly<v.InferOutput<S>>;

const displayNameSchema = textSchema(200);
const codePartNameSchema = v.pipe(v.string(), v.regex(/^[a-z][a-z\d]{0,31}$/));
const displayTextSchema = textSchema(hallLimits.shownCharactersMax);

// From a guest to the host.

export const hallPutSchema = v.strictObject({
  key: v.pipe(v.string(), v.minLength(1), v.maxLength(hallLimits.keyCharactersMax), unicodeCheck),
  value: v.pipe(v.string(), v.maxLength(hallLimits.valueCharactersMax), unicodeCheck),
});
export type HallPut = Of<typeof hallPutSchema>;

/** The messages that a guest sends. The host answers each with an `update`. */
export const hallGuestMessageSchema = v.variant('type', [
  /** The guest's complete state, so that a new host needs no earlier message. */
  v.strictObject({
    type: v.literal('status'),
    /** The sequence number of the newest state that the guest has from this host; 0 if it has none. */
    state: integerSchema,
    vote: v.nullable(audienceVoteSchema),
    /** A number that is new each time the guest raises its hand; `null`: the hand is down. */
    hand: v.nullable(integerSchema),
    /** Whether the device only watches. It then does not count as a person, and cannot vote. */
    isWatching: v.boolean(),
    /** The guest's status in its group. Present only while the room is split. */
    group: v.exactOptional(groupStatusSchema),
  }),
  v.strictObject({ type: v.literal('write'), id: integerSchema, put: hallPutSchema }),
  v.strictObject({
    type: v.literal('rollCall'),
    ...rollCallAttemptEntries,
    code: rollCallCodeSchema,
  }),
  /** The code on the founder's screen, from a device that asks to become a deputy. */
  v.strictObject({ type: v.literal('pair'), code: roomCodeSchema }),
]);
export type HallGuestMessage = Of<typeof hallGuestMessageSchema>;

// From the host to one guest.

/**
 * `open`, or the reason why guests cannot write now. `lesson`: writes would distort the lesson's result. `off`: a
 * facilitator has disabled writing.
 */
const writingSchema = v.picklist(['open', 'no cluster', 'lesson', 'frozen', 'off']);
export type HallWriteAvailability = Of<typeof writingSchema>;

const outcomeSchema = v.variant('type', [
  v.strictObject({ type: v.literal('waiting') }),
  /** The cluster's own answer, and the write's place in its log. */
  v.strictObject({ type: v.literal('answered'), index: integerSchema, result: resultSchema }),
  /**
   * The write was not sent to the cluster. `quota`: the guest has hit its rate limit. `busy`: too many writes are
   * queued. `full`: the hall's storage quota is used up.
   */
  v.strictObject({
    type: v.literal('refused'),
    why: v.picklist(['no cluster', 'lesson', 'frozen', 'off', 'quota', 'busy', 'full']),
  }),
  /** No answer came. The write may have executed, or may still execute. */
  v.strictObject({ type: v.literal('unknown') }),
]);
export type HallWriteOutcome = Of<typeof outcomeSchema>;

/** The host's private message to one guest, with all state that concerns only this guest. */
export const hallGuestUpdateSchema = v.strictObject({
  type: v.literal('update'),
  /** The guest's display name; empty until the room has listed the guest. */
  name: displayNameSchema,
  /** The guest's counted vote and score; `null` if this host does not have them yet. */
  votes: v.nullable(ownAudienceVotesSchema),
  /** The id (`hand` in a status) of the guest's last raised hand that the host has lowered. */
  loweredHand: v.nullable(integerSchema),
  /** The founder's answer to a pairing request. Only the first update after that answer carries it. */
  pairing: v.nullable(pairingAnswerSchema),
  /** The verdict on the guest's answer to a roll call; `null` if this host has given none. */
  receipt: v.nullable(rollCallReceiptSchema),
  /** The guest's last write. */
  write: v.nullable(v.strictObject({ id: integerSchema, outcome: outcomeSchema })),
  /** The time until the guest may write again. */
  writeInMs: integerSchema,
  /** The guest's group assignment. Present only while the room is split. */
  assignment: v.exactOptional(groupAssignmentSchema),
});
export type HallGuestUpdate = Of<typeof hallGuestUpdateSchema>;

// From the host to all.

/** A lost update: a put sent through the host's client that a concurrent write overwrote. Truncated texts end with `…`. */
const lossSchema = v.strictObject({
  key: displayTextSchema,
  value: displayTextSchema,
  /** Distinguishes this loss from an earlier loss of the same key and value. */
  id: textSchema(40),
  /** Describes the write that overwrote this one: `Ana’s “pizza”`. */
  winner: textSchema(hallLimits.winnerCharactersMax),
});
export type HallLostWrite = Of<typeof lossSchema>;

const clusterSchemaOf = (content: HallContentSchemas) =>
  v.strictObject({
    /** The protocol's display name. */
    protocol: textSchema(64),
    /** The picture of the cluster, with members' names filled in; `null` while the host has none. */
    scene: v.nullable(content.scene),
    /** The store's keys and values that the facilitators allow guests to see, newest first. */
    entries: v.pipe(
      v.array(v.strictTuple([displayTextSchema, displayTextSchema])),
      v.maxLength(hallLimits.entriesMax),
    ),
    total: integerSchema,
    /** Whether the cluster has no consensus. Then other replicas may hold other entries. */
    isUnordered: v.boolean(),
    /** The lost updates, newest first. Each guest searches this list for its own writes. */
    losses: v.pipe(v.array(lossSchema), v.maxLength(hallLimits.lossesMax)),
  });
/** The running cluster, as the host's tab sees it. */
export type HallCluster = Of<ReturnType<typeof clusterSchemaOf>>;

/** Builds the schema of the host's broadcasts from the schemas of their content. */
export const hallBroadcastSchemaOf = (content: HallContentSchemas) =>
  v.variant('type', [
    v.strictObject({
      type: v.literal('state'),
      /** The host's copy of the list of deputies, so that the server alone cannot hide that a deputy was revoked. */
      delegation: delegationSchema,
      hostName: displayNameSchema,
      isBlank: v.boolean(),
      /** The id of the roll call that runs, if any. */
      rollCall: v.nullable(integerSchema),
      /** The facilitator's instruction to split the room into groups; `null` unless the room is split. */
      groupOrder: v.nullable(groupOrderSchema),
      /** The parts of the code to prefetch first. The hall has no registry, so only the build's list knows the names. */
      upcomingCode: v.pipe(v.array(codePartNameSchema), v.maxLength(hallLimits.codePartsMax)),
      writing: writingSchema,
      view: content.view,
      cluster: v.nullable(clusterSchemaOf(content)),
      people: integerSchema,
    }),
    /** The data that changes every second. This message is also the host's heartbeat. */
    v.strictObject({
      type: v.literal('progress'),
      /** The sequence number of the `state` message that this one updates. */
      state: integerSchema,
      people: integerSchema,
      progress: v.nullable(content.progress),
    }),
  ]);
export type HallBroadcast = Of<ReturnType<typeof hallBroadcastSchemaOf>>;
export type HallState = Extract<HallBroadcast, { type: 'state' }>;
