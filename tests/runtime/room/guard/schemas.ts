import type * as v from 'valibot';
import { schemasOf, type MessageTable, type MessageType } from '#runtime/room/guard/table.ts';

/** By type: the schema of every row that has one, in an epoch of `protocol`. */
export const allSchemasOf = (
  table: MessageTable,
  protocol: Parameters<typeof schemasOf>[0],
): ReadonlyMap<MessageType, v.GenericSchema> =>
  new Map<MessageType, v.GenericSchema>([
    ...table.roomSchemas,
    ...Object.entries(schemasOf(protocol)),
  ]);
