import { expect, it } from 'vitest';
import { eraColour } from '#ui/base/kit/graphics/colours.ts';
import { formatLastSeen } from '#ui/base/kit/text/amounts.ts';
import { formatDuration, formatLatency } from '#ui/base/kit/text/durations.ts';
import { distinctInitialsOf, initialsOf, formatShortList } from '#ui/base/kit/text/names.ts';

it('rounds as a person would, without 10.0 s', () => {
  expect(formatDuration(430)).toBe('0.4 s');
  expect(formatDuration(9_990)).toBe('10 s');
  expect(formatDuration(180_000)).toBe('3 min');
  expect(formatLatency(0.84)).toBe('0.8 ms');
  expect(formatLatency(41.7)).toBe('42 ms');
  expect(formatLatency(1_840)).toBe('1.8 s');
});

it('shortens long lists of names', () => {
  expect(formatShortList([])).toBe('');
  expect(formatShortList(['Ana'])).toBe('Ana');
  expect(formatShortList(['Ana', 'Ben', 'Cleo'])).toBe('Ana, Ben and Cleo');
  expect(formatShortList(['Ana', 'Ben', 'Cleo', 'Dan', 'Eva'])).toBe('Ana, Ben, Cleo and 2 more');
});

it('says how long ago', () => {
  expect(formatLastSeen(0, 30_000)).toBe('just now');
  expect(formatLastSeen(0, 60_000)).toBe('1 minute ago');
  expect(formatLastSeen(0, 72 * 3_600_000)).toBe('3 days ago');
});

it('shortens names to fit a small node', () => {
  expect(initialsOf('Ana')).toBe('An');
  expect(initialsOf('Eva-Maria Lindqvist')).toBe('EL');
  expect(['Bot 2', 'Bot 21'].map(initialsOf)).toEqual(['B2', '21']);
  expect(initialsOf('李小龙')).toBe('李小');
});

it('gives each of six consecutive terms its own colour, and none to a term without a leader', () => {
  const colours = [1, 2, 3, 4, 5, 6].map((term) => eraColour(term, 1));
  expect(new Set(colours).size).toBe(6);
  expect(eraColour(7, 1)).toBe(eraColour(1, 1));
  expect(colours).not.toContain(eraColour(0, 1));
  expect(eraColour(0, 0)).toBe(eraColour(1, 1));
  expect(colours).not.toContain(eraColour(null, 0));
});

it('no two replicas get the same initials', () => {
  expect(distinctInitialsOf(['Anna', 'Anton', 'Bot 1', 'At'])).toEqual(['An', 'Ao', 'B1', 'At']);
  const alike = Array.from({ length: 31 }, (_, i) => `Anna Maria ${'x'.repeat(i % 3)}${i}`);
  expect(new Set(distinctInitialsOf(alike)).size).toBe(31);
});
