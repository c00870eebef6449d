/** Splits texts and queries into words, so that `view change`, `VIEW-CHANGE` and `ViewChanges` find each other. */
import { stemmer } from 'stemmer';

const fillers = new Set(
  'a an and are can do does for how i in is it my of on or the to what when why with'.split(' '),
);

export const isFiller = (word: string): boolean => fillers.has(word);

/** The words of `text` in small letters, without accents and without the ’s of a possessive. */
export function wordsOf(text: string): string[] {
  const plain = text
    .normalize('NFKD')
    .replaceAll(/\p{M}|['’]s\b/gu, '')
    .toLowerCase();
  return plain.match(/[\p{L}\p{N}]+/gu) ?? [];
}

/** The words that say what a query is about. A query of nothing but fillers keeps them. */
export function keywordsOf(query: string): string[] {
  const words = wordsOf(query);
  const keywords = words.filter((word) => !isFiller(word));
  return keywords.length > 0 ? keywords : words;
}

const splitCamelCase = (text: string): string => text.replaceAll(/(\p{Ll})(\p{Lu})/gu, '$1 $2');

/** Splits `text` at spaces and punctuation, but not at hyphens. */
export function compoundsOf(text: string): string[] {
  return text.match(/[\p{L}\p{N}]+(?:[-'’][\p{L}\p{N}]+)*/gu) ?? [];
}

/**
 * What the index keeps of a compound such as `pre-votes` or `PreVotes`: its parts and its whole, each with its stem. The
 * stem alone would not do, because a word that is still being typed may be longer than its stem.
 */
export function indexTermsOf(compound: string): string[] {
  const parts = wordsOf(splitCamelCase(compound));
  const words = [...parts, parts.join('')];
  return [...new Set([...words, ...words.map(stemmer)])];
}

/** A word in the singular and in American spelling. Unlike a stem, it tells *prepared* from *PREPARE*. */
const plainFormOf = (word: string): string =>
  word
    .replace(/(?<=..)ies$/, 'y')
    .replace(/(?<=ch|sh|x)es$|(?<=...)s$/, '')
    .replace(/(?<=...)is(?=ed$|ation$)/, 'iz');

/** The plain keywords of `text`, each between spaces, so that `includes` finds a whole phrase. */
export function phraseOf(text: string): string {
  return ` ${keywordsOf(splitCamelCase(text)).map(plainFormOf).join(' ')} `;
}

/** A name without its article, spaces, hyphens and plurals. */
export function compactNameOf(name: string): string {
  return wordsOf(name.replace(/^(an?|the) /i, ''))
    .map(plainFormOf)
    .join('');
}
