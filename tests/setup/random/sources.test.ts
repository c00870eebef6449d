import { randomBytes, randomInt } from 'node:crypto';
import { ed25519 } from '@noble/curves/ed25519.js';
import * as fc from 'fast-check';
import { expect, inject, test } from 'vitest';
import { reseed } from './sources.ts';

const sources: Record<string, () => unknown> = {
  'Math.random': () => Math.random(),
  getRandomValues: () => crypto.getRandomValues(new Uint32Array(4)),
  'a new key': () => ed25519.utils.randomSecretKey(),
  randomBytes: () => randomBytes(16),
  randomInt: () => randomInt(5, 1e9),
  'fast-check': () => fc.sample(fc.string(), 10),
};

test.for(Object.entries(sources))('%s follows the seed of the run', async ([, draw], { task }) => {
  const first = await draw();
  reseed(inject('seed'), task.fullName);
  expect(await draw()).toEqual(first);
  reseed(inject('seed') + 1, task.fullName);
  expect(await draw()).not.toEqual(first);
});

test('randomInt gives every number of its range, and no other', () => {
  const drawn = (draw: () => number) => new Set(Array.from({ length: 500 }, draw));
  expect(drawn(() => randomInt(3))).toEqual(new Set([0, 1, 2]));
  expect(drawn(() => randomInt(4, 6))).toEqual(new Set([4, 5]));
});
