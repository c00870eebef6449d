/** Weak tests of `code.ts`. Only `mutate.test.ts` runs them. */
import { expect, test } from 'vitest';
import { countTo, isAdult, names, twice } from './code.ts';

test('a constant', () => expect(names).toEqual(['first']));
test('far from the boundary', () => expect(isAdult(40)).toBe(true));
test('a loop', () => expect(countTo(3)).toBe(3));

let zero: number | undefined;
test('prepares the next test', () => void (zero = 0));
test('fails when it runs alone, whatever the code does', () => {
  twice(1);
  expect(zero).toBe(0);
});

test.each(['raft'])('the row of another protocol does not run', () => expect.fail());
