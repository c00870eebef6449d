/**
 * The random numbers of a simulated world. Each part has its own generator, named by a path below the seed, so an extra
 * draw in one part does not change another.
 */
import { xoroshiro128plus } from 'pure-rand/generator/xoroshiro128plus';

const quantileCount = 1_024;
const quantileUnit = 4_096;
/**
 * Quantiles of the exponential distribution with mean {@link quantileUnit}, rounded to hide differences of `Math.log`.
 */
const quantiles = Array.from({ length: quantileCount }, (_, i) =>
  Math.round(-Math.log((i + 0.5) / quantileCount) * quantileUnit),
);

export class SeededRandom {
  #generator: ReturnType<typeof xoroshiro128plus>;

  constructor(seed: number, path: string) {
    this.#generator = xoroshiro128plus(hash(seed, path));
    // Skip the first draws, which still resemble the seed.
    for (let i = 0; i < 4; i++) this.#generator.next();
  }

  /** A generator that draws the same numbers from now on. */
  clone(): SeededRandom {
    const copy = new SeededRandom(0, '');
    copy.#generator = this.#generator.clone();
    return copy;
  }

  /** Uniform over the 32-bit unsigned integers. */
  next(): number {
    return this.#generator.next() >>> 0;
  }

  /** Uniform over the integers in [min, max]. */
  between(min: number, max: number): number {
    return min + (this.next() % (max - min + 1));
  }

  /** True in `perMille` of 1,000 cases. Draws nothing if `perMille` is 0. */
  chance(perMille: number): boolean {
    return perMille > 0 && this.next() % 1_000 < perMille;
  }

  /** An integer from the exponential distribution; at most 7.6 times the mean. */
  exponential(mean: number): number {
    if (mean === 0) return 0;
    const quantile = quantiles[this.next() >>> 22] as number;
    return Math.floor((mean * quantile) / quantileUnit);
  }

  /** One of `list`, which must not be empty. */
  pick<T>(list: readonly T[]): T {
    return list[this.next() % list.length] as T;
  }

  shuffle<T>(list: readonly T[]): T[] {
    const shuffled = [...list];
    for (let i = shuffled.length - 1; i > 0; i--) {
      const j = this.between(0, i);
      [shuffled[i], shuffled[j]] = [shuffled[j] as T, shuffled[i] as T];
    }
    return shuffled;
  }
}

/** A 32-bit unsigned integer that depends only on `seed` and `path`. */
export const drawAt = (seed: number, path: string): number => hash(seed, path) >>> 0;

/** How long {@link timeSeededRandom} keeps returning the same number. */
const steadyTicks = 256;

/** Random 32-bit unsigned integers that depend on the time, not on how many were drawn before. */
export function timeSeededRandom(
  seed: number,
  path: string,
  now: () => number,
): Pick<SeededRandom, 'next'> {
  const base = hash(seed, path);
  return { next: () => hash(base + Math.floor(now() / steadyTicks), '') >>> 0 };
}

/** FNV-1a of the path, then the finalizer of MurmurHash3, so that every input bit affects every bit of the result. */
function hash(seed: number, path: string): number {
  let h = 0x811c9dc5 ^ seed ^ Math.floor(seed / 2 ** 32);
  for (let i = 0; i < path.length; i++) h = Math.imul(h ^ path.charCodeAt(i), 0x01000193);
  h = Math.imul(h ^ (h >>> 16), 0x85ebca6b);
  h = Math.imul(h ^ (h >>> 13), 0xc2b2ae35);
  return h ^ (h >>> 16);
}
