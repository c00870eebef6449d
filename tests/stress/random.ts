/**
 * Random numbers from a seed. The same seed gives the same draws, but the machine's timing differs, and so do the runs.
 */
import { uniformInt } from 'pure-rand/distribution/uniformInt';
import { xoroshiro128plus } from 'pure-rand/generator/xoroshiro128plus';

const resolution = 2 ** 30;

export class SeededRandom {
  readonly #generator;
  readonly seed: number;

  constructor(seed: number) {
    this.seed = seed;
    this.#generator = xoroshiro128plus(seed);
  }

  /** A separate generator for work that runs in parallel. */
  fork(): SeededRandom {
    return new SeededRandom(this.whole(0, resolution - 1));
  }

  /** In [0, 1). */
  unit(): number {
    return uniformInt(this.#generator, 0, resolution - 1) / resolution;
  }

  between(min: number, max: number): number {
    return min + (max - min) * this.unit();
  }

  chance(share: number): boolean {
    return this.unit() < share;
  }

  /** An integer in [min, max]. */
  whole(min: number, max: number): number {
    return uniformInt(this.#generator, min, max);
  }

  /** `count` different elements, or all there are, in random order. */
  some<T>(list: readonly T[], count: number): T[] {
    const left = [...list];
    const drawn: T[] = [];
    while (drawn.length < count && left.length > 0) {
      drawn.push(...left.splice(this.whole(0, left.length - 1), 1));
    }
    return drawn;
  }
}
