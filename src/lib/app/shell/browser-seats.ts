/** The seats that this browser keeps. The page *Rooms* offers them. */
import { graphemesOf, areNamesConfusable, parseName } from '#signaling/rules/names.ts';
import {
  createSeat,
  listResumableSeats,
  openSeat,
  resumeSeat,
  type SeatOutcome,
} from '#runtime/room/seats/seats.ts';
import type { SeatOfferView } from '#ui/base/kit/text/notices.ts';
import { lastUsedName } from '#ui/screens/entry/last-used-name.ts';
import type { PagePlatform } from '#runtime/platform/platform.ts';
import { loadRoomRecord } from '#runtime/room/entry/room-record.ts';
import type { RoomLink } from '#ui/base/addresses/addresses.ts';

/** Seats of all rooms, or of room `code`, that no tab holds now. */
export async function listSeatOffers(
  platform: PagePlatform,
  code?: string,
): Promise<SeatOfferView[]> {
  const found = (await listResumableSeats(platform, code)).filter(({ room }) => room !== '');
  return found.map(({ id, name, room, lastSeen }) => ({ id, name, code: room, lastSeen }));
}

/** Whether {@link screenName} made the name. */
const isScreen = ({ name }: { name: string }): boolean => /screen \d+$/i.test(name);

/** A name for a watcher, such as `Ana’s screen 42`. The random number tells Ana’s screens apart. */
function screenName(platform: PagePlatform, person: string): string {
  const number = Math.ceil(999 * platform.random());
  for (const characters = graphemesOf(person); ; characters.pop()) {
    const whose = characters.length === 0 ? 'Screen' : `${characters.join('')}’s screen`;
    const name = parseName(`${whose} ${number}`);
    if (name !== null) return name;
  }
}

/** Opens a watcher's seat. Prefers this tab's seat in the room, then an earlier watcher's, and else creates one. */
export async function openWatcherSeat(platform: PagePlatform, code: string): Promise<SeatOutcome> {
  const resumed = await resumeSeat(platform, code);
  // A watcher's seat is replaceable: if it is in use, lost or of another version, take another one.
  if (resumed.ok || resumed.why === 'failed') return resumed;
  const earlier = (await listResumableSeats(platform, code)).find(isScreen);
  if (earlier) return openSeat(platform, earlier.id);
  return createSeat(platform, {
    room: code,
    name: screenName(platform, lastUsedName(platform.browserStorage)),
    role: 'member',
  });
}

/** Opens a remote's seat. Prefers this tab's seat, then an earlier remote's (perhaps still a deputy), else a new one. */
export async function openRemoteSeat(platform: PagePlatform, code: string): Promise<SeatOutcome> {
  const resumed = await resumeSeat(platform, code);
  if (resumed.ok || resumed.why === 'failed') return resumed;
  const earlier = (await listResumableSeats(platform, code)).find(({ name }) =>
    /^Remote \d+$/.test(name),
  );
  if (earlier) return openSeat(platform, earlier.id);
  const name = `Remote ${Math.ceil(999 * platform.random())}`;
  return createSeat(platform, { room: code, name, role: 'member' });
}

/** The seat for a code and a name: this browser's free seat with that name, else a new one. */
export async function openSeatByName(
  platform: PagePlatform,
  code: string,
  name: string,
): Promise<SeatOutcome> {
  const own = (await listResumableSeats(platform, code)).find((offer) =>
    areNamesConfusable(offer.name, name),
  );
  return own
    ? openSeat(platform, own.id)
    : createSeat(platform, { room: code, name, role: 'member' });
}

/** Returns `outcome`, or a new seat of the same name if the seat is from another founder's room with this code. */
export async function ensureSeatMatchesLink(
  platform: PagePlatform,
  link: RoomLink | null,
  outcome: SeatOutcome,
): Promise<SeatOutcome> {
  if (!outcome.ok || !link?.founder) return outcome;
  const record = await loadRoomRecord(outcome.seat, link.code);
  if (record === null || record.facilitator === link.founder) return outcome;
  outcome.seat.close();
  return createSeat(platform, { room: link.code, name: outcome.seat.name, role: 'member' });
}
