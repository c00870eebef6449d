/** The messages about groups between the members of the big room. In a hall, the first two are fields of `status` and `update`. */
import * as v from 'valibot';
import { roomCodeSchema } from '#signaling/rules/messages.ts';
import {
  groupAssignmentSchema,
  groupStatusSchema,
  type GroupAssignment,
  type GroupStatus,
} from './messages.ts';
import { groupTableSchema } from './table.ts';

// With their read-only types, which a hall's messages have too.
const status: v.GenericSchema<unknown, GroupStatus> = groupStatusSchema;
const assignment: v.GenericSchema<unknown, GroupAssignment> = groupAssignmentSchema;

export const groupMessageSchemas = [
  v.strictObject({ type: v.literal('groupStatus'), status }),
  v.strictObject({ type: v.literal('groupAssignment'), assignment }),
  /** Between facilitators, so that each can take over. */
  v.strictObject({ type: v.literal('groupTable'), table: groupTableSchema }),
  /** Asks the coordinator to form the group in this room anew. */
  v.strictObject({ type: v.literal('groupAnew'), code: roomCodeSchema }),
] as const;
export type GroupMessage = v.InferOutput<(typeof groupMessageSchemas)[number]>;
