/** The notes that a tab shows when a chunk fails to load, or when its version differs from the site's or the room's. */
import type { SiteVersion } from '#runtime/version/version.ts';

/** The role and the version status of a tab in a room. */
export interface RoomVersionStatus {
  readonly isFacilitator: boolean;
  /** Whether signaling refused this tab because the room runs another version of Synod. */
  readonly isKeptOut: boolean;
  /** Whether an earlier page load used this seat with another version of Synod. */
  readonly isUpgraded: boolean;
}

export interface UpgradeState {
  readonly site: SiteVersion;
  readonly isPartMissing: boolean;
  /** This tab's role and version status in its room; `null` outside a room. */
  readonly roomStatus: RoomVersionStatus | null;
}

export interface UpgradeNoteText {
  readonly title: string;
  readonly text: string;
  /** Whether a reload of this tab helps. */
  readonly offersReload: boolean;
}

const outdated = 'Synod has a new version';
const missing = 'A part of Synod did not load';

export const upgradeNotes = {
  oldPart: {
    title: outdated,
    text: 'This tab can no longer load all parts of its old version. Reload the page.',
    offersReload: true,
  },
  oldPartInRoom: {
    title: outdated,
    text: 'This tab can no longer load all parts of its old version. The facilitator must reload first, then everybody else.',
    offersReload: true,
  },
  oldGuest: {
    title: outdated,
    text: 'The room now runs another version than this tab. Reload the page. You keep your seat.',
    offersReload: true,
  },
  oldFacilitator: {
    title: outdated,
    text: 'Your room goes on, but newcomers and tabs that reload cannot enter until you reload. The others are then asked to reload too.',
    offersReload: true,
  },
  newGuest: {
    title: 'The room runs another version of Synod',
    text: 'Ask the facilitator to reload their page. This tab then enters by itself, with its seat.',
    offersReload: false,
  },
  newFacilitator: {
    title: 'This tab has a new version of Synod',
    text: 'Ask everybody who is still in the room to reload. They come back with their seats.',
    offersReload: false,
  },
  part: { title: missing, text: 'Reload the page.', offersReload: true },
  partUnreachable: {
    title: missing,
    text: 'The server does not answer. Check your network, then reload the page.',
    offersReload: true,
  },
} as const satisfies Record<string, UpgradeNoteText>;

export type UpgradeNoteKind = keyof typeof upgradeNotes;

/**
 * Chooses the note to show, or `null`. A working tab is asked to reload only if its version keeps others out of its
 * room.
 */
export function upgradeNoteOf({
  site,
  isPartMissing,
  roomStatus,
}: UpgradeState): UpgradeNoteKind | null {
  if (site === 'other') {
    if (roomStatus?.isKeptOut) return 'oldGuest';
    if (isPartMissing) return roomStatus ? 'oldPartInRoom' : 'oldPart';
    return roomStatus?.isFacilitator ? 'oldFacilitator' : null;
  }
  if (isPartMissing) return site === 'same' ? 'part' : 'partUnreachable';
  if (roomStatus?.isFacilitator && (roomStatus.isUpgraded || roomStatus.isKeptOut))
    return 'newFacilitator';
  return roomStatus?.isKeptOut ? 'newGuest' : null;
}
