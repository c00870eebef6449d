/**
 * Several people may have written one value, each a part. A screen tags the parts, so that hiding one person's text
 * leaves the others. A replica forgets the parts with a snapshot and in a new epoch, so the tab remembers them.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { BoundedMap } from '#protocols/shared/kit/collections/bounded-map.ts';

export interface WrittenValuePart {
  readonly text: string;
  /** The member who wrote the part; `null` if unknown, and then the text may itself consist of several parts. */
  readonly writer: MemberId | null;
}

/** A part of a value in a copy of the store. */
interface FoundPart extends WrittenValuePart {
  /** Whether the copy names the writer. If not, the writer comes from this tab's memory. */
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

export class ValuePartIndex {
  /** The last value with several parts of each key, in the order of their last mention. */
  readonly #byKey = new BoundedMap<string, { value: string; parts: readonly WrittenValuePart[] }>(
    multipartValuesMax,
    'write',
  );

  /** The parts of a value in a copy of the store. Joined, they give the value, whatever the copy claims. */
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

  /** The parts of a value that a client read. It may be longer than in any copy of the store. */
  of(value: string): readonly WrittenValuePart[] {
    const [longest] = [...this.#byKey.values()]
      .filter((known) => value.startsWith(known.value))
      .sort((a, b) => b.value.length - a.value.length);
    return asBefore(value, longest?.parts ?? []);
  }

  /** The values with several parts, the newest first. */
  newest(): readonly (readonly WrittenValuePart[])[] {
    return [...this.#byKey.values()].map(({ parts }) => parts).reverse();
  }

  #remember(key: string, parts: readonly WrittenValuePart[]): void {
    this.#byKey.set(key, { value: joinValueParts(parts), parts });
  }
}

/** Divides a text of unknown writers, as far as it begins with the `known` parts. */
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
