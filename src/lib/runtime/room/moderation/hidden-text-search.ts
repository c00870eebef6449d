/**
 * Finds hidden texts inside other texts, although the room config has only their fingerprints. So no screen needs to
 * know how a value was put together: whatever contains a hidden text is hidden whole.
 */
import { sha256Hex } from '#protocols/shared/kit/encoding/digest.ts';
import { isSampleText } from '#runtime/controls/sample-commands.ts';
import { allTextsFingerprint, textFingerprintOf } from './moderation-config.ts';
import { truncateText } from './writer-index.ts';

/** A text is searched by its first characters, so that it is also found where a log has cut it off. */
export const searchedCharactersMax = 32;

/** A single letter or digit is part of most texts. It is hidden only where it stands alone. */
const isSearchable = (text: string): boolean => text.length > 1 || text >= '\u0800';

/** The length of a text in the high byte, and the sum of its characters in the low byte. It spares most hashes. */
const checksumOf = (length: number, sum: number): number => length * 256 + (sum % 256);

/** The fingerprint that hides `text` wherever it occurs: four digits of its checksum, and twelve of a hash. */
export function searchFingerprintOf(text: string): string {
  if (!isSearchable(text)) return textFingerprintOf(text);
  const start = text.slice(0, searchedCharactersMax);
  const sum = start.split('').reduce((total, unit) => total + unit.charCodeAt(0), 0);
  const checksum = checksumOf(start.length, sum).toString(16).padStart(4, '0');
  return checksum + sha256Hex(`synod/contained/1 ${start.toWellFormed()}`).slice(0, 12);
}

/** The configs that 0.6.0 signed list each value with a hidden part by this fingerprint. */
const wholeValueFingerprintOf = (value: string): string =>
  sha256Hex(`synod/undivided/1 ${truncateText(value)}`).slice(0, 16);

export class HiddenTextSearch {
  readonly #fingerprints: ReadonlySet<string>;
  readonly #checksums: ReadonlySet<number>;
  readonly #lengths: readonly number[];

  /** @param hidden each of {@link searchFingerprintOf}, or of `textFingerprintOf` for a text that is hidden only alone */
  constructor(hidden: readonly string[]) {
    this.#fingerprints = new Set(hidden);
    this.#checksums = new Set(hidden.map((one) => Number.parseInt(one.slice(0, 4), 16)));
    const lengths = new Set([...this.#checksums].map((checksum) => checksum >> 8));
    this.#lengths = [...lengths].filter((length) => length > 0 && length <= searchedCharactersMax);
  }

  get isEmpty(): boolean {
    return this.#fingerprints.size === 0;
  }

  /** Whether the list has overflowed. Any text that a person has typed may then be a hidden one. */
  get hidesAll(): boolean {
    return this.#fingerprints.has(allTextsFingerprint);
  }

  /** Whether `text` is hidden as it stands. */
  lists(text: string): boolean {
    return [searchFingerprintOf, textFingerprintOf, wholeValueFingerprintOf].some((fingerprintOf) =>
      this.#fingerprints.has(fingerprintOf(text)),
    );
  }

  /** Where the first hidden text begins in `text`; -1 if it has none. */
  indexIn(text: string): number {
    if (this.isEmpty) return -1;
    if (this.lists(text)) return 0;
    if (isSampleText(text)) return -1;
    const sums = new Uint32Array(text.length + 1);
    for (let i = 0; i < text.length; i++) sums[i + 1] = (sums[i] ?? 0) + text.charCodeAt(i);
    for (let start = 0; start < text.length; start++) {
      for (const length of this.#lengths) {
        const end = sums[start + length];
        if (end === undefined || !this.#checksums.has(checksumOf(length, end - (sums[start] ?? 0))))
          continue;
        if (this.#fingerprints.has(searchFingerprintOf(text.slice(start, start + length))))
          return start;
      }
    }
    return -1;
  }
}
