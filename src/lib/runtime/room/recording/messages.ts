/** The room messages by which a facilitator fetches another member's recordings. */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';

/** Bytes in one chunk of a recording, as members send it to each other. */
export const recordingChunkBytesMax = 131_072;

/** Asks for the receiver's recordings, from byte `first` on. */
export const recordingWantedSchema = v.strictObject({
  type: v.literal('recordingWanted'),
  first: integerSchema,
});

/** A chunk of the sender's recordings. */
export const recordingSchema = v.strictObject({
  type: v.literal('recording'),
  first: integerSchema,
  total: integerSchema,
  /** Two hex digits for each byte. */
  bytes: v.pipe(
    v.string(),
    v.maxLength(2 * recordingChunkBytesMax),
    v.regex(/^[0-9a-f]*$/),
    v.check(({ length }) => length % 2 === 0, 'half a byte'),
  ),
});
export type RecordingMessage =
  | v.InferOutput<typeof recordingWantedSchema>
  | v.InferOutput<typeof recordingSchema>;
