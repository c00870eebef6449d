/**
 * Finds and ranks entries. If the query names a term, its definitions come first, and then the places that use it.
 * Other queries go by MiniSearch's score, which the kind of an entry and a whole phrase raise.
 */
import MiniSearch, { type Query, type SearchOptions } from 'minisearch';
import { stemmer } from 'stemmer';
import { excerptOf, titleOf } from './hit-text.ts';
import { NameIndex, type Naming } from './names.ts';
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
/** More definitions of one term would push its lessons off a phone's screen. */
const definitionsMax = 3;
/** So many of MiniSearch's best results are checked for the query as a phrase. */
const candidatesMax = 100;

/** A term usually asks for something to read or to watch. Rules, mistakes and lies are details, and there are hundreds. */
const kindWeights: Readonly<Record<SearchEntry['kind'], number>> = {
  Definition: 1.4,
  Protocol: 1.3,
  Lesson: 1.2,
  Scenario: 1.1,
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
  readonly #names: NameIndex;

  constructor(entries: readonly SearchEntry[]) {
    this.#entries = entries;
    this.#names = new NameIndex(entries);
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
        boostDocument: (id: number) => kindWeights[(entries[id] as SearchEntry).kind],
      },
    });
    this.#words.addAll(entries.map((entry, id) => ({ id, ...fieldsOf(entry) })));
  }

  search(query: string): SearchResults {
    const namings = this.#names.namingsIn(query);
    const fitting = namings.filter(({ surplus }) => surplus === 0);
    const term = namings.find(({ entries }) => entries.some(isDefinition));
    const places = fitting.flatMap(({ entries }) => entries.filter((one) => !isDefinition(one)));
    const titled = fitting.flatMap(titledBy);
    if (term?.surplus === 0) {
      const defined = [...definitionsOf(term), ...this.#placesWith(term, places)];
      return {
        hits: hitsOf([...titled, ...defined], spellingsOf(term)[0] ?? query),
        isExact: true,
      };
    }
    for (const attempt of attempts) {
      const ranked = this.#rank(query, attempt);
      if (ranked.length + places.length === 0) continue;
      // Of “election timeout range”, most is a term. Only a place with the whole phrase is a better answer.
      const isAboutTerm =
        term &&
        term.length >= term.surplus + Number(attempt.combineWith === 'AND') &&
        !ranked.some((one) => mentions(one, query));
      const defined = isAboutTerm ? definitionsOf(term) : this.#misspelledBy(query, attempt);
      const found = [...titled, ...places, ...defined, ...ranked];
      return { hits: hitsOf(found, query), isExact: attempt === attempts[0] };
    }
    return { hits: [], isExact: true };
  }

  /** The definitions whose title is the query, apart from the typos that `attempt` allows. */
  #misspelledBy(query: string, attempt: Attempt): SearchEntry[] {
    if (!attempt.fuzzy) return [];
    return this.#rank(query, { ...attempt, fields: ['title'] }).filter(
      (one) => isDefinition(one) && keywordsOf(one.title).length === keywordsOf(query).length,
    );
  }

  /** The entries in which a term appears: first the pages of its definitions, and last the mistakes and lies. */
  #placesWith(term: Naming, named: readonly SearchEntry[]): SearchEntry[] {
    const pages = definitionsOf(term).flatMap(
      ({ href }) => this.#entries.find((one) => one.href === href && !isDefinition(one)) ?? [],
    );
    const spellings = [...new Set([...spellingsOf(term), term.name])];
    const ranked = spellings
      .flatMap((name) =>
        this.#rank([name, ...term.protocols].join(' '), { combineWith: 'AND' }, name),
      )
      .filter((one) => !isDefinition(one))
      .toSorted((a, b) => Number(isRun(a)) - Number(isRun(b)));
    return [...new Set([...pages, ...named, ...ranked])].filter((place) =>
      spellings.some((name) => mentions(place, name)),
    );
  }

  #rank(query: string, { combineWith, ...options }: Attempt, name = query): SearchEntry[] {
    const queries = keywordsOf(query).map((word): Query => ({
      combineWith: 'OR',
      queries: [word, { queries: [stemmer(word)], prefix: false, fuzzy: false }],
    }));
    const phrase = phraseOf(name);
    return this.#words
      .search({ combineWith, queries }, options)
      .slice(0, candidatesMax)
      .map(({ id, score }) => {
        const entry = this.#entries[id as number] as SearchEntry;
        return { entry, score: score * phraseWeightOf(entry, phrase) };
      })
      .toSorted((a, b) => b.score - a.score)
      .map(({ entry }) => entry);
  }
}

const isDefinition = ({ kind }: SearchEntry): boolean => kind === 'Definition';

/** A mistake or a lie opens a run, which repeats only its title. */
const isRun = ({ kind }: SearchEntry): boolean => kind === 'Mistake' || kind === 'Lie';

const definitionsOf = ({ entries }: Naming): SearchEntry[] =>
  entries.filter(isDefinition).slice(0, definitionsMax);

/** A term as its definitions write it. The query has lost the capitals that divide a name such as `nextIndex`. */
const spellingsOf = (term: Naming): string[] =>
  definitionsOf(term)
    .flatMap(({ names }) => names)
    .filter((name) => compactNameOf(name) === compactNameOf(term.name));

/** The places whose title is the whole query. They come even before a definition, unless they are a part of a guide. */
const titledBy = ({ name, entries, isWhole }: Naming): SearchEntry[] =>
  entries.filter(
    ({ kind, title }) =>
      isWhole &&
      kind !== 'Definition' &&
      kind !== 'Guide' &&
      compactNameOf(title) === compactNameOf(name),
  );

/** A term's further names count as its text. Otherwise “pause” would find *GC pause* before the guide on that control. */
function fieldsOf(entry: SearchEntry): Record<'title' | 'context' | 'text', string> {
  const { title, context, names, passages, hiddenText = '' } = entry;
  const text = [...passages, hiddenText].join(' ');
  if (isDefinition(entry)) return { title, context, text: [...names, text].join(' ') };
  return { title: [...new Set([title, ...names])].join(' '), context, text };
}

/** Whether `name` appears in the place that `entry` opens. */
export function mentions(entry: SearchEntry, name: string): boolean {
  const texts = isRun(entry) ? [] : [entry.context, fieldsOf(entry).text];
  return [entry.title, ...texts].some((text) => phraseOf(text).includes(phraseOf(name)));
}

function phraseWeightOf(entry: SearchEntry, phrase: string): number {
  const { title, text } = fieldsOf(entry);
  if (!isDefinition(entry) && phraseOf(title).includes(phrase)) return 5;
  if (isRun(entry)) return 0.3;
  if (!phraseOf(text).includes(phrase)) return 1;
  if (!isDefinition(entry)) return 3;
  // A definition that uses several words of the query in a row usually explains them. One word proves little.
  return phrase.trim().includes(' ') ? 6 : 2;
}

const hitsOf = (entries: readonly SearchEntry[], query: string): SearchHit[] =>
  [...new Set(entries)]
    .slice(0, hitsMax)
    .map((entry) => ({ entry, title: titleOf(entry, query), excerpt: excerptOf(entry, query) }));
