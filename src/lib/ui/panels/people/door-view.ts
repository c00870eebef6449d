/** What a facilitator sees of the door. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Door } from '#signaling/rules/signed-policy.ts';
import type { JoinedRoom } from '#runtime/room/joined-room.ts';
import { applicantNumberOf } from '#ui/cluster/status/signaling-view.ts';
import { memberNameTag } from '#ui/cluster/model/untrusted/text-tags.ts';
import { foldName, maskText } from './people-view.ts';

export interface WaitingGuest {
  readonly id: MemberId;
  /** As the guest typed it, unless the room draws the names. */
  readonly name: string;
  /** Four digits that the guest's screen shows too. */
  readonly number: string;
  /** By its own word: it was here, and has wiped its disk. */
  readonly wiped: boolean;
}

export interface DoorGuest {
  readonly id: MemberId;
  readonly name: string;
  /** When it came, in ms since 1970. */
  readonly since: number;
}

export interface DoorView {
  readonly entry: Door['entry'];
  readonly waiting: readonly WaitingGuest[];
  /** The guests on the list, earliest first. */
  readonly guests: readonly DoorGuest[];
  /** Guests who are at the server and have made no link, though they had time for it. */
  readonly unlinked: readonly MemberId[];
  /** Those of the last removal of many. */
  readonly lastRemoved: readonly MemberId[];
  /** The removed keys that this tab has met. */
  readonly removedCount: number;
  /** Whether everybody who is not on the door's list counts as removed. */
  readonly isAllowListOnly: boolean;
  /** The room of a group has no roll call of its own. */
  readonly mayCallRoll: boolean;
}

/** `name`: only its first letters. */
export type RemovedGuest = Pick<WaitingGuest, 'id' | 'name' | 'number'>;

/** A link falls back to the server's relay after four seconds, so an honest guest has one by now. In ms. */
const linkedWithinMs = 6_000;

/** `null` on the screens of guests. */
export function doorViewOf({
  session,
  door,
  group,
}: Pick<JoinedRoom, 'session' | 'door' | 'group'>): DoorView | null {
  if (!session.isFacilitator) return null;
  const { guests } = door;
  const { moderation } = session;
  const now = session.clock.wallClock();
  return {
    entry: session.door.entry,
    waiting: door.waiting.map(({ id, name, wiped }) => ({
      id: id as MemberId,
      name: moderation.rules.drawn === null ? name : 'A guest',
      number: applicantNumberOf(id),
      wiped,
    })),
    guests: guests.map(({ id, since }) => ({ id, name: memberNameTag(id), since })),
    unlinked: door.unlinked
      .filter(({ since }) => now - since >= linkedWithinMs)
      .map(({ id }) => id),
    lastRemoved: door.lastRemoved,
    removedCount: door.removedCount,
    isAllowListOnly: session.door.allowListOnly === true,
    mayCallRoll: group === null,
  };
}

const foundMax = 6;

/** The removed people who have exactly this name or number. */
export function findRemovedGuests(
  { door }: Pick<JoinedRoom, 'door'>,
  query: string,
): readonly RemovedGuest[] {
  const wanted = foldName(query.trim());
  if (wanted === '') return [];
  return door.removed
    .filter(({ id, name }) => applicantNumberOf(id) === wanted || foldName(name) === wanted)
    .slice(0, foundMax)
    .map(({ id, name }) => ({ id, name: maskText(name), number: applicantNumberOf(id) }));
}
