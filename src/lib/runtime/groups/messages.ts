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

export const groupLimits = {
  /** The wall has no space to draw more clusters than this. */
  groupsMax: 64,
  /** The most people in a group, which is also the most seats in its cluster. */
  seatsMax: 7,
  /** How often one person may change groups in one split. Each move starts a new epoch in two groups. */
  movesMax: 3,
  /** How many former members a group remembers, so that it can hide their values if they are removed later. */
  formerMax: 16,
  /** The most screens that get the board, besides the facilitators'. Anybody can claim to be a screen. */
  screensMax: 4,
  instructionCharactersMax: 120,
  /** Names on the board are cut to this length, so that the largest board fits in one frame. */
  nameCharactersMax: 16,
} as const;

type Of<S extends v.GenericSchema> = DeepReadonly<v.InferOutput<S>>;

const perSeat = <S extends v.GenericSchema>(item: S) =>
  v.pipe(v.array(item), v.maxLength(groupLimits.seatsMax));
const seatIndexSchema = v.pipe(integerSchema, v.maxValue(groupLimits.seatsMax - 1));

export const groupNumberSchema = v.pipe(
  integerSchema,
  v.minValue(1),
  v.maxValue(groupLimits.groupsMax),
);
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
};

export const groupOrderSchema = v.strictObject({
  ...groupSplitEntries,
  /** The next three fields are copied from the big room's config. */
  lies: v.boolean(),
  recorded: v.boolean(),
  hidden: v.pipe(v.array(textSchema(16)), v.maxLength(256)),
});
export type GroupOrder = Of<typeof groupOrderSchema>;

// From a tab to the coordinator.

/** A replica's condition. `cut off`: it runs, but has cut all its links. `crashed` includes a halted replica. */
const conditionSchema = v.picklist(['running', 'starting', 'crashed', 'paused', 'cut off']);

const replicaReportSchema = v.strictObject({
  seat: seatIndexSchema,
  condition: conditionSchema,
  /** The seat that this replica believes to be the leader. */
  leader: v.nullable(seatIndexSchema),
  /** Whether the replica has committed something new in the last few seconds. */
  commits: v.boolean(),
  /** Whether the replica's own tab declares that it lies. */
  lies: v.boolean(),
});
export type GroupReplicaReport = Of<typeof replicaReportSchema>;

const clusterReportSchema = v.strictObject({
  id: shortDigestSchema,
  /** The member in each seat, in roster order. `null` stands for a bot. */
  seats: v.pipe(perSeat(v.nullable(replicaIdSchema)), v.minLength(1)),
  /** The replicas that run in the sender's tab. */
  replicas: perSeat(replicaReportSchema),
  /** The seats against which the sender has verified evidence. */
  convicted: perSeat(seatIndexSchema),
  /** Whether the sender has a seat in the next epoch, which starts when this one ends. */
  isNext: v.boolean(),
});
export type GroupClusterReport = Of<typeof clusterReportSchema>;

/**
 * A tab's report on its group, without free text. `code` identifies the group's room. `cluster` is `null` before that
 * room's first epoch.
 */
const reportSchema = v.strictObject({
  code: roomCodeSchema,
  cluster: v.nullable(clusterReportSchema),
});
export type GroupReport = Of<typeof reportSchema>;

/** A tab's status for the coordinator. Each status is complete, so a new coordinator needs no earlier messages. */
export const groupStatusSchema = v.strictObject({
  split: integerSchema,
  /** The group that the tab's user asks to join. Each press of the button has a new `attempt`. */
  request: v.nullable(v.strictObject({ attempt: integerSchema, number: groupNumberSchema })),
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
  /** Former members whom a facilitator has removed. */
  removed: formerMembersSchema,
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
  /** The group's state. `stalled` means that a quorum is up but does not commit, and `silent` that no member reports. */
  state: v.picklist(['commits', 'no quorum', 'stalled', 'starting', 'silent']),
  /** The seats of the group's cluster, or one entry for each member if there is no cluster yet. */
  seats: perSeat(seatPictureSchema),
  leader: v.nullable(seatIndexSchema),
  /** The number of members who send reports, but have no seat in this cluster. */
  unseated: integerSchema,
});
export type GroupPicture = Of<typeof pictureSchema>;

const boardSchema = v.strictObject({
  /** The protocol's display name. */
  protocol: textSchema(64),
  /** The verb that the wall shows for a cluster in the state `commits`. */
  verb: v.picklist(['commit', 'decide', 'run']),
  /** All groups that have at least one member. */
  groups: v.pipe(v.array(pictureSchema), v.maxLength(groupLimits.groupsMax)),
  /** The number of people who have no group, because all groups are full. */
  unplaced: integerSchema,
});
/** The overview of all groups that a wall shows. It contains no room codes and no member ids. */
export type GroupBoard = Of<typeof boardSchema>;

const refusalSchema = v.picklist(['no such group', 'full', 'too many moves']);
export type GroupRefusal = Of<typeof refusalSchema>;

export const groupAssignmentSchema = v.strictObject({
  split: integerSchema,
  /** The tab's group; `null` for a screen or a facilitator, and if all groups are full. */
  place: v.nullable(groupPlaceSchema),
  /** Why the tab's `request` with this `attempt` was refused; `null` if none was. */
  refusal: v.nullable(v.strictObject({ attempt: integerSchema, why: refusalSchema })),
  /** The overview of all groups. Only the facilitators and the first `screensMax` screens get it. */
  board: v.nullable(boardSchema),
});
export type GroupAssignment = Of<typeof groupAssignmentSchema>;
