/** A snapshot travels in chunks of its text: the sender cuts them, and the receiver collects them in order. */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import { unicodeCheck } from '#protocols/shared/contract/service/commands.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { sliceOf } from '#protocols/shared/kit/encoding/slices.ts';

export interface Chunk {
  /** How many characters of the text come before `data`. */
  readonly offset: number;
  readonly data: string;
  /** Whether it is the last chunk. */
  readonly done: boolean;
}

/** The fields of a `Chunk`, for the schema of a message that also names its snapshot. */
export const chunkFieldSchemas = {
  offset: integerSchema,
  data: v.pipe(v.string(), v.maxLength(limits.fetchCharactersMax), unicodeCheck),
  done: v.boolean(),
};

/** The chunk of `text` that begins at `offset`. Any offset gives a chunk that passes the schema. */
export function chunkOf(text: string, offset: number, charactersMax: number): Chunk {
  const data = sliceOf(text, offset, charactersMax).toWellFormed();
  return { offset, data, done: offset + data.length >= text.length };
}

/** The text of one snapshot, as far as it has arrived. */
export interface ChunkBuffer {
  data: string;
  done: boolean;
}

/** Adds `chunk` if it is the next one, and returns whether it was. The text is bounded (K11). */
export function appendChunk(buffer: ChunkBuffer, { offset, data, done }: Chunk): boolean {
  if (buffer.done) return false;
  const isNext = offset === buffer.data.length && data !== '';
  if (!isNext) return false;
  if (offset + data.length > limits.snapshotCharactersMax) return false;
  buffer.data += data;
  buffer.done = done;
  return true;
}
