/** The table of all groups, as the facilitators store it and send it to each other. */
import * as v from 'valibot';
import { integerSchema, replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import { shortDigestSchema } from '#protocols/shared/contract/display/summary.ts';
import { roomCodeSchema } from '#signaling/rules/messages.ts';
import {
  experimentNames,
  experimentNameSchema,
  experimentResultSchema,
  trialSchema,
  type ExperimentResult,
  type Trial,
} from '#runtime/hall/experiment-messages.ts';
import { groupLimits, groupNumberSchema } from '#runtime/hall/group-limits.ts';
import { formerMembersSchema, groupHarmSchema } from '#runtime/hall/group-messages.ts';
import { protocolNameSchema } from '#runtime/membership/genesis.ts';

const { groupsMax, seatsMax } = groupLimits;

// These schemas are annotated with the read-only types that the hall's messages use too.
const trial: v.GenericSchema<unknown, Trial> = trialSchema;
const result: v.GenericSchema<unknown, ExperimentResult> = experimentResultSchema;

const memberSchema = v.strictObject({
  id: replicaIdSchema,
  /** How many times this member has changed groups since the clusters started. */
  moves: integerSchema,
  /** Whether the place comes from the draw or from an earlier split, so that the member's tab has not asked for it. */
  isDrawn: v.boolean(),
  /** Whether this member has been replaced as a group's first member. */
  hasFailed: v.boolean(),
  /** Whether a majority needs this member also during a short silence, because it has a seat. */
  keepsVote: v.boolean(),
});

const groupSchema = v.strictObject({
  number: groupNumberSchema,
  code: roomCodeSchema,
  /** The first member is the founder of the group's room. A group without members keeps its number. */
  members: v.pipe(v.array(memberSchema), v.maxLength(seatsMax)),
  former: formerMembersSchema,
  /** The last cluster that most members have reported, and its harm. Phones forget a harm when they reload. */
  confirmed: v.nullable(v.strictObject({ digest: shortDigestSchema, harm: groupHarmSchema })),
  /** Whether the last healing still waits for its outcome in this group. */
  isHealing: v.boolean(),
  /** The group's part in the running try. It stays empty in free play. */
  trial,
});
export type BreakoutGroup = v.InferOutput<typeof groupSchema>;

export const groupTableSchema = v.strictObject({
  split: integerSchema,
  /** A counter that grows with each change, also from one split to the next. The facilitators keep the higher version. */
  version: integerSchema,
  protocol: protocolNameSchema,
  isGathering: v.boolean(),
  /** The order's count of healings, as far as they have begun. */
  heals: integerSchema,
  /** The order's experiment and its count of tries, as far as they have begun. */
  experiment: v.nullable(experimentNameSchema),
  tries: integerSchema,
  /** Whether the running try still waits for a group. */
  isUnderWay: v.boolean(),
  /** The result of each experiment that has begun. It is that of the last try in which a group was done. */
  results: v.pipe(v.array(result), v.maxLength(experimentNames.length)),
  groups: v.pipe(v.array(groupSchema), v.maxLength(groupsMax)),
});
export type GroupTable = v.InferOutput<typeof groupTableSchema>;
