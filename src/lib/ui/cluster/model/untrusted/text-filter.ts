/**
 * The moderation filter through which all names, keys and values reach a room's screen. It replaces their tags
 * (text-tags.ts) with the text, unless the facilitator has hidden it. After a guest was removed, it also hides any text
 * that is not known to come from an admitted person, because that guest may have written it. Text that the room writes
 * automatically is exempt from this second rule.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { sanitizeInline } from '#protocols/shared/contract/display/words.ts';
import { truncateText, indexedTextCharactersMax } from '#runtime/room/moderation/writer-index.ts';
import { withoutStackedMarks } from '#signaling/rules/names.ts';
import type { Moderation, ModerationRules } from '#runtime/room/moderation/moderation.ts';
import {
  textFingerprintOf,
  wholeValueFingerprintOf,
} from '#runtime/room/moderation/moderation-config.ts';
import { valuePrefixesOf, type WrittenValuePart } from '#runtime/room/moderation/value-parts.ts';
import { mapParts } from '#ui/base/kit/map-parts.ts';
import { addVerbatimName } from '#ui/base/translation/verbatim.ts';
import {
  hasUntrustedTextTags,
  replaceUntrustedTextTags,
  type UntrustedTextTag,
} from './text-tags.ts';

export const hiddenTextPlaceholder = '(hidden)';

/** The size of the cache of filtered strings. The cache is needed because the store is drawn in every frame. */
const stringsMax = 4_096;

/** Copies plain data, and replaces its tags by text. Untagged parts and class instances are not copied. */
export type UntrustedTextFilter = <T>(data: T) => T;

type Source = Pick<
  Moderation,
  'rules' | 'names' | 'nameOf' | 'isAdmitted' | 'lacksWriter' | 'valueParts'
>;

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
  readonly #hidden: ReadonlySet<string>;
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
    this.#hidden = new Set(this.#rules.hidden);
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
    if (typeof value !== 'object' || value === null) return value;
    if (!Array.isArray(value) && Object.getPrototypeOf(value) !== Object.prototype) return value;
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
    const text = tag.type === 'text' ? this.#text(tag.text) : this.#value(tag.parts);
    return withoutStackedMarks(text.replace(/\p{Bidi_Control}/gu, ''));
  }

  #text(text: string): string {
    if (this.#isHidden(text)) return hiddenTextPlaceholder;
    // Once a guest was removed, truncate long texts: writers are tracked only for a prefix, so that guest may have
    // written the rest.
    const isCut = this.#rules.hasRemoved && text.length > indexedTextCharactersMax;
    return isCut ? `${truncateText(text)}…` : text;
  }

  #value(parts: readonly WrittenValuePart[]): string {
    const prefixes = valuePrefixesOf(parts);
    const filtered = parts.map(({ text, writer }, i) => {
      // Harmless parts can add up to an offensive word. So hide a removed guest's part even if others wrote the same.
      const isOfRemoved = parts.length > 1 && writer !== null && this.#hidesWriter(writer);
      const hasHiddenPart = writer === null && this.#endsWithHiddenPart(prefixes[i] ?? '', text);
      return isOfRemoved || hasHiddenPart ? hiddenTextPlaceholder : this.#text(text);
    });
    // A value that was hidden as a whole stays hidden when somebody appends to it.
    const lastHidden = prefixes.findLastIndex((prefix) =>
      this.#isListed(prefix, textFingerprintOf),
    );
    return (lastHidden < 0 ? '' : hiddenTextPlaceholder) + filtered.slice(lastHidden + 1).join('');
  }

  /** Whether `end`, the undivided end of `value`, holds a hidden part. The tab may have learnt its parts only later. */
  #endsWithHiddenPart(value: string, end: string): boolean {
    if (this.#hidden.size === 0) return false;
    if (this.#isListed(value, wholeValueFingerprintOf)) return true;
    const parts = this.#moderation.valueParts.partsIn(value, value.length - end.length);
    return parts.some(({ text }) => this.#isListed(text, textFingerprintOf));
  }

  #isHidden(text: string): boolean {
    return this.#moderation.lacksWriter(text) || this.#isListed(text, textFingerprintOf);
  }

  #hidesWriter(writer: MemberId): boolean {
    return this.#rules.hasRemoved && !this.#moderation.isAdmitted(writer);
  }

  #isListed(text: string, fingerprint: (text: string) => string): boolean {
    return this.#hidden.size > 0 && this.#hidden.has(fingerprint(text));
  }
}
