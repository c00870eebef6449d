/** The build's list of the files that a member needs. `vite-plugin.ts` writes it, and `prefetch.ts` reads it. */

/** Paths from the site's root. */
export interface MemberFiles {
  /** What the page of a member loads, and that of a guest in the hall has not loaded. */
  readonly page: readonly string[];
  /** All that the workers of clock, client and replica need to start. */
  readonly workers: readonly string[];
  /** Only for a browser without Ed25519. Over plain http, none has it. */
  readonly sodium: readonly string[];
}

/** It has the digest of `version`, so that an old tab never gets the list of a newer build. */
export const memberFilesPathOf = (version: string): string =>
  `_app/immutable/member-files.${version.replace(/.*\+/, '')}.json`;
