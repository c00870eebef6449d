/** What the coordinator and the other tabs tell each other about groups. A guest of the hall loads it, so it imports no protocol. */
import * as v from 'valibot';
import { integerSchema, replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import {
  shortDigestSchema,
  textSchema,
  type DeepReadonly,
} from '#protocols/shared/contract/display/summary.ts';
import { roomCodeSchema } from '#signaling/rules/messages.ts';
import { nameSchema } from '#signaling/rules/names.ts';
import {
  experimentCountsSchema,
  experimentNameSchema,
  trialSchema,
  wordIndexSchema,
  wordPairSchema,
} from './experiment-messages.ts';
import {
  groupLimits,
  groupNumberSchema,
  hiddenTextsMax,
  perSeat,
  seatIndexSchema,
} from './group-limits.ts';

type Of<S extends v.GenericSchema> = DeepReadonly<v.InferOutput<S>>;

/** The number of a group to join, or `new` to open one. */
export const groupChoiceSchema = v.union([groupNumberSchema, v.literal('new')]);
export type GroupChoice = Of<typeof groupChoiceSchema>;
export const formerMembersSchema = v.pipe(
  v.array(replicaIdSchema),
  v.maxLength(groupLimits.formerMax),
);

// The fields that describe a split into groups. Everybody gets them, signed, in the room config or the hall's state.

export const groupSplitEntries = {
  /** The id of this split. Each split gets a new one. */
  id: integerSchema,
  /** The one-line instruction that all phones show. It may be empty. */
  instruction: textSchema(groupLimits.instructionCharactersMax),
  /** A counter that changes each time a facilitator presses *Heal all groups*. */
  heals: integerSchema,
  /** The experiment that the groups do. Without one they play freely, and nothing is counted. */
  experiment: v.exactOptional(experimentNameSchema),
  /** A counter that changes with each try of an experiment. */
  tries: integerSchema,
};

export const groupOrderSchema = v.strictObject({
  ...groupSplitEntries,
  /** The next fields are copied from the big room's config. An experiment always allows its lies. */
  keepsRun: v.exactOptional(v.boolean()),
  runDeletions: v.exactOptional(integerSchema),
  lies: v.boolean(),
  recorded: v.boolean(),
  hidden: v.pipe(v.array(textSchema(16)), v.maxLength(hiddenTextsMax)),
});
export type GroupOrder = Of<typeof groupOrderSchema>;

// From a tab to the coordinator.

/**
 * A replica's condition. `crashed` includes a halted replica.
 * - `cut off`: it runs, but has cut all its links.
 * - `forked`: it runs, but has executed something else than most others.
 * - `stopped`: it has seen a message that no honest replica sends, and has stopped voting.
 */
const conditionSchema = v.picklist([
  'running',
  'starting',
  'crashed',
  'paused',
  'cut off',
  'forked',
  'stopped',
]);

const replicaReportSchema = v.strictObject({
  seat: seatIndexSchema,
  condition: conditionSchema,
  /** The seat that this replica believes to be the leader. */
  leader: v.nullable(seatIndexSchema),
  /** Whether the replica has committed something new in the last few seconds. */
  commits: v.boolean(),
  /** Whether the replica's own tab declares that it lies. */
  lies: v.boolean(),
  /** The first sample word that the replica has executed. In an experiment, only a lie writes one. */
  says: v.exactOptional(wordIndexSchema),
});
export type GroupReplicaReport = Of<typeof replicaReportSchema>;

export const groupHarmSchema = v.nullable(v.picklist(['forked', 'stopped']));

const clusterReportSchema = v.strictObject({
  id: shortDigestSchema,
  /** The member in each seat, in roster order. `null` stands for a bot. */
  seats: v.pipe(perSeat(v.nullable(replicaIdSchema)), v.minLength(1)),
  /** The replicas that run in the sender's tab. */
  replicas: perSeat(replicaReportSchema),
  /** The seats against which the sender has verified evidence. */
  convicted: perSeat(seatIndexSchema),
  /** How many replicas have lied in this cluster, as far as the sender knows. A lying disk counts too. */
  liars: v.pipe(integerSchema, v.maxValue(groupLimits.seatsMax)),
  /** The safety violation that the sender sees: a fork, or a replica that a lie has stopped. */
  harm: groupHarmSchema,
  /** Whether the sender has a seat in the next epoch, which starts when this one ends. */
  isNext: v.boolean(),
  /** The two sample words that a replica of the sender's tab has proposed. */
  told: v.exactOptional(wordPairSchema),
  /** Set if the sender's tab has slept, reloaded or lost a link since the roles of an experiment were dealt. */
  wasInterrupted: v.exactOptional(v.literal(true)),
});
export type GroupClusterReport = Of<typeof clusterReportSchema>;

/**
 * A tab's report on its group, without free text. `code` identifies the group's room. `cluster` is `null` before that
 * room's first epoch.
 */
const reportSchema = v.strictObject({
  code: roomCodeSchema,
  cluster: v.nullable(clusterReportSchema),
  /** The outcome of the healing with this count, once the tab knows it. */
  healing: v.exactOptional(v.strictObject({ heals: integerSchema, hasFailed: v.boolean() })),
});
export type GroupReport = Of<typeof reportSchema>;

/** A tab's status for the coordinator. Each status is complete, so a new coordinator needs no earlier messages. */
export const groupStatusSchema = v.strictObject({
  split: integerSchema,
  /** The group that the tab's user asks for. Each press of the button has a new `attempt`. */
  request: v.nullable(v.strictObject({ attempt: integerSchema, number: groupChoiceSchema })),
  /** The tab's report on its group; `null` while the tab is not in a group's room. */
  report: v.nullable(reportSchema),
});
export type GroupStatus = Of<typeof groupStatusSchema>;

// From the coordinator to one tab.

export const groupPlaceSchema = v.strictObject({
  number: groupNumberSchema,
  /** The code of the group's room. It changes when the group is re-formed. */
  code: roomCodeSchema,
  /** The group's first member. */
  founder: replicaIdSchema,
  /** The protocol's name in the registry. */
  protocol: textSchema(64),
  /** The group's members, with the names that the big room shows. */
  members: perSeat(v.strictObject({ id: replicaIdSchema, name: nameSchema })),
  /** The members who are not connected to the big room. A new cluster does not wait for them. */
  absent: perSeat(replicaIdSchema),
  /** Former members whom a facilitator has removed. */
  removed: formerMembersSchema,
  /** Whether the wall shows a fork or a stopped replica. The seats then stay as they are until a healing. */
  isBroken: v.boolean(),
  /** The group's part in the try that the order counts as `tries`; `null` in free play. */
  trial: v.nullable(v.strictObject({ tries: integerSchema, ...trialSchema.entries })),
});
export type GroupPlace = Of<typeof groupPlaceSchema>;

const seatPictureSchema = v.strictObject({
  /** The name of the person in the seat; `null` for a bot. */
  name: v.nullable(textSchema(groupLimits.nameCharactersMax)),
  /** The replica's condition; `unknown` if its tab sends no reports. */
  condition: v.picklist([...conditionSchema.options, 'unknown']),
  liar: v.nullable(v.picklist(['lies', 'convicted'])),
});
export type GroupSeatPicture = Of<typeof seatPictureSchema>;

const pictureSchema = v.strictObject({
  number: groupNumberSchema,
  /**
   * The group's state. `stalled` means that a quorum is up but does not commit, and `silent` that no member reports.
   * `forked` and `stopped` name a safety violation, whether or not the cluster still commits.
   */
  state: v.picklist([
    'gathering',
    'commits',
    'forked',
    'stopped',
    'no quorum',
    'stalled',
    'starting',
    'silent',
  ]),
  /** The seats of the group's cluster, or one entry for each member if there is no cluster yet. */
  seats: perSeat(seatPictureSchema),
  leader: v.nullable(seatIndexSchema),
  /** The number of members who send reports, but have no seat in this cluster. */
  unseated: integerSchema,
  /** Set if the group has done the running experiment. */
  isDone: v.exactOptional(v.literal(true)),
});
export type GroupPicture = Of<typeof pictureSchema>;

const boardSchema = v.strictObject({
  /** The protocol's display name. */
  protocol: textSchema(64),
  /** The verb that the wall shows for a cluster in the state `commits`. */
  verb: v.picklist(['commit', 'decide', 'run']),
  /** All groups that have at least one member. */
  groups: v.pipe(v.array(pictureSchema), v.maxLength(groupLimits.groupsMax)),
  /** Whether people still choose their groups. */
  isGathering: v.boolean(),
  /** The number of people who have no group: they have not chosen one yet, or all groups are full. */
  unplaced: integerSchema,
  /** The count of the running try, after those of the experiments to compare it with. Empty in free play. */
  counts: experimentCountsSchema,
});
/** The overview of all groups that a wall shows. It contains no room codes and no member ids. */
export type GroupBoard = Of<typeof boardSchema>;

const refusalSchema = v.picklist([
  'no such group',
  'no new group',
  'full',
  'broken',
  'too many moves',
  'experiment',
]);
export type GroupRefusal = Of<typeof refusalSchema>;

export const groupAssignmentSchema = v.strictObject({
  split: integerSchema,
  /** The tab's group; `null` for a screen, a facilitator, and a person who has none yet. */
  place: v.nullable(groupPlaceSchema),
  /** What a person waits for: the `start` of the clusters while people gather, or a `place` if all groups are full. */
  waitsFor: v.nullable(v.picklist(['start', 'place'])),
  /** The reply to the tab's last `request`. Without a refusal, it was granted. */
  reply: v.nullable(v.strictObject({ attempt: integerSchema, refusal: v.nullable(refusalSchema) })),
  /** The overview of all groups. Only the facilitators and the first `screensMax` screens get it. */
  board: v.nullable(boardSchema),
});
export type GroupAssignment = Of<typeof groupAssignmentSchema>;
