/**
 * Delta encoding: a text is deflated with the previous one, its *base*, as the dictionary. A delta is a packed message
 * (host/packing.ts), followed by the CRC-32 of its base in four bytes, little-endian. A *keyframe* has no base, and 0 there.
 */
import { concatBytes } from '@noble/hashes/utils.js';
import { isPackedPayload, packWithDictionary, unpackMessages } from '#runtime/host/wire/packing.ts';
import { crc32 } from '#runtime/tab/storage/checksum.ts';

const checksumBytes = 4;

const checksumOf = (base: Uint8Array | undefined): number => (base ? crc32(base) || 1 : 0);

/** Encodes `text` as a delta against `base`, or as a keyframe without one. Returns `null` if it is too long. */
export function encodeDelta(text: Uint8Array, base?: Uint8Array): Uint8Array | null {
  const packed = packWithDictionary(text, base);
  const checksum = new Uint8Array(checksumBytes);
  new DataView(checksum.buffer).setUint32(0, checksumOf(base), true);
  return packed && concatBytes(packed, checksum);
}

export type DecodedDelta =
  | { readonly type: 'keyframe' | 'delta'; readonly text: Uint8Array }
  | { readonly type: 'other base' }
  | { readonly type: 'malformed' };

/** Decodes a delta or keyframe. Never throws on untrusted bytes, and never produces more than `bytesMax` bytes. */
export function decodeDelta(
  delta: Uint8Array,
  base: Uint8Array | undefined,
  bytesMax: number,
): DecodedDelta {
  const packed = delta.subarray(0, -checksumBytes);
  if (!isPackedPayload(packed)) return { type: 'malformed' };
  const checksum = new DataView(delta.buffer, delta.byteOffset).getUint32(packed.length, true);
  const isKeyframe = checksum === 0;
  if (!isKeyframe && checksum !== checksumOf(base)) return { type: 'other base' };
  const unpacked = unpackMessages(packed, bytesMax, isKeyframe ? undefined : base);
  if (!unpacked.ok) return { type: 'malformed' };
  return { type: isKeyframe ? 'keyframe' : 'delta', text: unpacked.plain };
}
