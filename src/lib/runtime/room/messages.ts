/** Messages between the pages of a room over their links, besides consensus. Each has a row in guard/message-table.ts. */
import * as v from 'valibot';
import { integerSchema, replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import { digestSchema } from '#protocols/shared/kit/encoding/digest.ts';
import { groupMessageSchemas } from './split/messages.ts';
import { traceDetailSchema } from '#runtime/host/trace/trace-wire.ts';
import { clusterIdSchema } from '#runtime/host/wire/wire.ts';
import type { Activity } from './activity.ts';
import { floodReportSchema } from './guard/flood-reports.ts';
import { signedRoomConfigSchemaOf } from './config/room-config.ts';
import { deskMessageSchemas } from '#runtime/reports/desk-deeds.ts';
import { deviceReportSchema } from './entry/device-report.ts';
import { shareKeySchema } from '#runtime/membership/share-key.ts';
import { slotsPerAnswerMax } from './accountability/divergence-detector.ts';
import { diskLostSchema } from './seats/lost-disk.ts';
import { membershipClaimSchema } from './epoch/membership-exchange.ts';
import { fileClaimSchema, fileOfferSchema, sampleOrderSchema } from './files/messages.ts';
import { gossipMessageSchemas } from './gossip/messages.ts';
import { invitationSchema } from './invitations.ts';
import { pairAnswerSchema, pairRequestSchema } from './config/device-pairing.ts';
import { operationsSchema, operationsWantedSchema } from '#runtime/reports/operations.ts';
import { stateMessageSchemas } from './epoch/state-download.ts';
import { recordingSchema, recordingWantedSchema } from './recording/messages.ts';
import { rollCallAnswerSchema, rollCallStatusSchema } from './roll-call/messages.ts';
import { activeSchema } from './writing/idle-tracker.ts';
import { membersMax } from '#runtime/membership/room-size.ts';
import { behavioursSchema } from '#runtime/reports/fault-declaration.ts';
import { linkFaultsSchema } from '#runtime/reports/machine.ts';

/**
 * The message with which a facilitator shows a past moment on all screens. It is not in the room config, because it
 * does not affect the replicas, and latecomers have no past to show.
 */
export const lookBackMessageSchema = v.strictObject({
  type: v.literal('lookBack'),
  /** The id of one replay of the past by a facilitator. Ids are unordered. A screen can leave a tour permanently. */
  tour: integerSchema,
  /** How long ago the moment was: clocks of devices differ. `null`: the tour is over. */
  agoMs: v.nullable(integerSchema),
  /** The playback speed in percent; 0 means paused. */
  percent: v.pipe(integerSchema, v.maxValue(1_000)),
});

export type LookBackMessage = v.InferOutput<typeof lookBackMessageSchema>;

/** The batches or blocks that the statements of a proof name by their digests (accountability/proved-contents.ts). */
const contentsSchema = v.exactOptional(v.pipe(v.array(v.unknown()), v.maxLength(2)));

const sideSchema = v.strictObject({ replica: replicaIdSchema, votes: v.unknown() });

/** The newest room config the sender knows. */
export const roomConfigMessageSchemaOf = (activities: readonly Activity[]) =>
  v.strictObject({ type: v.literal('roomConfig'), signed: signedRoomConfigSchemaOf(activities) });

/** The schema of all built-in room messages except `roomConfig`. */
export const roomMessageSchema = v.variant('type', [
  /** The sender's description of itself, sent at every new link and at every change. */
  v.strictObject({
    type: v.literal('member'),
    wantsSeat: v.boolean(),
    linkedWith: v.pipe(v.array(replicaIdSchema), v.maxLength(membersMax)),
  }),
  /** The level of trace detail that the sender wants. It is sent over each new link, and after each change. */
  v.strictObject({ type: v.literal('detailWanted'), detail: traceDetailSchema }),
  /** Requests a keyframe, because the sender lacks the base state for the last `traceDelta` that it received. */
  v.strictObject({ type: v.literal('keyframeWanted') }),
  /** Asks for the receiver's BLS key, for a new roster. */
  v.strictObject({ type: v.literal('shareKeyWanted') }),
  v.strictObject({ type: v.literal('shareKey'), shareKey: shareKeySchema }),
  /** The sender's replica executed the `stop` of this epoch. */
  v.strictObject({
    type: v.literal('ended'),
    cluster: clusterIdSchema,
    index: integerSchema,
    state: digestSchema,
  }),
  /** Faults of the sender's own links. Even members that are cut off get this: faults are declared, not detected. */
  v.strictObject({ type: v.literal('faults'), cluster: clusterIdSchema, faults: linkFaultsSchema }),
  v.strictObject({
    type: v.literal('declared'),
    cluster: clusterIdSchema,
    behaviours: behavioursSchema,
    /** Whether the sender's disk has lost acknowledged writes. Once true, it stays true for the epoch. */
    lostWrites: v.boolean(),
    /** Whether the sender has lied in this epoch. That stays true too. */
    hasLied: v.boolean(),
  }),
  diskLostSchema,
  floodReportSchema,
  membershipClaimSchema,
  /** The sender's user took a manual step, which extends the freeze. Even members that are cut off receive this. */
  v.strictObject({ type: v.literal('stepped') }),
  /** Evidence against a replica. The protocol defines its form and checks it. */
  v.strictObject({
    type: v.literal('evidence'),
    cluster: clusterIdSchema,
    evidence: v.unknown(),
    /** Claims that the sender's own replica received all statements of the evidence. Unverifiable, but accuses nobody. */
    isHeld: v.exactOptional(v.literal(true)),
    contents: contentsSchema,
  }),
  /** Asks for the votes by which the receiver's replica decided a slot. */
  v.strictObject({
    type: v.literal('certificateWanted'),
    cluster: clusterIdSchema,
    slot: integerSchema,
  }),
  /** The votes by which the sender's replica considers `slot` decided. The protocol defines their form. */
  v.strictObject({
    type: v.literal('certificate'),
    cluster: clusterIdSchema,
    slot: integerSchema,
    votes: v.unknown(),
  }),
  /** Asks what the receiver's replica executed from this slot on. */
  v.strictObject({
    type: v.literal('slotsWanted'),
    cluster: clusterIdSchema,
    first: integerSchema,
    /** How many slots to return: the newest of those that fit into one answer. */
    count: v.pipe(integerSchema, v.minValue(1), v.maxValue(slotsPerAnswerMax)),
  }),
  v.strictObject({
    type: v.literal('slots'),
    cluster: clusterIdSchema,
    slots: v.pipe(
      v.array(
        v.strictObject({
          n: integerSchema,
          digest: v.nullable(digestSchema),
          history: digestSchema,
        }),
      ),
      v.maxLength(slotsPerAnswerMax),
    ),
  }),
  /**
   * Two ledgers contradict each other. `grounds`: further statements for forensics. The protocol defines their form.
   */
  v.strictObject({
    type: v.literal('fork'),
    cluster: clusterIdSchema,
    sides: v.strictTuple([sideSchema, sideSchema]),
    grounds: v.unknown(),
    contents: contentsSchema,
  }),
  ...deskMessageSchemas,
  ...gossipMessageSchemas,
  ...stateMessageSchemas,
  ...groupMessageSchemas,
  operationsSchema,
  operationsWantedSchema,
  recordingWantedSchema,
  recordingSchema,
  deviceReportSchema,
  lookBackMessageSchema,
  activeSchema,
  pairRequestSchema,
  pairAnswerSchema,
  rollCallAnswerSchema,
  rollCallStatusSchema,
  invitationSchema,
  fileClaimSchema,
  fileOfferSchema,
  sampleOrderSchema,
]);
export type RoomMessage = v.InferOutput<
  typeof roomMessageSchema | ReturnType<typeof roomConfigMessageSchemaOf>
>;
/** Messages about replicas that do not follow the protocol. */
export type ForensicsMessage = Extract<
  RoomMessage,
  {
    type:
      | 'declared'
      | 'diskLost'
      | 'evidence'
      | 'certificateWanted'
      | 'certificate'
      | 'slotsWanted'
      | 'slots'
      | 'fork';
  }
>;

/** The maximum number of store entries in one report to a watcher. */
export const storeReportEntriesMax = 48;
/** The maximum number of appending members in one store report, over all its entries. */
export const storeReportAppendersMax = 256;

const entryWritersSchema = v.strictObject({
  key: v.pipe(v.array(replicaIdSchema), v.maxLength(2)),
  value: v.nullable(replicaIdSchema),
  extension: v.exactOptional(
    v.strictObject({
      from: integerSchema,
      by: v.pipe(v.array(replicaIdSchema), v.maxLength(storeReportAppendersMax)),
    }),
  ),
});

/** The store of a voter's replica, for members without a copy. It is sent with the trace. */
export const storeReportSchema = v.strictObject({
  type: v.literal('store'),
  cluster: clusterIdSchema,
  entries: v.pipe(
    v.array(
      v.strictTuple([v.pipe(v.string(), v.maxLength(256)), v.pipe(v.string(), v.maxLength(256))]),
    ),
    v.maxLength(storeReportEntriesMax),
  ),
  writers: v.pipe(
    v.array(entryWritersSchema),
    v.maxLength(storeReportEntriesMax),
    v.check(
      (all) => all.flatMap((one) => one.extension?.by ?? []).length <= storeReportAppendersMax,
    ),
  ),
  total: integerSchema,
});
export type StoreReport = v.InferOutput<typeof storeReportSchema>;
