/**
 * The versions of what Synod stores or exports, and the sentence for data of another version. Synod does not convert
 * such data, and does not change or delete it. README.md says what each format covers.
 */

export interface StoredFormat {
  /** What people call it. It follows "This" in a sentence. */
  readonly name: string;
  /** A whole number from 1. Raise it when a field changes its name, its form or its meaning. */
  readonly version: number;
}

export const storedFormats = {
  /** A seat's IndexedDB database with all its records, and the notes whose keys have the seat's id. */
  seatDisk: { name: 'seat', version: 9 },
  /** Also within a workshop's file, and as the `past` of a script. */
  savedRun: { name: 'saved run', version: 3 },
  transcript: { name: 'transcript', version: 3 },
  /** Also raise it when the simulator plays the same script in another way. */
  scriptLink: { name: 'link', version: 4 },
} as const satisfies Record<string, StoredFormat>;

/**
 * One sentence for people if data of `format` has another version. It repeats no untrusted text.
 *
 * @param found the version that the data names, unchecked. `undefined` counts as older: the format had no version then
 * @returns `null` if `found` is this version, or is no version at all. The format's schema then decides
 */
export function formatVersionProblem(
  { name, version }: StoredFormat,
  found: unknown,
): string | null {
  if (found === undefined || (typeof found === 'number' && found < version)) {
    return `This ${name} is from an older version of Synod, so open it with that version or make a new one.`;
  }
  if (typeof found === 'number' && found > version) {
    return `This ${name} is from a newer version of Synod, so reload the page or update Synod to open it.`;
  }
  return null;
}

/** Its message is a sentence of {@link formatVersionProblem}, which needs no words around it. */
export class FormatVersionError extends Error {}
