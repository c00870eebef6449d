/** Finds and ranks entries: first those that the query names, then by MiniSearch's score, which a whole phrase raises. */
import MiniSearch, { type Query, type SearchOptions } from 'minisearch';
import { stemmer } from 'stemmer';
import { excerptOf, titleOf } from './hit-text.ts';
import type { SearchEntry } from './search-entry.ts';
import { compactNameOf, compoundsOf, indexTermsOf, keywordsOf, phraseOf } from './words.ts';

export interface SearchHit {
  readonly entry: SearchEntry;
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
  Guide: 0.7,
  Rule: 0.6,
  Mistake: 0.3,
  Lie: 0.25,
};

interface Attempt extends SearchOptions {
  readonly combineWith: 'AND' | 'OR';
}

/** How many letters of a word may be wrong. Two swapped letters count as two. */
const typosMax = ({ length }: string): number => (length > 5 ? 2 : Number(length > 3));

/** Each attempt asks for less than the one before. */
const attempts: readonly Attempt[] = [
  { combineWith: 'AND' },
  { combineWith: 'AND', fuzzy: typosMax },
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
      fields: ['title', 'context', 'text'],
      tokenize: compoundsOf,
      processTerm(compound) {
        if (!terms.has(compound)) terms.set(compound, indexTermsOf(compound));
        return terms.get(compound);
      },
      searchOptions: {
        processTerm: (word) => word,
        prefix: (word) => word.length > 2,
        boost: { title: 3 },
      },
    });
    for (const [id, entry] of entries.entries()) {
      this.#words.add({ id, ...fieldsOf(entry) });
      for (const name of new Set(entry.names.map(compactNameOf)))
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

/** A term's further names count as its text. Otherwise “retry” would find *retry storm* before the lesson on retries. */
function fieldsOf(entry: SearchEntry): Record<'title' | 'context' | 'text', string> {
  const { kind, title, context, names, passages, hiddenText = '' } = entry;
  const text = [...passages, hiddenText].join(' ');
  if (kind === 'Glossary') return { title, context: '', text: [...names, text].join(' ') };
  return { title: [...new Set([title, ...names])].join(' '), context, text };
}

function phraseWeightOf(entry: SearchEntry, phrase: string): number {
  const { title, text } = fieldsOf(entry);
  if (entry.kind !== 'Glossary' && phraseOf(title).includes(phrase)) return 5;
  return phraseOf(text).includes(phrase) ? 3 : 1;
}

const hitOf = (entry: SearchEntry, query: string): SearchHit => ({
  entry,
  title: titleOf(entry, query),
  excerpt: excerptOf(entry, query),
});
