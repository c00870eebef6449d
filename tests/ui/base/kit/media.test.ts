import { expect, test } from 'vitest';
import { expandMediaQueries, media } from '#ui/base/kit/styles/media.ts';

test('a name becomes the query that scripts use, and other conditions stay', () => {
  expect(expandMediaQueries('(--phone)')).toBe(media.phone);
  expect(expandMediaQueries('(pointer: fine) and (--narrow)')).toBe(
    `(pointer: fine) and ${media.narrow}`,
  );
});

test('an unknown name fails the build', () => {
  expect(() => expandMediaQueries('(--tablet)')).toThrow('There is no media query (--tablet).');
});

test('a list cannot be combined, because the other condition would hold for only one of its queries', () => {
  expect(() => expandMediaQueries('(pointer: fine) and (--phone)')).toThrow('cannot be combined');
});
