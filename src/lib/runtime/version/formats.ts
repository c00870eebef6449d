/**
 * The format versions of the data that Synod stores or exports. What a release has stored opens in every later one.
 * Data of a newer or a too old format gets a message, and stays as it is. README.md says what each format covers.
 */

export interface StoredFormat {
  /** The format's name in error messages, as in "This saved run is from …". */
  readonly name: string;
  /** A whole number from 1. Raise it when a field changes its name, its form or its meaning. */
  readonly version: number;
  /** The oldest version that still opens, if there are several. */
  readonly oldest?: number;
}

export const storedFormats = {
  /** The format of a seat's IndexedDB database, and of the browser storage items whose keys contain the seat's id. */
  seatDisk: { name: 'seat', version: 15, oldest: 14 },
  /** A saved run. This version also covers runs within a workshop's file. */
  savedRun: { name: 'saved run', version: 6, oldest: 3 },
  transcript: { name: 'transcript', version: 4, oldest: 3 },
  /** A script in a URL. A digest says whether it plays the same. */
  scriptLink: { name: 'link', version: 9, oldest: 8 },
} as const satisfies Record<string, StoredFormat>;

/**
 * Returns a message for the user if the data has a version that `format` does not open. It quotes no untrusted text.
 * @param found the unvalidated version in the data
 * @returns `null` if `found` is a version that opens, or not a number. The format's schema then decides
 */
export function formatVersionProblem(
  { name, version, oldest = version }: StoredFormat,
  found: unknown,
): string | null {
  if (typeof found !== 'number') return null;
  if (found < oldest) {
    return `This ${name} is from an older version of Synod, so open it with that version or make a new one.`;
  }
  if (found > version) {
    return `This ${name} is from a newer version of Synod, so reload the page or update Synod to open it.`;
  }
  return null;
}

/** Thrown for data of another version. Its message comes from {@link formatVersionProblem}, and can be shown as is. */
export class FormatVersionError extends Error {}
