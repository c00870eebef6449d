/** The build's list of the files that a member needs. `vite-plugin.ts` writes it, and `prefetch.ts` reads it. */

/** The files that a member needs, as paths from the site's root. */
export interface MemberFiles {
  /** The files that a member's page needs in addition to those that a guest in the hall has loaded. */
  readonly page: readonly string[];
  /** The files that the clock, client and replica workers need to start. */
  readonly workers: readonly string[];
  /** The files of libsodium, for browsers without native Ed25519. Over plain http, no browser has it. */
  readonly sodium: readonly string[];
}

/** The path of the list. It contains the build's digest, so that an old tab never gets the list of a newer build. */
export const memberFilesPathOf = (version: string): string =>
  `_app/immutable/member-files.${version.replace(/.*\+/, '')}.json`;
