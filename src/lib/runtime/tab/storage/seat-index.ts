/**
 * Data about seats outside their databases: the seat of this tab in each room, and a list of all seats, for browsers
 * that cannot list their databases. Both are only hints. All versions share their keys and their form, so that a page
 * finds a seat of another version, and can say so.
 */
import { isMemberId, type MemberId } from '#protocols/shared/contract/ids.ts';
import { listSeatDatabases } from './seat-db.ts';
import type { PagePlatform } from '#runtime/platform/platform.ts';

const tabPrefix = 'synod-seat-in/';
const indexKey = 'synod-seats';

/** The seat this tab last held in `room`. */
export function seatOfTab({ tabStorage }: PagePlatform, room: string): MemberId | null {
  const id = tabStorage.get(tabPrefix + room) ?? '';
  return isMemberId(id) ? id : null;
}

export function setSeatOfTab({ tabStorage }: PagePlatform, room: string, member: MemberId): void {
  tabStorage.set(tabPrefix + room, member);
}

/** Makes this tab forget every room in which it held `member`. */
export function dropSeatOfTab({ tabStorage }: PagePlatform, member: MemberId): void {
  for (const key of tabStorage.keys()) {
    if (key.startsWith(tabPrefix) && tabStorage.get(key) === member) tabStorage.drop(key);
  }
}

/** All seats in this browser: from the browser's list of databases, or from our index if it has no such list. */
export async function listAllSeatIds(platform: PagePlatform): Promise<MemberId[]> {
  const reported = await listSeatDatabases(platform);
  return reported ?? indexedSeats(platform);
}

export function addToSeatIndex(platform: PagePlatform, member: MemberId): void {
  writeIndex(platform, [...new Set([...indexedSeats(platform), member])]);
}

export function removeFromSeatIndex(platform: PagePlatform, member: MemberId): void {
  writeIndex(
    platform,
    indexedSeats(platform).filter((other) => other !== member),
  );
}

/** Lists this browser's seats from our own index. Unlike the browser's list of databases, it is synchronous. */
export function indexedSeats({ browserStorage }: PagePlatform): MemberId[] {
  return (browserStorage.get(indexKey) ?? '').split(' ').filter(isMemberId);
}

function writeIndex({ browserStorage }: PagePlatform, members: readonly MemberId[]): void {
  browserStorage.set(indexKey, members.join(' '));
}
