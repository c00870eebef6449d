import { concatBytes } from '@noble/hashes/utils.js';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { decodeDelta, encodeDelta } from '#runtime/room/traces/delta.ts';
import { present } from '../../../setup/present.ts';

const bytesMax = 80_000;
const noise = (bytes: number) => crypto.getRandomValues(new Uint8Array(bytes));

test('a delta gives the text back, also if the base is longer than the window of DEFLATE', async () => {
  const parts = [1, 2, 3, 40, 300, 2_500].map(noise);
  const texts = fc
    .array(fc.constantFrom(...parts), { minLength: 1, maxLength: 120, size: 'max' })
    .map((some) => concatBytes(...some).subarray(0, bytesMax));
  await fc.assert(
    fc.property(texts, texts, (base, text) => {
      const decoded = decodeDelta(present(encodeDelta(text, base)), base, bytesMax);
      expect(decoded.type === 'delta' && Buffer.compare(decoded.text, text)).toBe(0);
    }),
    { numRuns: 300 },
  );
});

test('a delta is short and needs its own base; a keyframe needs none', () => {
  const base = noise(2_000);
  const text = concatBytes(base, noise(5));
  const delta = present(encodeDelta(text, base));
  expect(delta.length).toBeLessThan(60);
  for (const other of [undefined, text]) {
    expect(decodeDelta(delta, other, bytesMax)).toEqual({ type: 'other base' });
    expect(decodeDelta(present(encodeDelta(text)), other, bytesMax)).toEqual({
      type: 'keyframe',
      text,
    });
  }
});

test('a text that does not fit a packed message has no delta', () => {
  expect(encodeDelta(noise(40_000))).toBeNull();
});

test('[T3] a keyframe that is too large or cut short is malformed', () => {
  const keyframe = present(encodeDelta(noise(1_000)));
  expect(decodeDelta(keyframe, undefined, 999)).toEqual({ type: 'malformed' });
  for (const length of [0, 1, 4, 5, 6, 500]) {
    const cut = concatBytes(keyframe.subarray(0, length), new Uint8Array(4));
    expect(decodeDelta(cut, undefined, bytesMax)).toEqual({ type: 'malformed' });
  }
});
