/** Opens a saved run in each form that people have: as Synod saved it, unpacked, or within a workshop's file. */
import { concatBytes } from '@noble/hashes/utils.js';
import { jsonTooLongError } from '#runtime/budget/bounded-json.ts';
import {
  checkTextSize,
  isGzip,
  readByteChunks,
  readTextChunks,
  type InputFile,
} from '#runtime/budget/input-file.ts';
import { IndentedJsonJoiner, jsonListProblem } from '#runtime/budget/json-lines.ts';
import { inputBudgets } from '#runtime/budget/limits.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import { gzip } from '#runtime/platform/gzip.ts';
import { FileContentError, FileTextDecoder } from '#signaling/file-text.ts';
import { describeRunProblem } from './read-run.ts';
import { readEmbeddedRun } from './workshop-file.ts';

const { bytesMax } = inputBudgets.run;
const encoder = new TextEncoder();

/**
 * Reads `file`, and returns the run compressed, as all readers of runs take it.
 * @throws OverBudgetError, FileContentError
 */
export async function readRunFile(file: InputFile): Promise<Bytes> {
  const chunks: Bytes[] = [];
  for await (const chunk of packedChunksOf(file)) chunks.push(chunk);
  return concatBytes(...chunks);
}

function packedChunksOf(file: InputFile): AsyncIterable<Bytes> {
  if (isGzip(file)) return readByteChunks(file, bytesMax);
  checkTextSize(file, bytesMax);
  const start = new FileTextDecoder(file.name, 'replace').decode(file.head).trimStart();
  // Of a workshop's file only the base64 is read, so its prose may have any bytes.
  if (start.startsWith('<')) return readEmbeddedRun(readTextChunks(file, bytesMax, 'replace'));
  if (start.startsWith('{')) return packLines(readTextChunks(file, bytesMax, 'refuse'));
  if (/^\[\s*\{/.test(start))
    throw new FileContentError(`This is no saved run as Synod reads it: ${jsonListProblem}`);
  throw new FileContentError('This is no saved run of Synod, or it is damaged.');
}

/** An editor may have added blank lines, or removed the end of the last line. */
function pack(lines: readonly string[]): Promise<Bytes> {
  const filled = lines.filter((line) => line.trim() !== '');
  return gzip([encoder.encode(filled.map((line) => `${line}\n`).join(''))]);
}

/** Makes many gzip files of whole lines, as a room does, so that a reader can start near any incarnation. */
async function* packLines(texts: AsyncIterable<string>): AsyncGenerator<Bytes> {
  const joiner = new IndentedJsonJoiner();
  let open = '';
  for await (const text of texts) {
    const end = text.lastIndexOf('\n');
    const lines = end < 0 ? [] : joiner.join((open + text.slice(0, end)).split('\n'));
    if (lines.length > 0) yield await pack(lines);
    open = end >= 0 ? text.slice(end + 1) : open + text;
    if (open.length + joiner.open.length > inputBudgets.json.charactersMax)
      throw new FileContentError(describeRunProblem(jsonTooLongError(), 0));
  }
  if (open + joiner.open !== '') yield await pack([...joiner.join([open]), joiner.end()]);
}
