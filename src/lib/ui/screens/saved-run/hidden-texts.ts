/** Finds what the facilitator has hidden in data that has no tags: in proofs, and in the recordings of replicas. */
import type { Genesis } from '#runtime/room/epoch/genesis.ts';
import type { Moderation } from '#runtime/room/moderation/moderation.ts';
import { HiddenTextSearch } from '#runtime/room/moderation/hidden-text-search.ts';
import {
  hiddenTextPlaceholder,
  type UntrustedTextFilter,
} from '#ui/cluster/model/untrusted/text-filter.ts';
import { freeTextTag, replaceUntrustedTextTags } from '#ui/cluster/model/untrusted/text-tags.ts';

/** A shorter text counts only as a whole string, because it is part of many digests and of the protocols' own words. */
const searchedCharactersMin = 6;
const cachedMax = 65_536;

/** `genesis` with the names that screens show in place of hidden ones; the same object if it has none. */
export function withShownNames(genesis: Genesis, moderation: Moderation): Genesis {
  const { given, drawn, removed } = moderation.rules;
  const roster = genesis.roster.map((seat) => {
    const { id } = seat;
    const isOrdered = drawn !== null || removed.has(id) || given.some((one) => one.id === id);
    const name = moderation.nameOf(id);
    return isOrdered && name !== seat.name ? { ...seat, name } : seat;
  });
  return roster.every((seat, i) => seat === genesis.roster[i]) ? genesis : { ...genesis, roster };
}

export class HiddenTexts {
  readonly #moderation: Moderation;
  readonly #filter: UntrustedTextFilter;
  readonly #search: HiddenTextSearch;
  /** The hidden texts that are known in plain. The room config has only their fingerprints. */
  readonly #known = new Set<string>();
  /** Strings that contain none of them. */
  readonly #clean = new Set<string>();

  constructor(moderation: Moderation, filter: UntrustedTextFilter) {
    this.#moderation = moderation;
    this.#filter = filter;
    this.#search = new HiddenTextSearch(moderation.rules.hidden);
    this.learnFrom(moderation.writers.newest().map(({ text }) => freeTextTag(text)));
  }

  /** Notes the hidden texts behind the tags in `data`, and returns whether there are any. */
  learnFrom(data: unknown): boolean {
    if (this.#search.isEmpty && !this.#moderation.rules.hasRemoved) return false;
    let isFound = false;
    replaceUntrustedTextTags(JSON.stringify(data), (tag) => {
      if (tag.type !== 'text' || tag.text === hiddenTextPlaceholder) return '';
      // The filter also cuts off a long text whose end is hidden.
      const isHidden = this.#filter(freeTextTag(tag.text)) === hiddenTextPlaceholder;
      if (!isHidden && this.#search.indexIn(tag.text) < 0) return '';
      isFound = true;
      if (!this.#known.has(tag.text)) this.#clean.clear();
      this.#known.add(tag.text);
      return '';
    });
    return isFound;
  }

  /** Whether a string in `data` is hidden, or contains a hidden text. */
  isIn(data: unknown): boolean {
    if (this.#known.size === 0 && this.#search.isEmpty) return false;
    if (typeof data === 'string') return this.#isInText(data);
    return (
      typeof data === 'object' && data !== null && Object.values(data).some((one) => this.isIn(one))
    );
  }

  #isInText(text: string): boolean {
    if (this.#clean.has(text)) return false;
    if (this.#known.has(text) || this.#search.lists(text)) return true;
    for (const hidden of this.#known) {
      // A snapshot is JSON within a string.
      const quoted = JSON.stringify(hidden);
      const forms =
        hidden.length < searchedCharactersMin ? [quoted] : [hidden, quoted.slice(1, -1)];
      if (forms.some((form) => text.includes(form))) return true;
    }
    if (this.#clean.size >= cachedMax) this.#clean.clear();
    this.#clean.add(text);
    return false;
  }
}
