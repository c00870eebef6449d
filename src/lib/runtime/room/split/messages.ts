/**
 * The messages about breakout groups that the big room's members exchange. In a hall, the group status and the
 * assignment travel inside the hall's `status` and `update` messages instead.
 */
import * as v from 'valibot';
import { roomCodeSchema } from '#signaling/rules/messages.ts';
import {
  groupAssignmentSchema,
  groupStatusSchema,
  type GroupAssignment,
  type GroupStatus,
} from '#runtime/hall/group-messages.ts';
import { groupTableSchema } from './table-schema.ts';

// These schemas are annotated with the read-only types that the hall's messages use too.
const status: v.GenericSchema<unknown, GroupStatus> = groupStatusSchema;
const assignment: v.GenericSchema<unknown, GroupAssignment> = groupAssignmentSchema;

export const groupMessageSchemas = [
  v.strictObject({ type: v.literal('groupStatus'), status }),
  v.strictObject({ type: v.literal('groupAssignment'), assignment }),
  /** Replicates the table between facilitators, so that each can take over as coordinator. */
  v.strictObject({ type: v.literal('groupTable'), table: groupTableSchema }),
  /** Asks the coordinator to re-form the group whose room has this code. */
  v.strictObject({ type: v.literal('groupAnew'), code: roomCodeSchema }),
] as const;
export type GroupMessage = v.InferOutput<(typeof groupMessageSchemas)[number]>;
