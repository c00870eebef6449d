/** Opens the files that a command reads. A pipe or a device, such as `/dev/stdin`, works like a file. */
import { constants } from 'node:fs';
import { open, type FileHandle } from 'node:fs/promises';
import { pipeline } from 'node:stream';
import { createGunzip } from 'node:zlib';
import {
  chunkBytes,
  inputFileOf,
  isGzip,
  readByteChunks,
  readText,
  type InputFile,
} from '#runtime/budget/input-file.ts';
import { BadArgumentsError } from './command-support.ts';

type Bytes = Uint8Array<ArrayBuffer>;

export const unreadableFileError = (file: string, cause: unknown): BadArgumentsError =>
  new BadArgumentsError(`${file} cannot be read: ${(cause as Error).message}`);

/** Fills each chunk, because one read of a pipe may return a single byte. */
async function* chunksOf(handle: FileHandle): AsyncGenerator<Bytes> {
  for (let filled = chunkBytes; filled === chunkBytes;) {
    const chunk = new Uint8Array(chunkBytes);
    filled = 0;
    for (let read = -1; read !== 0 && filled < chunkBytes; filled += read)
      read = (await handle.read(chunk, filled, chunkBytes - filled)).bytesRead;
    yield chunk.subarray(0, filled);
  }
}

/**
 * Opens the file at `path`, gives it to `read`, and closes it.
 * @param flags as for `open`
 * @throws BadArgumentsError if it cannot be read, or what `read` throws
 */
export async function withFile<T>(
  path: string,
  read: (file: InputFile) => Promise<T>,
  flags = constants.O_RDONLY,
): Promise<T> {
  let handle: FileHandle | undefined;
  try {
    handle = await open(path, flags);
    const { size } = await handle.stat();
    return await read(await inputFileOf(path, size, chunksOf(handle)));
  } catch (error) {
    // The errors of the system and of zlib have a number.
    throw error instanceof Error && 'errno' in error ? unreadableFileError(path, error) : error;
  } finally {
    await handle?.close();
  }
}

function gunzip(file: InputFile, bytesMax: number): Promise<InputFile> {
  // An error of either stream reaches the reader of the last one.
  const plain = pipeline(readByteChunks(file, bytesMax), createGunzip(), () => undefined);
  return inputFileOf(file.name, 0, plain[Symbol.asyncIterator]());
}

/**
 * Reads the text of a script or a transcript, which may be compressed with gzip.
 * @throws BadArgumentsError, OverBudgetError, FileContentError
 */
export const readDataFile = (path: string, bytesMax: number): Promise<string> =>
  withFile(path, async (file) =>
    readText(isGzip(file) ? await gunzip(file, bytesMax) : file, bytesMax, 'refuse'),
  );
