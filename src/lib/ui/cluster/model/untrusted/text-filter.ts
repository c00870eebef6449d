/**
 * The moderation filter through which all names, keys and values reach a room's screen. It replaces their tags
 * (text-tags.ts) with the text. A text is shown or hidden whole: it is hidden if it contains one that the facilitator
 * has hidden or, after a removal, if a removed guest may have written some of it. Text that the room writes
 * automatically, and the protocols' own words, are exempt from this second rule.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { BoundedMap } from '#protocols/shared/kit/collections/bounded-map.ts';
import { sanitizeInline, shorten } from '#protocols/shared/contract/display/words.ts';
import { isSampleText } from '#runtime/controls/sample-commands.ts';
import { indexedTextCharactersMax } from '#runtime/room/moderation/writer-index.ts';
import { withoutStackedMarks } from '#signaling/rules/names.ts';
import type { Moderation, ModerationRules } from '#runtime/room/moderation/moderation.ts';
import {
  HiddenTextSearch,
  searchedCharactersMax,
} from '#runtime/room/moderation/hidden-text-search.ts';
import { isPlainData, mapParts } from '#ui/base/kit/map-parts.ts';
import { addVerbatimName } from '#ui/base/translation/verbatim.ts';
import { isProtocolWord } from './protocol-words.ts';
import {
  hasUntrustedTextTags,
  hiddenTextPlaceholder,
  replaceUntrustedTextTags,
  type UntrustedTextTag,
} from '#runtime/room/moderation/text-tags.ts';

/** The size of the cache of filtered strings. The cache is needed because the store is drawn in every frame. */
const stringsMax = 4_096;

/** A text is cut to this length if its end may be hidden. A hidden text that begins in it is found by watchers too. */
const safeCharactersMax = indexedTextCharactersMax - searchedCharactersMax;

/** Copies plain data, and replaces its tags by text. Untagged parts and class instances are not copied. */
export type UntrustedTextFilter = <T>(data: T) => T;

type Source = Pick<Moderation, 'rules' | 'names' | 'nameOf' | 'lacksWriter'>;

/** Returns the filter for the current rules and names. It stays the same function while its results are valid. */
export function createTextFilter(moderation: Source): () => UntrustedTextFilter {
  let filter = new Filter(moderation);
  return () => {
    if (!filter.isCurrent()) filter = new Filter(moderation);
    return filter.apply;
  };
}

class Filter {
  readonly #moderation: Source;
  readonly #rules: ModerationRules;
  readonly #search: HiddenTextSearch;
  /** For each searched text, where a hidden one begins in it. */
  readonly #found = new BoundedMap<string, number>(stringsMax);
  /** The members' names at the last check of the cache. While this table is unchanged, the check is skipped. */
  #names: Moderation['names'];
  /** The member names that appear in cached results. If one of them changes, the cache is invalid. */
  readonly #used = new Map<MemberId, string>();
  /** A cache of filtered objects. Pictures are immutable, and share most of their parts. */
  readonly #objects = new WeakMap<object, unknown>();
  readonly #strings = new Map<string, string>();
  /** Counts the hidden texts so far. No cache keeps one: its writer may still become known, which can unhide it. */
  #hiddenCount = 0;

  constructor(moderation: Source) {
    this.#moderation = moderation;
    this.#rules = moderation.rules;
    this.#names = moderation.names;
    this.#search = new HiddenTextSearch(this.#rules.hidden);
  }

  /** Whether the cached results are still valid. Only used names count: members change often, and refiltering is slow. */
  isCurrent(): boolean {
    const moderation = this.#moderation;
    if (moderation.rules !== this.#rules) return false;
    if (moderation.names === this.#names) return true;
    this.#names = moderation.names;
    return [...this.#used].every(([id, name]) => moderation.nameOf(id) === name);
  }

  readonly apply: UntrustedTextFilter = (data) => this.#any(data) as typeof data;

  readonly #any = (value: unknown): unknown => {
    if (typeof value === 'string') return this.#string(value);
    if (typeof value !== 'object' || value === null || !isPlainData(value)) return value;
    const known = this.#objects.get(value);
    if (known) return known;
    const hiddenBefore = this.#hiddenCount;
    const filtered = mapParts(value, this.#any);
    if (this.#hiddenCount === hiddenBefore) this.#objects.set(value, filtered);
    return filtered;
  };

  #string(text: string): string {
    if (!hasUntrustedTextTags(text)) return text;
    const known = this.#strings.get(text);
    if (known !== undefined) return known;
    const filtered = replaceUntrustedTextTags(text, (tag) => {
      const plain = this.#plain(tag);
      return tag.isAlone ? plain : sanitizeInline(plain);
    });
    if (this.#strings.size >= stringsMax) this.#strings.clear();
    if (filtered.includes(hiddenTextPlaceholder)) this.#hiddenCount++;
    else this.#strings.set(text, filtered);
    return filtered;
  }

  #plain(tag: UntrustedTextTag): string {
    if (tag.type === 'name') {
      const name = this.#moderation.nameOf(tag.id);
      this.#used.set(tag.id, name);
      if (this.#names.has(tag.id)) addVerbatimName(name);
      return name;
    }
    return withoutStackedMarks(this.#text(tag.text).replace(/\p{Bidi_Control}/gu, ''));
  }

  #text(text: string): string {
    const at = this.#found.get(text) ?? this.#search.indexIn(text);
    if (!this.#search.isEmpty) this.#found.set(text, at);
    if (at >= 0 && at < safeCharactersMax) return hiddenTextPlaceholder;
    const isDoubtful = this.#search.hidesAll || this.#moderation.lacksWriter(text);
    if (isDoubtful && !isSampleText(text) && !isProtocolWord(text)) return hiddenTextPlaceholder;
    // Writers are known only for the beginning of a long text, and a report cuts it off, maybe within a hidden one.
    const mayGoOn = this.#rules.hasRemoved
      ? text.length >= indexedTextCharactersMax
      : text.length === indexedTextCharactersMax && !this.#search.isEmpty;
    return at >= 0 || mayGoOn ? shorten(text, safeCharactersMax) : text;
  }
}
