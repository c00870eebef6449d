/** Chooses the words that a result shows of its entry. */
import type { SearchEntry } from './search-entry.ts';
import { phraseOf } from './words.ts';

const lengthMax = 260;

/** The first of `texts` that has the whole phrase, or else the first with most of its words. */
function indexOfBest(texts: readonly string[], phrase: string): number {
  const words = phrase.trim().split(' ');
  const fits = texts
    .map(phraseOf)
    .map((own) => Number(own.includes(phrase)) + words.filter((w) => own.includes(` ${w}`)).length);
  return fits.indexOf(Math.max(...fits));
}

/** The entry's beginning if the query names it, and otherwise the passage that has the query. */
export function excerptOf({ title, names, passages }: SearchEntry, query: string): string {
  const phrase = phraseOf(query);
  const isNamed = [title, ...names].some((name) => phraseOf(name).includes(phrase));
  const passage = passages[isNamed ? 0 : indexOfBest(passages, phrase)] ?? '';
  if (passage.length <= lengthMax) return passage;
  const sentences = passage.split(/(?<=[.?!]) /);
  const rest = sentences.slice(isNamed ? 0 : indexOfBest(sentences, phrase)).join(' ');
  return rest.length <= lengthMax ? rest : `${rest.slice(0, rest.lastIndexOf(' ', lengthMax))} …`;
}
