/** Finds and ranks entries: first those that the query names, then by MiniSearch's score, which a whole phrase raises. */
import MiniSearch, { type Query, type SearchOptions } from 'minisearch';
import { stemmer } from 'stemmer';
import { excerptOf } from './excerpt.ts';
import type { SearchEntry } from './search-entry.ts';
import { compactNameOf, compoundsOf, indexTermsOf, keywordsOf, phraseOf } from './words.ts';

export interface SearchHit {
  readonly entry: SearchEntry;
  /** The entry's title. A term of the glossary has the name by which it was found. */
  readonly title: string;
  readonly excerpt: string;
}

export interface SearchResults {
  readonly hits: readonly SearchHit[];
  /** `false`: no entry has all words of the query, so the hits have similar words, or only some. */
  readonly isExact: boolean;
}

const hitsMax = 20;
/** So many of MiniSearch's best results are checked for the query as a phrase. */
const candidatesMax = 100;

/** A term usually asks for something to read or to watch. Rules, mistakes and lies are details, and there are hundreds. */
const kindWeights: Readonly<Record<SearchEntry['kind'], number>> = {
  Protocol: 1.3,
  Lesson: 1.2,
  Scenario: 1.1,
  Glossary: 1,
  Page: 1,
  Guide: 0.9,
  Rule: 0.6,
  Mistake: 0.5,
  Lie: 0.4,
};

interface Attempt extends SearchOptions {
  readonly combineWith: 'AND' | 'OR';
}

/** Each attempt asks for less than the one before. */
const attempts: readonly Attempt[] = [
  { combineWith: 'AND' },
  { combineWith: 'AND', fuzzy: (word) => word.length > 4 && Math.floor(word.length / 5) },
  { combineWith: 'OR' },
];

export class SearchIndex {
  readonly #entries: readonly SearchEntry[];
  readonly #words: MiniSearch;
  /** The entries by the compact form of each of their names. */
  readonly #named = new Map<string, SearchEntry[]>();

  constructor(entries: readonly SearchEntry[]) {
    this.#entries = entries;
    // The texts repeat few words many times.
    const terms = new Map<string, string[]>();
    this.#words = new MiniSearch({
      fields: ['names', 'title', 'context', 'text'],
      tokenize: compoundsOf,
      processTerm(compound) {
        if (!terms.has(compound)) terms.set(compound, indexTermsOf(compound));
        return terms.get(compound);
      },
      searchOptions: {
        processTerm: (word) => word,
        prefix: (word) => word.length > 2,
        boost: { names: 3, title: 2.5 },
      },
    });
    for (const [id, entry] of entries.entries()) {
      const { kind, title, names, passages, hiddenText = '' } = entry;
      const text = `${passages.join(' ')} ${hiddenText}`;
      // The context of a term is the title of another entry.
      const context = kind === 'Glossary' ? '' : entry.context;
      this.#words.add({ id, title, context, names: names.join(' '), text });
      for (const name of new Set(names.map(compactNameOf)))
        this.#named.set(name, [...(this.#named.get(name) ?? []), entry]);
    }
  }

  search(query: string): SearchResults {
    const named = this.#namedBy(query);
    for (const attempt of attempts) {
      const found = [...new Set([...named, ...this.#rank(query, attempt)])].slice(0, hitsMax);
      if (found.length > 0)
        return { hits: found.map((one) => hitOf(one, query)), isExact: attempt === attempts[0] };
    }
    return { hits: [], isExact: true };
  }

  /** The spelling decides between Raft's `PreVote` and Tendermint's `prevote`. */
  #namedBy(query: string): SearchEntry[] {
    const phrase = phraseOf(query);
    const weightOf = ({ kind, names }: SearchEntry): number =>
      kindWeights[kind] + Number(names.some((name) => phraseOf(name) === phrase));
    const named = this.#named.get(compactNameOf(query)) ?? [];
    return named.toSorted((a, b) => weightOf(b) - weightOf(a));
  }

  #rank(query: string, { combineWith, ...options }: Attempt): SearchEntry[] {
    const queries = keywordsOf(query).map((word): Query => ({
      combineWith: 'OR',
      queries: [word, { queries: [stemmer(word)], prefix: false, fuzzy: false }],
    }));
    const phrase = phraseOf(query);
    return this.#words
      .search({ combineWith, queries }, options)
      .slice(0, candidatesMax)
      .map(({ id, score }) => {
        const entry = this.#entries[id as number] as SearchEntry;
        return { entry, score: score * kindWeights[entry.kind] * phraseWeightOf(entry, phrase) };
      })
      .toSorted((a, b) => b.score - a.score)
      .map(({ entry }) => entry);
  }
}

function phraseWeightOf(entry: SearchEntry, phrase: string): number {
  const hasPhrase = (text: string): boolean => phraseOf(text).includes(phrase);
  if ([entry.title, ...entry.names].some(hasPhrase)) return 5;
  return [...entry.passages, entry.hiddenText ?? ''].some(hasPhrase) ? 3 : 1;
}

function hitOf(entry: SearchEntry, query: string): SearchHit {
  const { kind, title, names } = entry;
  const typed = compactNameOf(query);
  const name =
    names.find((one) => compactNameOf(one) === typed) ??
    names.find((one) => compactNameOf(one).includes(typed));
  return {
    entry,
    title: kind === 'Glossary' ? (name ?? title) : title,
    excerpt: excerptOf(entry, query),
  };
}
