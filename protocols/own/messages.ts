/** The messages of students' files. They are fixed, because checkers read them and different files must work together. */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import { limits } from '#protocols/shared/contract/limits.ts';

/** A client's request as JSON. Escapes can make each character of its key and its two values six times as long. */
const commandCharactersMax = 6 * (limits.keyCharactersMax + 2 * limits.valueCharactersMax) + 1_024;

export const ownCommandSchema = v.nullable(v.pipe(v.string(), v.maxLength(commandCharactersMax)));
export const ownEntrySchema = v.strictObject({ term: integerSchema, command: ownCommandSchema });

/** The schema of the messages that students' files exchange. `api.d.ts` explains the fields. */
export const ownMessageSchema = v.variant('type', [
  v.strictObject({
    type: v.literal('RequestVote'),
    term: integerSchema,
    lastLogIndex: integerSchema,
    lastLogTerm: integerSchema,
  }),
  v.strictObject({ type: v.literal('Vote'), term: integerSchema, granted: v.boolean() }),
  v.strictObject({
    type: v.literal('Append'),
    term: integerSchema,
    prevLogIndex: integerSchema,
    prevLogTerm: integerSchema,
    entries: v.pipe(v.array(ownEntrySchema), v.maxLength(limits.entriesPerAppendMax)),
    leaderCommit: integerSchema,
  }),
  v.strictObject({
    type: v.literal('Appended'),
    term: integerSchema,
    success: v.boolean(),
    matchIndex: integerSchema,
  }),
]);

export type OwnEntry = v.InferOutput<typeof ownEntrySchema>;
export type OwnMessage = v.InferOutput<typeof ownMessageSchema>;
