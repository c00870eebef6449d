/** The sheet of the first lie, and the same lie under PBFT. */
import { expect, test } from 'vitest';
import type { LieWords } from '#protocols/shared/checking/behaviour.ts';
import { repeatedLie, withLiarFirst } from '#runtime/room/accountability/repeated-lie.ts';
import { lieWordsBesides, twoWordsProblem } from '#ui/cluster/lies/menu/two-words.ts';

test.each([
  [['soup'], ['pizza', 'sushi']],
  [['pizza'], ['tacos', 'sushi']],
  [
    ['pizza', 'sushi', 'tacos'],
    ['rice', 'soup'],
  ],
])('while the copies say %j, the words are %j', (present, words) => {
  expect(lieWordsBesides(present)).toEqual(words);
});

test.each<[LieWords, (0 | 1)[], string | null]>([
  [['a', 'b'], [0, 1, 0], null],
  [['a', ''], [0, 1], 'Type two words.'],
  [['a', 'a'], [0, 1], 'The two words must differ.'],
  [['a', 'b'.repeat(41)], [0, 1], 'A word has at most 40 characters.'],
  [['a', 'b'], [0, 0], 'Tell somebody “b”. If all hear the same word, it is no lie.'],
  [['a', 'b'], [1, 1], 'Tell somebody “a”. If all hear the same word, it is no lie.'],
])('the words %j, told as %j, have the problem: %s', (words, told, problem) => {
  expect(twoWordsProblem(words, told)).toBe(problem);
});

test.each([
  [
    ['a', 'd'],
    [2, 3],
  ],
  [['gone'], [1]],
  [['a', 'c', 'd'], [1]],
])('a repeated lie to %j uses both words: the second goes to the seats %j', async (victims, to) => {
  const roster = withLiarFirst(['a', 'liar', 'c', 'd'], 'liar');
  const lie = await repeatedLie('pbft', { words: ['x', 'y'], victims }, roster);
  expect(lie).toMatchObject({ to, words: ['x', 'y'] });
});
