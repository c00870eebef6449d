/** Reads and writes recordings: lines of JSON, compressed with gzip. Concatenated gzip files are a valid gzip file. */
import { Gunzip } from 'fflate';
import { jsonTooLongError } from '#runtime/budget/bounded-json.ts';
import { IndentedJsonJoiner } from '#runtime/budget/json-lines.ts';
import { inputBudgets, OverBudgetError } from '#runtime/budget/limits.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import { FileTextDecoder } from '#signaling/file-text.ts';

/** Compressed bytes that are read at once. They may expand to a thousand times as many. */
const sliceBytes = 8_192;

/** So many lines of an indented object count as one towards the limit on lines. */
const indentedLinesPerLine = 8;

const encoder = new TextEncoder();

export const toJsonLine = (value: unknown): string => `${JSON.stringify(value)}\n`;
export const encodeJsonLine = (value: unknown): Bytes => encoder.encode(toJsonLine(value));

export async function concatChunks(chunks: Bytes[]): Promise<Bytes> {
  return new Uint8Array(await new Blob(chunks).arrayBuffer());
}

export interface LineBatch {
  /** The lines that end in this slice. */
  readonly lines: readonly string[];
  /** How many of the compressed bytes have been read. */
  readonly read: number;
  /** The offset of the concatenated gzip file that contains these lines. Decompression can also start there. */
  readonly start: number;
}

/**
 * Reads `packed` in small slices, from the gzip file that begins at `start`.
 *
 * @throws OverBudgetError, or another error if it is no such text
 */
export function* readGzipLines(packed: Bytes, start = 0): Generator<LineBatch> {
  const decoder = new FileTextDecoder('The file', 'refuse');
  const joiner = new IndentedJsonJoiner();
  const slices: LineBatch[] = [];
  let read = start;
  let from = start;
  /** `open` is an unfinished line, and `fresh` is the text decompressed since the last call of `cut`. */
  let open = '';
  let fresh = '';
  let textAt = start;
  let count = 0;
  const cut = (): void => {
    const lines = fresh.split('\n');
    if (fresh !== '') textAt = read;
    lines[0] = open + lines[0];
    fresh = '';
    open = lines.pop() ?? '';
    const whole = joiner.join(lines);
    count += Math.max(whole.length, lines.length / indentedLinesPerLine);
    slices.push({ lines: whole, read, start: from });
  };
  const gunzip = new Gunzip((plain) => (fresh += decoder.decode(plain, { stream: true })));
  gunzip.onmember = (offset) => {
    cut();
    from = start + offset;
  };
  const { lines, emptyBytesMax } = inputBudgets.run;
  while (read < packed.byteLength) {
    const slice = packed.subarray(read, read + sliceBytes);
    read += slice.byteLength;
    gunzip.push(slice, read === packed.byteLength);
    cut();
    if (open.length + joiner.open.length > inputBudgets.json.charactersMax)
      throw jsonTooLongError();
    if (read - textAt > emptyBytesMax) throw new Error('a part of it has no text');
    if (count > lines.count + lines.perByte * read) {
      throw new OverBudgetError('it has far more lines than a run of its size');
    }
    yield* slices.splice(0);
  }
  if (open + joiner.open !== '') throw new Error('the end is missing');
}
