/** Digests of texts, compared with the platform's SHA-256, and the map with a digest. */
import { createHash } from 'node:crypto';
import { describe, expect, test } from 'vitest';
import { writeHex } from '#protocols/shared/kit/encoding/binary-blocks.ts';
import { DigestedMap, taggedHasher, sha256Hex } from '#protocols/shared/kit/encoding/digest.ts';

describe('the digest of a text', () => {
  // Lengths around a 64-byte block, around the space for the length field, and around the size of the shared buffer.
  const lengths = [0, 1, 55, 56, 63, 64, 65, 119, 120, 4_095, 4_096, 4_097, 10_000];

  test.each(lengths)('is SHA-256, of %i characters', (length) => {
    for (const character of ['a', 'é', '漢']) {
      const text = character.repeat(length);
      expect(sha256Hex(text)).toBe(createHash('sha256').update(text).digest('hex'));
    }
  });
});

describe('the digest over what is written', () => {
  const sha256 = (...parts: readonly Uint8Array[]) => {
    const hash = createHash('sha256');
    for (const part of parts) hash.update(part);
    return hash.digest();
  };
  /** BIP 340: SHA256(SHA256(tag) || SHA256(tag) || x). */
  const tagged = (tag: string, x: Uint8Array) => {
    const half = sha256(Buffer.from(tag));
    return sha256(half, half, x).toString('hex');
  };

  test('is a tagged hash, two hex digits to a byte', () => {
    const digestOf = taggedHasher('tag', (out, digits: string) => writeHex(out, digits));
    const bytes = Buffer.from([0x00, 0xff, 0x0a, 0x9b]);
    expect(digestOf('00ff0a9b')).toBe(tagged('tag', bytes));
    expect(digestOf('00ff0a9b')).toBe(tagged('tag', bytes));
  });

  test.each([0, 55, 56, 63, 64, 100_000])('works for any length: %i bytes', (length) => {
    const digestOf = taggedHasher('another tag', (out, bytes: Uint8Array) => out.append(bytes));
    const bytes = Buffer.alloc(length, 'z');
    expect(digestOf(bytes)).toBe(tagged('another tag', bytes));
  });
});

describe('a digested map', () => {
  test('lists its entries in the order of their keys, whatever was added or deleted', () => {
    const map = new DigestedMap();
    for (const key of ['b', 'a10', 'a2']) map.set(key, key);
    expect(map.sortedEntries().map(([key]) => key)).toEqual(['a10', 'a2', 'b']);
    map.set('b', 'again');
    map.delete('a2');
    map.set('a', 'new');
    expect(map.sortedEntries()).toEqual([
      ['a', 'new'],
      ['a10', 'a10'],
      ['b', 'again'],
    ]);
  });
});
