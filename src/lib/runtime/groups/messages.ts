/** What the coordinator and the other tabs tell each other about groups. A guest of the hall loads it, so it imports no protocol. */
import * as v from 'valibot';
import { integerSchema, replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import {
  shortDigestSchema,
  textSchema,
  type Frozen,
} from '#protocols/shared/contract/display/summary.ts';
import { roomCodeSchema } from '#signaling/rules/messages.ts';
import { nameSchema } from '#signaling/rules/names.ts';

export const groupLimits = {
  /** More rings do not fit on a wall. */
  groupsMax: 64,
  /** People in a group, and seats in its cluster. */
  seatsMax: 7,
  /** Of one person in one split. Each move starts a new epoch in two groups. */
  movesMax: 3,
  /** A group remembers so many people who have left it, to hide their values if they are removed. */
  formerMax: 16,
  /** Screens that get the board, besides the facilitators'. Any key can call itself a screen. */
  screensMax: 4,
  instructionCharactersMax: 120,
  /** Of a name on the board, so that the largest board fits one frame. */
  nameCharactersMax: 16,
} as const;

type Of<S extends v.GenericSchema> = Frozen<v.InferOutput<S>>;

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

// To everybody, signed: in the room config, and in the state of the hall.

export const groupSplitEntries = {
  /** New for each split. */
  id: integerSchema,
  /** One line for all phones. It may be empty. */
  instruction: textSchema(groupLimits.instructionCharactersMax),
  /** Changes with each *Heal all groups*. */
  heals: integerSchema,
};

export const groupOrderSchema = v.strictObject({
  ...groupSplitEntries,
  /** These three are those of the big room's config. */
  lies: v.boolean(),
  recorded: v.boolean(),
  hidden: v.pipe(v.array(textSchema(16)), v.maxLength(256)),
});
export type GroupOrder = Of<typeof groupOrderSchema>;

// From a tab to the coordinator.

/** `cut off`: it runs, and has cut all its links. `crashed`: also if it has halted by itself. */
const conditionSchema = v.picklist(['running', 'starting', 'crashed', 'paused', 'cut off']);

const replicaReportSchema = v.strictObject({
  seat: seatIndexSchema,
  condition: conditionSchema,
  /** The seat that it takes for the leader. */
  leader: v.nullable(seatIndexSchema),
  /** Whether it has committed something new in the last seconds. */
  commits: v.boolean(),
  /** By its own word. */
  lies: v.boolean(),
});
export type GroupReplicaReport = Of<typeof replicaReportSchema>;

const clusterReportSchema = v.strictObject({
  id: shortDigestSchema,
  /** In the order of the ring. `null` is a bot. */
  seats: v.pipe(perSeat(v.nullable(replicaIdSchema)), v.minLength(1)),
  /** Those in the sender's tab. */
  replicas: perSeat(replicaReportSchema),
  /** The seats against which the sender has verified evidence. */
  convicted: perSeat(seatIndexSchema),
  /** Whether the sender has a seat in the epoch that waits for the end of this one. */
  isNext: v.boolean(),
});
export type GroupClusterReport = Of<typeof clusterReportSchema>;

/** It has no text. `code`: of the group's room. `cluster`: `null` before its first epoch. */
const reportSchema = v.strictObject({
  code: roomCodeSchema,
  cluster: v.nullable(clusterReportSchema),
});
export type GroupReport = Of<typeof reportSchema>;

/** All that a tab wants the coordinator to know, so that a new coordinator needs nothing else. */
export const groupStatusSchema = v.strictObject({
  split: integerSchema,
  /** The group that its person asks for. `attempt` is new for each press. */
  request: v.nullable(v.strictObject({ attempt: integerSchema, number: groupNumberSchema })),
  /** `null` while the tab is in no group's room. */
  report: v.nullable(reportSchema),
});
export type GroupStatus = Of<typeof groupStatusSchema>;

// From the coordinator to one tab.

export const groupPlaceSchema = v.strictObject({
  number: groupNumberSchema,
  /** Of the group's room. A group that is formed anew has another one. */
  code: roomCodeSchema,
  /** The group's first member. */
  founder: replicaIdSchema,
  /** Its name in the registry. */
  protocol: textSchema(64),
  /** With the names that the big room shows. */
  members: perSeat(v.strictObject({ id: replicaIdSchema, name: nameSchema })),
  /** Former members whom a facilitator has removed. */
  removed: formerMembersSchema,
});
export type GroupPlace = Of<typeof groupPlaceSchema>;

const seatPictureSchema = v.strictObject({
  /** `null` for a bot. */
  name: v.nullable(textSchema(groupLimits.nameCharactersMax)),
  /** `unknown`: its tab does not report. */
  condition: v.picklist([...conditionSchema.options, 'unknown']),
  liar: v.nullable(v.picklist(['lies', 'convicted'])),
});
export type GroupSeatPicture = Of<typeof seatPictureSchema>;

const pictureSchema = v.strictObject({
  number: groupNumberSchema,
  /** `stalled`: a quorum runs, and does not commit. `silent`: no member reports. */
  state: v.picklist(['commits', 'no quorum', 'stalled', 'starting', 'silent']),
  /** Without a cluster: the members. */
  seats: perSeat(seatPictureSchema),
  leader: v.nullable(seatIndexSchema),
  /** Members who report, and have no seat in this cluster. */
  unseated: integerSchema,
});
export type GroupPicture = Of<typeof pictureSchema>;

const boardSchema = v.strictObject({
  /** As people call it. */
  protocol: textSchema(64),
  /** What its clusters do while their state is `commits`. */
  verb: v.picklist(['commit', 'decide', 'run']),
  /** Without the groups that have no member. */
  groups: v.pipe(v.array(pictureSchema), v.maxLength(groupLimits.groupsMax)),
  /** People for whom no group has a place. */
  unplaced: integerSchema,
});
/** What a wall shows of all groups. It has no code and no id. */
export type GroupBoard = Of<typeof boardSchema>;

const refusalSchema = v.picklist(['no such group', 'full', 'too many moves']);
export type GroupRefusal = Of<typeof refusalSchema>;

export const groupAssignmentSchema = v.strictObject({
  split: integerSchema,
  /** `null` for a screen or a facilitator, and if all groups are full. */
  place: v.nullable(groupPlaceSchema),
  /** The answer to the `request` with this attempt, unless it was granted. */
  refusal: v.nullable(v.strictObject({ attempt: integerSchema, why: refusalSchema })),
  /** Only for the facilitators and the first screens. */
  board: v.nullable(boardSchema),
});
export type GroupAssignment = Of<typeof groupAssignmentSchema>;
