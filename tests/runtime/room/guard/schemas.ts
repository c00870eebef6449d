import type * as v from 'valibot';
import {
  epochMessageSchemasOf,
  type MessageTable,
  type MessageType,
} from '#runtime/room/guard/message-table.ts';

/** By type: the schema of every row that has one, in an epoch of `protocol`. */
export const allMessageSchemasOf = (
  table: MessageTable,
  protocol: Parameters<typeof epochMessageSchemasOf>[0],
): ReadonlyMap<MessageType, v.GenericSchema> =>
  new Map<MessageType, v.GenericSchema>([
    ...table.roomSchemas,
    ...Object.entries(epochMessageSchemasOf(protocol)),
  ]);
