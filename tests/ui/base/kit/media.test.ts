import { expect, test } from 'vitest';
import { expandMedia, media } from '#ui/base/kit/styles/media.ts';

test('a name becomes the query that scripts use, and other conditions stay', () => {
  expect(expandMedia('(--phone)')).toBe(media.phone);
  expect(expandMedia('(pointer: fine) and (--narrow)')).toBe(`(pointer: fine) and ${media.narrow}`);
});

test('an unknown name fails the build', () => {
  expect(() => expandMedia('(--tablet)')).toThrow('There is no media query (--tablet).');
});

test('a list cannot be combined, because the other condition would hold for only one of its queries', () => {
  expect(() => expandMedia('(pointer: fine) and (--phone)')).toThrow('cannot be combined');
});
