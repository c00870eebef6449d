/** The two sizes of the test suite. `npm test` sets SYNOD_TEST_SIZE=quick; every other way to run a test uses the full size. */

// A browser has no `process`, so tests in a page have only their full size.
const chosen = globalThis.process?.env['SYNOD_TEST_SIZE'];

/** For a slow test that has no smaller size, because it needs a long run, waits for a real timeout, fills a limit or starts a process. */
export const isFullSize = chosen !== 'quick';

/**
 * Chooses how much a slow test does: `bySuiteSize({ quick: 3, full: 40 })` seeds, for example.
 *
 * Both sizes make the same assertions, and the test must be able to fail at either. So a quick size keeps the cases at
 * the bounds, and a search for a planted bug starts at a seed that is known to find it.
 */
export function bySuiteSize<T>({ quick, full }: { readonly quick: T; readonly full: T }): T {
  return isFullSize ? full : quick;
}
