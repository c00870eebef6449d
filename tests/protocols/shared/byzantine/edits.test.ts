/** Who hears the other version of a message, if the liar has named nobody. */
import { expect, test } from 'vitest';
import { equivocationVictims } from '#protocols/shared/byzantine/edits.ts';
import { r } from '../../fixtures/ids.ts';

test.each([3, 4, 5, 7])('[G9] each of %i replicas has two halves to tell two things', (n) => {
  const voters = Array.from({ length: n }, (_, place) => r(place));
  const twin = { what: 'G9', to: null, with: [], when: null };
  const halves = voters.map((self) => equivocationVictims(twin, { voters, self }));
  expect(halves.filter(({ length }) => length === 0 || length === n - 1)).toEqual([]);
  expect(voters.filter((self, place) => halves[place]?.includes(self))).toEqual([]);
});
