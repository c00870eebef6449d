/**
 * The three sizes of the test suite. `npm test` uses *quick*, `npm run test:all` uses *full*, and its option
 * `--release` uses *release*. The runner sets SYNOD_TEST_SIZE; without that, the size is full.
 */

// A browser has no `process`, so tests in a page have only their full size.
const chosen = globalThis.process?.env['SYNOD_TEST_SIZE'];

/** For a slow test that has no smaller size, because it needs a long run, waits for a real timeout, fills a limit or starts a process. */
export const isFullSize = chosen !== 'quick';

/** For a load scenario: what other tests check too, but with as many people or bytes as a room allows. */
export const isReleaseSize = chosen === 'release';

interface Sizes<T> {
  readonly quick: T;
  readonly full: T;
  /** By default, the same as `full`. */
  readonly release?: T;
}

/**
 * Chooses how much a slow test does: `bySuiteSize({ quick: 3, full: 40 })` seeds, for example.
 *
 * All sizes make the same assertions, and the test must be able to fail at each. So a quick size keeps the cases at
 * the bounds, and a search for a planted bug starts at a seed that is known to find it.
 */
export function bySuiteSize<T>({ quick, full, release = full }: Sizes<T>): T {
  if (isReleaseSize) return release;
  return isFullSize ? full : quick;
}
