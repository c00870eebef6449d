/** Chooses the words that a result shows of its entry. */
import type { SearchEntry } from './search-entry.ts';
import { compactNameOf, phraseOf } from './words.ts';

const lengthMax = 260;

/** The first of `texts` that has the whole phrase, or else the first with most of its words. */
function indexOfBest(texts: readonly string[], phrase: string): number {
  const words = phrase.trim().split(' ');
  const fits = texts
    .map(phraseOf)
    .map((own) => Number(own.includes(phrase)) + words.filter((w) => own.includes(` ${w}`)).length);
  return fits.indexOf(Math.max(...fits));
}

/** The whole of a definition. Of another entry, its beginning if the query names it, or else the passage with the query. */
export function excerptOf({ kind, title, names, passages }: SearchEntry, query: string): string {
  const phrase = phraseOf(query);
  const isNamed = [title, ...names].some((name) => phraseOf(name).includes(phrase));
  const passage = passages[isNamed ? 0 : indexOfBest(passages, phrase)] ?? '';
  if (kind === 'Definition' || passage.length <= lengthMax) return passage;
  const sentences = passage.split(/(?<=[.?!]) /);
  const rest = sentences.slice(isNamed ? 0 : indexOfBest(sentences, phrase)).join(' ');
  return rest.length <= lengthMax ? rest : `${rest.slice(0, rest.lastIndexOf(' ', lengthMax))} …`;
}

/** A definition stands under the name that was typed. If its text lacks that name, it refers to its own. */
export function titleOf({ kind, title, names, passages }: SearchEntry, query: string): string {
  const name = names.find((one) => compactNameOf(one) === compactNameOf(query));
  if (kind !== 'Definition' || name === undefined || name === title) return title;
  if (phraseOf(passages.join(' ')).includes(phraseOf(name))) return name;
  return phraseOf(name).includes(phraseOf(title)) ? title : `${name}: see ${title}`;
}
