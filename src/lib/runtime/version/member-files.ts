/** The build's list of the files that a member needs. `vite-plugin.ts` writes it, and `prefetch.ts` reads it. */
import type { RoomProtocolName } from '#protocols/registry.ts';

/**
 * A part of the code that members may need.
 * - `page`: what a member's page needs in addition to what a guest in the hall has loaded
 * - `workers`: what the clock, client and replica workers need to start
 * - a protocol's name: its core, its pictures, and the libraries of its signatures
 * - `bls`: what a replica needs in an epoch with aggregate signatures
 * - `lessons`: what a member needs to play a lesson
 */
export type CodePart = 'page' | 'workers' | 'bls' | 'lessons' | RoomProtocolName;

/** The files of each part, as paths from the site's root. Parts overlap. `all` has every file that a member may need. */
export type MemberFiles = Readonly<Record<CodePart | 'all', readonly string[]>>;

/** Only a browser without native Ed25519 needs such a file. Over plain http, no browser has it. */
export const isSodiumFile = (path: string): boolean => path.includes('/libsodium-');

/** The path of the list. It contains the build's digest, so that an old tab never gets the list of a newer build. */
export const memberFilesPathOf = (version: string): string =>
  `_app/immutable/member-files.${version.replace(/.*\+/, '')}.json`;
