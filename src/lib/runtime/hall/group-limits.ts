/** The limits of groups, and the schemas that follow from them. */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';

export const groupLimits = {
  /** The wall has no space to draw more clusters than this. */
  groupsMax: 64,
  /** The most people in a group, which is also the most seats in its cluster. */
  seatsMax: 7,
  /** How often one person may change groups while the clusters run. Each move starts a new epoch in two groups. */
  movesMax: 3,
  /** How many former members a group remembers, so that it can hide their values if they are removed later. */
  formerMax: 16,
  /** The most screens that get the board, besides the facilitators'. Anybody can claim to be a screen. */
  screensMax: 4,
  instructionCharactersMax: 120,
  /** Names on the board are cut to this length, so that the largest board fits in one frame. */
  nameCharactersMax: 16,
} as const;

/** The most texts that a room lists as hidden. In a split room, the list also travels in each state of the hall. */
export const hiddenTextsMax = 1_024;

export const perSeat = <S extends v.GenericSchema>(item: S) =>
  v.pipe(v.array(item), v.maxLength(groupLimits.seatsMax));
export const seatIndexSchema = v.pipe(integerSchema, v.maxValue(groupLimits.seatsMax - 1));

export const groupNumberSchema = v.pipe(
  integerSchema,
  v.minValue(1),
  v.maxValue(groupLimits.groupsMax),
);
