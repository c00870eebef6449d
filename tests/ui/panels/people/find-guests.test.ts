/** How *People* orders and finds the guests of a large hall. */
import { expect, test } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { findHallGuests } from '#ui/panels/people/people-view.ts';
import type { HallGuestView, HallStatus } from '#ui/cluster/status/hall-status.ts';

const idOf = (place: number): MemberId => String(place).padStart(32, '0') as MemberId;

const guests = Array.from({ length: 1_000 }, (_, place): HallGuestView => ({
  id: idOf(place),
  name: place === 700 ? 'Zoë' : `Guest ${place}`,
  since: place,
  isPresent: place !== 0,
  isWatching: false,
  isHandRaised: place === 900 || place === 20,
  hasMissedCall: false,
  isRenamed: false,
  isFlooding: place === 500,
}));
const hands = [idOf(900), idOf(20)];
const hall: HallStatus = {
  isOpen: true,
  mayWrite: true,
  fixedBecause: null,
  isInLesson: false,
  count: 999,
  hands,
  guests,
};
const namesFor = (query: string): string[] => findHallGuests(hall, query).map(({ name }) => name);

test('raised hands come first, in their order; then who sends too much; the absent come last', () => {
  const names = namesFor('');
  expect(names.slice(0, 5)).toEqual(['Guest 900', 'Guest 20', 'Guest 500', 'Guest 1', 'Guest 2']);
  expect(names.at(-1)).toBe('Guest 0');
});

test('a search needs neither capitals nor accents', () => {
  expect(namesFor(' zoe')).toEqual(['Zoë']);
  expect(namesFor('Eve')).toEqual([]);
});
