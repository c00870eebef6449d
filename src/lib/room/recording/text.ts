/** The text of recordings: lines of JSON, compressed with gzip. Several gzip files after each other are one, too. */
import { Gunzip } from 'fflate';

/** Compressed bytes that are read at once. They may expand to a thousand times as many. */
const sliceBytes = 16_384;
/** A replica's whole disk is one line. Without this limit, a small file could fill the memory. */
const lineCharactersMax = 268_435_456;

export type Bytes = Uint8Array<ArrayBuffer>;

const encoder = new TextEncoder();

export const textOf = (value: unknown): string => `${JSON.stringify(value)}\n`;
export const lineOf = (value: unknown): Bytes => encoder.encode(textOf(value));

export async function joined(parts: Bytes[]): Promise<Bytes> {
  return new Uint8Array(await new Blob(parts).arrayBuffer());
}

export async function gzip(text: Bytes[]): Promise<Bytes> {
  // To create a Blob, the page would wait for the browser's main process.
  const plain = new ReadableStream<BufferSource>({
    start(stream) {
      for (const piece of text) stream.enqueue(piece);
      stream.close();
    },
  });
  const packed = new Response(plain.pipeThrough(new CompressionStream('gzip')));
  return new Uint8Array(await packed.arrayBuffer());
}

/** How long a page may be busy before it draws and answers again, in ms. */
const busyMsMax = 40;

/** Creates a function for long loops: it lets the page do its other work when that is due. */
export function pauses(): () => Promise<void> {
  let pausedAt = performance.now();
  return async () => {
    if (performance.now() - pausedAt < busyMsMax) return;
    await new Promise((resolve) => setTimeout(resolve));
    pausedAt = performance.now();
  };
}

export interface Slice {
  /** The lines that end in this slice, parsed. */
  readonly lines: readonly unknown[];
  /** How many of the compressed bytes have been read. */
  readonly read: number;
  /** Where the gzip file with these lines begins: the text can be read from there, too. */
  readonly start: number;
}

/** Reads `packed` in small slices, from the gzip file that begins at `start`. Throws if it is no such text. */
export function* readLines(packed: Bytes, start = 0): Generator<Slice> {
  const decoder = new TextDecoder('utf-8', { fatal: true });
  const slices: Slice[] = [];
  let [text, read, from] = ['', start, start];
  const cut = (): void => {
    const lines = text.split('\n');
    text = lines.pop() ?? '';
    slices.push({ lines: lines.map((line) => JSON.parse(line) as unknown), read, start: from });
  };
  const gunzip = new Gunzip((plain) => (text += decoder.decode(plain, { stream: true })));
  gunzip.onmember = (offset) => {
    cut();
    from = start + offset;
  };
  while (read < packed.byteLength) {
    const slice = packed.subarray(read, read + sliceBytes);
    read += slice.byteLength;
    gunzip.push(slice, read === packed.byteLength);
    if (text.length > lineCharactersMax) throw new Error('a line is too long');
    cut();
    yield* slices.splice(0);
  }
  if (text !== '') throw new Error('the end is missing');
}
