/**
 * Notes about seats outside their databases: the seat of this tab in each room, and a list of all seats, for browsers
 * that cannot list their databases. Both are only hints.
 */
import { isMemberId, type MemberId } from '#protocols/contract/ids.ts';
import { reportedSeats } from './seat-db.ts';
import { browserNotes, tabNotes } from './site-data.ts';

const tabPrefix = 'synod-seat-in/';
const indexKey = 'synod-seats';

/** The seat this tab last held in `room`. */
export function seatOfTab(room: string): MemberId | null {
  const id = tabNotes.get(tabPrefix + room) ?? '';
  return isMemberId(id) ? id : null;
}

export function setSeatOfTab(room: string, member: MemberId): void {
  tabNotes.set(tabPrefix + room, member);
}

/** Makes this tab forget every room in which it held `member`. */
export function dropSeatOfTab(member: MemberId): void {
  for (const key of tabNotes.keys()) {
    if (key.startsWith(tabPrefix) && tabNotes.get(key) === member) tabNotes.drop(key);
  }
}

/** Every seat of this browser, by its databases (if the browser lists them) and by this index. */
export async function allSeats(): Promise<MemberId[]> {
  const reported = await reportedSeats();
  return reported ?? indexedSeats();
}

export function addToIndex(member: MemberId): void {
  writeIndex([...new Set([...indexedSeats(), member])]);
}

export function dropFromIndex(member: MemberId): void {
  writeIndex(indexedSeats().filter((other) => other !== member));
}

function indexedSeats(): MemberId[] {
  return (browserNotes.get(indexKey) ?? '').split(' ').filter(isMemberId);
}

function writeIndex(members: readonly MemberId[]): void {
  browserNotes.set(indexKey, members.join(' '));
}
