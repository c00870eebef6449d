/** Reads a user's file within a limit, in the same way in a page and on the command line. */
import {
  byteOrderMarkBytesMax,
  encodingOf,
  FileContentError,
  FileTextDecoder,
  type InvalidBytes,
} from '#signaling/file-text.ts';
import { formatBytes, inputBudgets, OverBudgetError } from './limits.ts';

type Bytes = Uint8Array<ArrayBuffer>;

/** A file of which only the first chunk has been read. */
export interface InputFile {
  /** The subject of an error's sentence: a path, or "The file". */
  readonly name: string;
  /** In bytes; 0 if it is unknown, as for a pipe. */
  readonly size: number;
  /** The first chunk. */
  readonly head: Bytes;
  /** The further chunks. They can be read only once. */
  readonly rest: AsyncIterable<Bytes>;
}

/** The size of a file's chunks. Only the last one may be smaller. */
export const chunkBytes = 262_144;

/** Reads the first of `chunks`. */
export async function inputFileOf(
  name: string,
  size: number,
  chunks: AsyncIterableIterator<Bytes>,
): Promise<InputFile> {
  const first = await chunks.next();
  return { name, size, head: first.done ? new Uint8Array() : first.value, rest: chunks };
}

/** Opens a file that the user has chosen or dropped. Reading it rejects once `signal` is aborted. */
export function openBlob(blob: Blob, signal?: AbortSignal): Promise<InputFile> {
  async function* chunks(): AsyncGenerator<Bytes> {
    for (let at = 0; at < blob.size; at += chunkBytes) {
      const chunk = await blob.slice(at, at + chunkBytes).arrayBuffer();
      signal?.throwIfAborted();
      yield new Uint8Array(chunk);
    }
  }
  return inputFileOf('The file', blob.size, chunks());
}

/** Whether the file begins with the magic number of gzip (RFC 1952). */
export const isGzip = ({ head }: InputFile): boolean => head[0] === 0x1f && head[1] === 0x8b;

const tooLargeError = ({ name }: InputFile, bytesMax: number): OverBudgetError =>
  new OverBudgetError(`${name} is larger than ${formatBytes(bytesMax)}.`);

async function* chunksOf({ head, rest }: InputFile): AsyncGenerator<Bytes> {
  yield head;
  yield* rest;
}

/** @throws OverBudgetError if the file has more than `bytesMax`; before any chunk, if its size is known */
export async function* readByteChunks(file: InputFile, bytesMax: number): AsyncGenerator<Bytes> {
  if (file.size > bytesMax) throw tooLargeError(file, bytesMax);
  let bytes = 0;
  for await (const chunk of chunksOf(file)) {
    bytes += chunk.length;
    if (bytes > bytesMax) throw tooLargeError(file, bytesMax);
    yield chunk;
  }
}

const carriageReturn = 0x0d;

/**
 * Refuses a file whose size alone shows that its text is too long. UTF-16 and CRLF can each double a text's size.
 * @throws OverBudgetError
 */
export function checkTextSize(file: InputFile, bytesMax: number): void {
  const { head, size } = file;
  const encodingFactor = encodingOf(head) === 'utf-8' ? 1 : 2;
  const lineEndFactor = head.includes(carriageReturn) ? 2 : 1;
  if (size > encodingFactor * lineEndFactor * bytesMax + byteOrderMarkBytesMax)
    throw tooLargeError(file, bytesMax);
}

const encoder = new TextEncoder();

/**
 * Yields the file's text in pieces. Its lines end with LF.
 * @param bytesMax counts the text in UTF-8, so that it does not matter how the file was saved
 * @throws OverBudgetError, FileContentError
 */
export async function* readTextChunks(
  file: InputFile,
  bytesMax: number,
  invalidBytes: InvalidBytes,
): AsyncGenerator<string> {
  checkTextSize(file, bytesMax);
  const decoder = new FileTextDecoder(file.name, invalidBytes);
  let bytes = 0;
  let hasNul = false;
  function counted(text: string): string {
    bytes += encoder.encode(text).length;
    if (bytes > bytesMax) throw tooLargeError(file, bytesMax);
    hasNul ||= text.includes('\0');
    return text;
  }
  for await (const chunk of chunksOf(file)) yield counted(decoder.decode(chunk, { stream: true }));
  yield counted(decoder.decode());
  if (hasNul) {
    throw new FileContentError(
      `${file.name} is no text, or it is UTF-16 without a byte order mark. Save it as plain text in UTF-8.`,
    );
  }
}

/** The whole text of {@link readTextChunks}. */
export async function readText(
  file: InputFile,
  bytesMax: number,
  invalidBytes: InvalidBytes,
): Promise<string> {
  let text = '';
  for await (const piece of readTextChunks(file, bytesMax, invalidBytes)) text += piece;
  return text;
}

/** Reads a student's Raft or lie. A comment may have invalid bytes; in the code, the parser reports them. */
export const readSourceText = (file: InputFile): Promise<string> =>
  readText(file, inputBudgets.sourceFile.bytesMax, 'replace');
