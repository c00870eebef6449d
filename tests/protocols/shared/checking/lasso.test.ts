/** Runs that return to an earlier state. */
import { expect, test } from 'vitest';
import { findLasso } from '#protocols/shared/checking/lasso.ts';

const run = (...states: (string | null)[]) => {
  let round = 0;
  return () => states[round++] ?? null;
};

test('a repeated state starts a loop, and everything before it is the stem', () => {
  expect(findLasso(run('a', 'b', 'c', 'd', 'b'), 10)).toEqual({ stem: 1, loop: 3 });
  expect(findLasso(run('a', 'a'), 10)).toEqual({ stem: 0, loop: 1 });
});

test('no lasso in a run that ends, or that is stopped before a state repeats', () => {
  expect(findLasso(run('a', 'b', null), 10)).toBeNull();
  expect(findLasso(run('a', 'b', 'c', 'a'), 3)).toBeNull();
});
