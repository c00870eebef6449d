/** What the host and the guests of a hall send each other. Each message has a rule in message-table.ts. */
import * as v from 'valibot';
import { integerSchema, resultSchema } from '#protocols/shared/contract/service/client.ts';
import { wellFormed } from '#protocols/shared/contract/service/commands.ts';
import { textSchema, type Frozen } from '#protocols/shared/contract/display/summary.ts';
import { delegationSchema } from '#signaling/rules/signed-policy.ts';
import { roomCodeSchema } from '#signaling/rules/messages.ts';
import {
  groupAssignmentSchema,
  groupOrderSchema,
  groupStatusSchema,
} from '#runtime/groups/messages.ts';
import { pairingAnswerSchema } from './pairing-request.ts';
import { ownAudienceVotesSchema, audienceVoteSchema, type HallContentSchemas } from './content.ts';
import { rollCallAttemptEntries, rollCallCodeSchema, rollCallReceiptSchema } from './roll-call.ts';

export const hallLimits = {
  /** Of what a guest writes, in UTF-16 code units. */
  keyCharactersMax: 24,
  valueCharactersMax: 80,
  /** The store's entries that the hall sees, and the characters of each key and value. */
  entriesMax: 12,
  shownCharactersMax: 100,
  /** The lost writes that the hall gets, and the characters that say what each lost to. */
  lossesMax: 12,
  winnerCharactersMax: 400,
} as const;

type Of<S extends v.GenericSchema> = Frozen<v.InferOutput<S>>;

const displayNameSchema = textSchema(200);
const displayTextSchema = textSchema(hallLimits.shownCharactersMax);

// From a guest.

export const hallPutSchema = v.strictObject({
  key: v.pipe(v.string(), v.minLength(1), v.maxLength(hallLimits.keyCharactersMax), wellFormed),
  value: v.pipe(v.string(), v.maxLength(hallLimits.valueCharactersMax), wellFormed),
});
export type HallPut = Of<typeof hallPutSchema>;

/** The host answers each of them with an `update`. */
export const hallGuestMessageSchema = v.variant('type', [
  /** All that the guest wants the host to know, so that a new host needs nothing else. */
  v.strictObject({
    type: v.literal('status'),
    /** The number of the newest state that it has from this host; 0: none. */
    state: integerSchema,
    vote: v.nullable(audienceVoteSchema),
    /** A number that is new each time the guest raises its hand; `null`: the hand is down. */
    hand: v.nullable(integerSchema),
    /** A screen that only watches is no person, and has no vote. */
    isWatching: v.boolean(),
    /** Only while the room is split. */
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

/** `open`, or why the hall cannot write now. During a `lesson`, writes would falsify its result. `off`: by a facilitator. */
const writingSchema = v.picklist(['open', 'no cluster', 'lesson', 'frozen', 'off']);
export type HallWriteAvailability = Of<typeof writingSchema>;

const outcomeSchema = v.variant('type', [
  v.strictObject({ type: v.literal('waiting') }),
  /** The cluster's own answer, and the write's place in its log. */
  v.strictObject({ type: v.literal('answered'), index: integerSchema, result: resultSchema }),
  /**
   * It was not sent to the cluster. `quota`: the guest's own is used up. `busy`: too many others wait. `full`: the hall's
   * part of the store has no room for it.
   */
  v.strictObject({
    type: v.literal('refused'),
    why: v.picklist(['no cluster', 'lesson', 'frozen', 'off', 'quota', 'busy', 'full']),
  }),
  /** No answer came. The write may have executed, or may still execute. */
  v.strictObject({ type: v.literal('unknown') }),
]);
export type HallWriteOutcome = Of<typeof outcomeSchema>;

/** All that the host has for this guest alone. */
export const hallGuestUpdateSchema = v.strictObject({
  type: v.literal('update'),
  /** As all screens show it; empty until they do. */
  name: displayNameSchema,
  /** `null`: this host has not got them yet. */
  votes: v.nullable(ownAudienceVotesSchema),
  /** The last `hand` that the host has lowered. */
  loweredHand: v.nullable(integerSchema),
  /** The founder's answer to a `pair`, in the next update only. */
  pairing: v.nullable(pairingAnswerSchema),
  /** `null`: this host has judged no answer of the guest to a roll call. */
  receipt: v.nullable(rollCallReceiptSchema),
  /** The guest's last write. */
  write: v.nullable(v.strictObject({ id: integerSchema, outcome: outcomeSchema })),
  /** Until the guest may write again. */
  writeInMs: integerSchema,
  /** Only while the room is split. */
  assignment: v.exactOptional(groupAssignmentSchema),
});
export type HallGuestUpdate = Of<typeof hallGuestUpdateSchema>;

// From the host to all.

/** A put of the host's client that was overwritten unseen. Long texts end with `…`. */
const lossSchema = v.strictObject({
  key: displayTextSchema,
  value: displayTextSchema,
  /** It tells this loss from an earlier one of the same put. */
  id: textSchema(40),
  /** `Ana’s “pizza”` */
  winner: textSchema(hallLimits.winnerCharactersMax),
});
export type HallLostWrite = Of<typeof lossSchema>;

const clusterSchemaOf = (content: HallContentSchemas) =>
  v.strictObject({
    /** As people call it. */
    protocol: textSchema(64),
    /** With names. `null` while the host has no picture. */
    scene: v.nullable(content.scene),
    /** The newest first, as the facilitators allow them. */
    entries: v.pipe(
      v.array(v.strictTuple([displayTextSchema, displayTextSchema])),
      v.maxLength(hallLimits.entriesMax),
    ),
    total: integerSchema,
    /** Whether the cluster has no consensus. Then other replicas may hold other entries. */
    isUnordered: v.boolean(),
    /** The newest first. Each guest looks for its own. */
    losses: v.pipe(v.array(lossSchema), v.maxLength(hallLimits.lossesMax)),
  });
/** The running cluster, as the host's tab sees it. */
export type HallCluster = Of<ReturnType<typeof clusterSchemaOf>>;

/** The broadcasts of a host whose content has these schemas. */
export const hallBroadcastSchemaOf = (content: HallContentSchemas) =>
  v.variant('type', [
    v.strictObject({
      type: v.literal('state'),
      /** The host's own, so that a server alone cannot hide the withdrawal of a deputy. */
      delegation: delegationSchema,
      hostName: displayNameSchema,
      isBlank: v.boolean(),
      /** The id of the roll call that runs, if any. */
      rollCall: v.nullable(integerSchema),
      /** `null` unless the room is split. */
      groupOrder: v.nullable(groupOrderSchema),
      writing: writingSchema,
      view: content.view,
      cluster: v.nullable(clusterSchemaOf(content)),
      people: integerSchema,
    }),
    /** What changes every second. It also shows that the host is still there. */
    v.strictObject({
      type: v.literal('progress'),
      /** The number of the state that it updates. */
      state: integerSchema,
      people: integerSchema,
      progress: v.nullable(content.progress),
    }),
  ]);
export type HallBroadcast = Of<ReturnType<typeof hallBroadcastSchemaOf>>;
export type HallState = Extract<HallBroadcast, { type: 'state' }>;
