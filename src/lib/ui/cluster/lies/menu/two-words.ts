/** The rules and sentences of the sheet in which a liar chooses who is told which of two words. */
import * as v from 'valibot';
import {
  defaultLieWords,
  lieWordCharactersMax,
  type LieWords,
  lieWordsSchema,
  type WordTelling,
} from '#protocols/shared/checking/behaviour.ts';

/** With more other replicas, the sheet has two halves instead of a row for each. */
export const wordRowsMax = 6;

const spareWords = ['tacos', 'rice', 'soup', 'curry', 'pasta', 'salad'];

/** Two words that no copy says now, so that the lie changes every face. */
export function lieWordsBesides(present: readonly string[]): LieWords {
  const spare = spareWords.filter((word) => !present.includes(word));
  const wordFor = (usual: string): string => (present.includes(usual) && spare.shift()) || usual;
  return [wordFor(defaultLieWords[0]), wordFor(defaultLieWords[1])];
}

/**
 * Says why this is no lie yet; `null` if it can be told.
 * @param told for each other replica, the index of its word
 */
export function twoWordsProblem(words: LieWords, told: readonly (0 | 1)[]): string | null {
  if (words.includes('')) return 'Type two words.';
  if (words[0] === words[1]) return 'The two words must differ.';
  if (!v.is(lieWordsSchema, words)) return `A word has at most ${lieWordCharactersMax} characters.`;
  const unused = ([0, 1] as const).find((index) => !told.includes(index));
  if (unused === undefined) return null;
  return `Tell somebody “${words[unused]}”. If all hear the same word, it is no lie.`;
}

/**
 * Says how the replica tells the words; empty if it simply sends them.
 * @param leader the protocol's word for its leader
 */
export function wordTellingText(telling: WordTelling, leader: string): string {
  switch (telling) {
    case 'at once':
      return '';
    case 'posing as leader':
      return `You are not the ${leader}, so your replica poses as one.`;
    case 'voting twice':
      return `You are not the ${leader}, so you can only vote twice: once for each word.`;
    case 'in its turn':
      return `Your replica waits for its turn as the ${leader}. If it gets none, it proposes out of turn.`;
    case 'after an election':
      return `You are not the ${leader}, so your replica first forces an election, and cheats to win it.`;
  }
}
