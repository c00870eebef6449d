/** Finds what a query names: “the AppendEntries RPCs in Raft” names the term *AppendEntries*, and asks about Raft. */
import type { SearchEntry } from './search-entry.ts';
import { compactNameOf, isFiller, wordsOf } from './words.ts';

/** Words that people type beside a term, and that say only what kind of thing it is. */
const classifiers = new Set(
  `algorithm argument assumption basic chained define definition explain field function mean meaning mechanism message
  model msg node optimization paper phase predicate problem procedure property protocol replica request response result
  role rpc rule scheme server state step technique value variable work`
    .split(/\s+/)
    .map(compactNameOf),
);

/** Most readers come from the papers of these protocols. */
const mainProtocols = new Set(['Raft', 'PBFT', 'HotStuff']);

/** Consecutive words of a query that are the name of some entries. */
export interface Naming {
  readonly name: string;
  /** The definitions that fit the query's protocol come first. */
  readonly entries: readonly SearchEntry[];
  /** The protocols that the rest of the query names. */
  readonly protocols: readonly string[];
  /** How many words the name has. */
  readonly length: number;
  /** How many other words the query has, apart from fillers, classifiers and protocols. */
  readonly surplus: number;
  /** Whether the query has nothing else but fillers. */
  readonly isWhole: boolean;
}

export class NameIndex {
  /** The entries by the compact form of each of their names. */
  readonly #entries = new Map<string, SearchEntry[]>();
  readonly #protocols: ReadonlyMap<string, string>;

  constructor(entries: readonly SearchEntry[]) {
    for (const entry of entries)
      for (const name of new Set(entry.names.map(compactNameOf)))
        this.#entries.set(name, [...(this.#entries.get(name) ?? []), entry]);
    const protocols = entries.flatMap((entry) => entry.protocols ?? []);
    this.#protocols = new Map(protocols.map((title) => [compactNameOf(title), title]));
  }

  /** All names in `query`. Those that leave the least of it unexplained come first, and then the longest. */
  namingsIn(query: string): Naming[] {
    const words = wordsOf(query);
    const namings = words.flatMap((_, start) =>
      words.slice(start).flatMap((__, i) => this.#namingAt(words, start, i + 1)),
    );
    return namings.toSorted((a, b) => a.surplus - b.surplus || b.length - a.length);
  }

  #namingAt(words: readonly string[], start: number, length: number): Naming[] {
    const name = words.slice(start, start + length).join(' ');
    const entries = this.#entries.get(compactNameOf(name));
    if (!entries) return [];
    const rest = words
      .toSpliced(start, length)
      .filter((word) => !isFiller(word))
      .map(compactNameOf);
    const protocols = rest.flatMap((word) => this.#protocols.get(word) ?? []);
    return [
      {
        name,
        entries: entries.toSorted((a, b) => distanceOf(a, protocols) - distanceOf(b, protocols)),
        protocols,
        length,
        surplus: rest.filter((word) => !classifiers.has(word)).length - protocols.length,
        isWhole: rest.length === 0,
      },
    ];
  }
}

/** A definition for a protocol that was asked for is nearest. Then come general ones, and those of the main protocols. */
function distanceOf({ protocols = [] }: SearchEntry, asked: readonly string[]): number {
  if (protocols.some((one) => asked.includes(one))) return 0;
  if (protocols.length === 0) return 1;
  if (!protocols.some((one) => mainProtocols.has(one))) return 4;
  return protocols.length > 1 ? 2 : 3;
}
