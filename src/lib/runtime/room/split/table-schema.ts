/** The table of all groups, as the facilitators store it and send it to each other. */
import * as v from 'valibot';
import { integerSchema, replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import { shortDigestSchema, textSchema } from '#protocols/shared/contract/display/summary.ts';
import { roomCodeSchema } from '#signaling/rules/messages.ts';
import {
  formerMembersSchema,
  groupHarmSchema,
  groupLimits,
  groupNumberSchema,
} from '#runtime/hall/group-messages.ts';
import { protocolNameSchema } from '../epoch/genesis.ts';

const { groupsMax, seatsMax, earlierProtocolsMax } = groupLimits;

/** What has ever happened in one group. */
const groupTallySchema = v.strictObject({
  /** Whether a cluster committed under a new leader, while its old one was crashed. */
  replacedLeader: v.boolean(),
  /** Whether so many replicas were crashed that the rest were no quorum. */
  lostQuorum: v.boolean(),
  hadLiar: v.boolean(),
  /** Whether a cluster that tolerates liars had too many. */
  wasBeyondTolerance: v.boolean(),
  /** Whether a cluster with a liar forked, or had a stopped replica. */
  wasBroken: v.boolean(),
  /** The ids of the convicted people, and a label for each convicted bot. */
  convicted: v.pipe(v.array(textSchema(64)), v.maxLength(seatsMax)),
});
export type GroupTally = v.InferOutput<typeof groupTallySchema>;

/** The tallies of all groups under one protocol. Group 1 is at index 0; `null` stands for a group that does not count. */
const protocolTalliesSchema = v.strictObject({
  protocol: protocolNameSchema,
  tallies: v.pipe(v.array(v.nullable(groupTallySchema)), v.maxLength(groupsMax)),
});
export type ProtocolTallies = v.InferOutput<typeof protocolTalliesSchema>;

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
  /** What has happened under the present protocol; `null` until the group has run a cluster. */
  tally: v.nullable(groupTallySchema),
});
export type BreakoutGroup = v.InferOutput<typeof groupSchema>;

export const groupTableSchema = v.strictObject({
  split: integerSchema,
  /** A counter that grows with each change. Of two tables of one split, the facilitators keep the higher version. */
  version: integerSchema,
  protocol: protocolNameSchema,
  isGathering: v.boolean(),
  /** The order's count of healings, as far as they have begun. */
  heals: integerSchema,
  /** The other protocols that had something to count, oldest first. */
  earlier: v.pipe(v.array(protocolTalliesSchema), v.maxLength(earlierProtocolsMax)),
  groups: v.pipe(v.array(groupSchema), v.maxLength(groupsMax)),
});
export type GroupTable = v.InferOutput<typeof groupTableSchema>;
