/**
 * Marks the strings in a schema that somebody else may have chosen, so that a room's screen can find them and moderate
 * them (T6). Any other string that reaches a screen must be from a closed set, or be made of hex digits.
 * `tests/ui/cluster/model/untrusted-text-marks.test.ts` checks that for every protocol.
 */
import * as v from 'valibot';

/**
 * - `key`, `value`: a part of a command. Its author is the nearest {@link markAsWriter} around it, or is unknown.
 * - `quoted key`, `quoted value`: a part of a command that somebody else may have written, such as the key of a `get`.
 * - `result`: a value that was read from the store. Several people may have written it.
 * - `words`: a text of the replica that reports it, such as the name of a message.
 * - `unknown`: a string from any place in a message. It may be a word of the protocol, a key or a value.
 */
export type UntrustedTextKind =
  | 'key'
  | 'value'
  | 'quoted key'
  | 'quoted value'
  | 'result'
  | 'words'
  | 'unknown';

type SchemaMark = UntrustedTextKind | 'writer';

const withMark = <T>(
  mark: SchemaMark,
  schema: v.GenericSchema<unknown, T>,
): v.GenericSchema<unknown, T> => v.pipe(schema, v.metadata({ mark }));

/** Marks a string schema, which may be nullable, as untrusted text. The result accepts the same values. */
export const untrustedText = <T>(kind: UntrustedTextKind, schema: v.GenericSchema<unknown, T>) =>
  withMark(kind, schema);

/** Marks the id of the member who wrote the commands in the same object, at any depth. */
export const markAsWriter = <T>(schema: v.GenericSchema<unknown, T>) => withMark('writer', schema);

/** The mark of `schema` itself, not of its parts. */
export const schemaMarkOf = (schema: v.GenericSchema): SchemaMark | undefined =>
  (v.getMetadata(schema) as { readonly mark?: SchemaMark }).mark;
