/** Seeds all that a test draws: fast-check, `Math.random` and `crypto.getRandomValues`. `node-sources.ts` adds `node:crypto`. */
import { sha256 } from '@noble/hashes/sha2.js';
import { utf8ToBytes } from '@noble/hashes/utils.js';
import * as fc from 'fast-check';
import { uniformFloat64 } from 'pure-rand/distribution/uniformFloat64';
import { uniformInt } from 'pure-rand/distribution/uniformInt';
import { xoroshiro128plus } from 'pure-rand/generator/xoroshiro128plus';

type Generator = ReturnType<typeof xoroshiro128plus>;

let current = '';
const generators = new Map<string, Generator>();

/** Each source has a generator of its own. So a timer that draws a pause does not change the next key. */
export function randomGeneratorOf(source: string): Generator {
  const known = generators.get(source);
  if (known) return known;
  const digest = sha256(utf8ToBytes(`${current} ${source}`));
  const generator = xoroshiro128plus(new DataView(digest.buffer).getInt32(0));
  generators.set(source, generator);
  return generator;
}

export function fillRandom<View extends ArrayBufferView>(source: string, view: View): View {
  const generator = randomGeneratorOf(source);
  const bytes = new Uint8Array(view.buffer, view.byteOffset, view.byteLength);
  for (let i = 0; i < bytes.length; i += 1) bytes[i] = uniformInt(generator, 0, 255);
  return view;
}

/** From now on, all draws follow from `seed` and `testName`. So a test draws the same alone as among all others. */
export function reseed(seed: number, testName: string): void {
  current = `${seed} ${testName}`;
  generators.clear();
  fc.configureGlobal({ seed });
}

Math.random = () => uniformFloat64(randomGeneratorOf('Math.random'));
Object.assign(globalThis.crypto, {
  getRandomValues: (view: ArrayBufferView) => fillRandom('getRandomValues', view),
});
