/** Two checksums: CRC-32 for bytes (IEEE 802.3, reflected 0xEDB88320, as in zlib), and a fast one for JSON values. */
import crc from 'crc-32';

/** The CRC-32 of the UTF-8 bytes of `text`. The text must have no lone surrogates; JSON text never has any. */
export const crc32OfText = (text: string): number => crc.str(text) >>> 0;

/** The CRC-32 as an unsigned integer. It detects any single burst error of up to 32 bits, but not tampering. */
export const crc32 = (bytes: Uint8Array): number => crc.buf(bytes) >>> 0;

/**
 * A checksum that is equal for values with equal JSON. It detects mistakes, not tampering. It has 30 bits, because
 * browsers allocate larger numbers on the heap.
 */
export const checksumOfValue = (value: unknown): number => withValue(1, value);

function mix(sum: number, word: number): number {
  const product = Math.imul(sum ^ word, 0x9e3779b1) & 0x3fffffff;
  return product ^ (product >>> 15);
}

/** Hashes `text` with FNV-1a, truncated to 30 bits. */
function sumOfText(text: string): number {
  const { length } = text;
  let sum = 0x811c9dc5 | 0;
  for (let i = 0; i < length; i++) sum = Math.imul(sum ^ text.charCodeAt(i), 0x01000193);
  return sum & 0x3fffffff;
}

/** A cache of the checksums of short strings, indexed by length and first letter, because field names and ids repeat. */
const known = Array.from({ length: 2_048 }, () => ({ text: '', sum: sumOfText('') }));

function withText(sum: number, text: string): number {
  const { length } = text;
  const last = length > 0 && length < 64 && known[32 * length + (text.charCodeAt(0) & 31)];
  if (!last) return mix(sum, sumOfText(text));
  if (last.text !== text) {
    last.text = text;
    last.sum = sumOfText(text);
  }
  return mix(sum, last.sum);
}

/** Mixes `value` into `sum`. The negative constants are type tags. */
function withValue(sum: number, value: unknown): number {
  if (typeof value === 'string') return withText(sum, value);
  if (typeof value === 'number' && Number.isFinite(value)) {
    return (value & 0x3fffffff) === value
      ? mix(mix(sum, -1), value)
      : withText(mix(sum, -2), `${value}`);
  }
  if (typeof value === 'boolean') return mix(sum, value ? -3 : -4);
  if (typeof value !== 'object' || value === null) return mix(sum, -5);
  if (Array.isArray(value)) {
    sum = mix(sum, -6);
    for (let i = 0; i < value.length; i++) sum = withValue(sum, value[i]);
  } else {
    sum = mix(sum, -7);
    for (const key in value) {
      const part = (value as Record<string, unknown>)[key];
      if (part !== undefined) sum = withValue(withText(sum, key), part);
    }
  }
  return mix(sum, -8);
}
