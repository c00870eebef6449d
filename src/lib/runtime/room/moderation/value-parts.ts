/**
 * Several people may have written one value, each a part. A screen tags the parts, so that hiding one person's text
 * leaves the others. A replica forgets the parts with a snapshot and in a new epoch, so the tab remembers them.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { BoundedMap } from '#protocols/shared/kit/collections/bounded-map.ts';
import { indexedTextCharactersMax } from './writer-index.ts';

export interface WrittenValuePart {
  readonly text: string;
  /** The member who wrote the part; `null` if unknown, and then the text may itself consist of several parts. */
  readonly writer: MemberId | null;
}

/** A part of a value in a copy of the store. */
interface FoundPart extends WrittenValuePart {
  /** Whether the reported store names the writer. If not, the writer is the one that this tab remembers. */
  readonly isClaimed: boolean;
}

/** The length of a part in characters, and its writer. */
type PartClaim = readonly [number, MemberId | null];

/** The most parts remembered of one value. Each adds work for the text filter at every render. */
const partsMax = 256;
/** How many values with several parts are remembered: twice the entries that a screen shows of the store. */
export const multipartValuesMax = 400;

export const joinValueParts = (parts: readonly WrittenValuePart[]): string =>
  parts.map(({ text }) => text).join('');

/** The value as it was after each of its parts. */
export function valuePrefixesOf(parts: readonly WrittenValuePart[]): string[] {
  let prefix = '';
  return parts.map(({ text }) => (prefix += text));
}

const mayBeCut = (text: string): boolean => text.length >= indexedTextCharactersMax;

export class ValuePartIndex {
  /** For each key, its latest value that has several parts. The least recently reported key comes first. */
  readonly #byKey = new BoundedMap<string, { value: string; parts: readonly WrittenValuePart[] }>(
    multipartValuesMax,
    'write',
  );

  /** Splits a value into its writers' parts by the untrusted `claims`. The parts always join to the whole value. */
  divide(key: string, value: string, claims: readonly PartClaim[]): FoundPart[] {
    const known = this.#byKey.get(key)?.parts ?? [];
    const found: FoundPart[] = [];
    let rest = value;
    for (const [characters, writer] of claims) {
      const text = rest.slice(0, characters);
      rest = rest.slice(characters);
      found.push(...(writer ? [{ text, writer, isClaimed: true }] : asBefore(text, known)));
    }
    found.push({ text: rest, writer: null, isClaimed: false });
    const parts = found.filter(({ text }) => text !== '');
    if (parts.length > 1) this.#remember(key, parts.slice(0, partsMax));
    return parts;
  }

  /** Splits a read value or a last write into parts. It may be longer than any that a store has reported, or cut off. */
  of(value: string): readonly WrittenValuePart[] {
    const [longest] = [...this.#byKey.values()]
      .filter(
        (known) =>
          value.startsWith(known.value) || (mayBeCut(value) && known.value.startsWith(value)),
      )
      .sort((a, b) => b.value.length - a.value.length);
    return asBefore(value, longest?.parts ?? []);
  }

  /**
   * The parts that begin in `start` at or after the character `from`, if a known value begins with `start`. A replica's
   * last write can be such a beginning: it is cut off, or it is older than the known value.
   */
  partsIn(start: string, from: number): readonly WrittenValuePart[] {
    const known = [...this.#byKey.values()].findLast(({ value }) => value.startsWith(start));
    let end = 0;
    return (known?.parts ?? []).filter(({ text }) => {
      const begin = end;
      end += text.length;
      return begin >= from && (mayBeCut(start) ? begin < start.length : end <= start.length);
    });
  }

  /** The values with several parts, the newest first. */
  newest(): readonly (readonly WrittenValuePart[])[] {
    return [...this.#byKey.values()].map(({ parts }) => parts).reverse();
  }

  #remember(key: string, parts: readonly WrittenValuePart[]): void {
    this.#byKey.set(key, { value: joinValueParts(parts), parts });
  }
}

/** Splits off the `known` parts with which `text` begins. The rest becomes one part with an unknown writer. */
function asBefore(text: string, known: readonly WrittenValuePart[]): FoundPart[] {
  const parts: FoundPart[] = [];
  let rest = text;
  for (const part of known) {
    if (!rest.startsWith(part.text)) break;
    parts.push({ ...part, isClaimed: false });
    rest = rest.slice(part.text.length);
  }
  return rest === '' ? parts : [...parts, { text: rest, writer: null, isClaimed: false }];
}
