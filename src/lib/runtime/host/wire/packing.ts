/**
 * Compresses long messages. Each packet of a data channel costs about 100 us of processor time, whatever its size. The
 * JSON of 64 log entries fills ten packets plain, but only one when deflated (970 of 10,200 bytes, 0.2 ms; measured
 * with fflate 0.8.3 at level 1).
 *
 * | bytes | of a packed message |
 * |---|---|
 * | 0 | zero; any other first byte means a plain message |
 * | 1–4 | its plain length in bytes, little-endian |
 * | 5– | one block of raw DEFLATE (RFC 1951), at most {@link deflatedBytesMax} |
 */
import { deflateSync, inflateSync } from 'fflate';

type Bytes = Uint8Array<ArrayBuffer>;

/** Messages up to this size fit one packet as they are: SCTP packets hold at most 1,200 bytes with headers. */
const plainBytesMax = 1_100;
/**
 * Messages whose deflated form is longer than this are sent plain. A liar's bytes may inflate to 1,032 times their
 * size, whatever length they announce. They are refused, but inflating them takes time: about 40 ms with this bound.
 * A large cluster's NEW-VIEW must stay below it: plain, it is eight times as long.
 */
const deflatedBytesMax = 32_768;
const mark = 0;
const headBytes = 5;

const encoder = new TextEncoder();

/**
 * Compresses `plain` if it is long and compression makes it shorter.
 * @param plain must not begin with a zero byte, which marks compressed messages.
 */
export function packMessages(plain: Bytes): Bytes {
  if (plain.byteLength <= plainBytesMax) return plain;
  const packed = withHead(plain, deflateSync(plain, { level: 1 }));
  return packed && packed.byteLength < plain.byteLength ? packed : plain;
}

/**
 * Compresses a message, however short, using the last 32 KiB of `dictionary`. Returns `null` if the result is too long.
 * DEFLATE levels below 6 miss long matches in the dictionary; higher ones take up to 100 ms on values that a guest has
 * crafted.
 */
export function packWithDictionary(plain: Uint8Array, dictionary?: Uint8Array): Bytes | null {
  return withHead(plain, deflateSync(plain, { level: 6, ...(dictionary && { dictionary }) }));
}

function withHead(plain: Uint8Array, body: Uint8Array): Bytes | null {
  if (!isSmallBlock(body)) return null;
  const packed = new Uint8Array(headBytes + body.byteLength);
  packed[0] = mark;
  new DataView(packed.buffer).setUint32(1, plain.byteLength, true);
  packed.set(body, headBytes);
  return packed;
}

/**
 * Encodes `text` as UTF-8, and compresses it if it is long.
 * @param text must be well-formed Unicode and must not begin with U+0000. JSON meets both conditions.
 */
export function packText(text: string): Bytes {
  return packMessages(encoder.encode(text));
}

/** The unpacked message, or an error. Never creates more than `bytesMax` bytes. */
export function unpackMessages(
  bytes: Uint8Array,
  bytesMax: number,
  dictionary?: Uint8Array,
):
  | { readonly ok: true; readonly plain: Uint8Array }
  | { readonly ok: false; readonly error: 'too large' | 'damaged' } {
  const size = unpackedSizeOf(bytes);
  if (size > bytesMax) return { ok: false, error: 'too large' };
  if (!isPackedPayload(bytes)) return { ok: true, plain: bytes };
  try {
    return { ok: true, plain: inflate(bytes.subarray(headBytes), size, dictionary) };
  } catch {
    return { ok: false, error: 'damaged' };
  }
}

export const isPackedPayload = (bytes: Uint8Array): boolean => bytes[0] === mark;

/** The uncompressed length that the message's header claims; 0 if the header is incomplete. */
export function unpackedSizeOf(bytes: Uint8Array): number {
  if (!isPackedPayload(bytes)) return bytes.byteLength;
  if (bytes.byteLength < headBytes) return 0;
  return new DataView(bytes.buffer, bytes.byteOffset).getUint32(1, true);
}

/** Whether `body` is one small DEFLATE block; bit 0 marks the final block. Many blocks would each cost a Huffman table. */
function isSmallBlock(body: Uint8Array): boolean {
  return body.byteLength <= deflatedBytesMax && ((body[0] ?? 0) & 1) === 1;
}

function inflate(body: Uint8Array, size: number, dictionary?: Uint8Array): Uint8Array {
  if (!isSmallBlock(body)) throw new RangeError('empty, too long, or several blocks');
  // The buffer has one extra byte, to detect a message that is longer than its header says.
  const plain = inflateSync(body, {
    out: new Uint8Array(size + 1),
    ...(dictionary && { dictionary }),
  });
  if (plain.byteLength !== size) throw new RangeError('not as long as announced');
  return plain;
}
