/** The facilitator's view of admission control (the *door*): waiting, admitted and removed guests. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Door } from '#signaling/rules/signed-policy.ts';
import type { JoinedRoom } from '#runtime/room/joined-room.ts';
import { applicantNumberOf } from '#ui/cluster/status/signaling-view.ts';
import { memberNameTag } from '#runtime/room/moderation/text-tags.ts';
import { foldName, maskText } from './people-view.ts';

export interface WaitingGuest {
  readonly id: MemberId;
  /** The name that the guest typed, or “A guest” if the room assigns random names. */
  readonly name: string;
  /** Four digits that the guest's screen shows too. */
  readonly number: string;
  /** Whether the guest claims to be a former member that wiped its disk. The claim is not verified. */
  readonly wiped: boolean;
}

export interface DoorGuest {
  readonly id: MemberId;
  readonly name: string;
  /** When the guest arrived, in ms since 1970. */
  readonly since: number;
}

export interface DoorView {
  readonly entry: Door['entry'];
  readonly waiting: readonly WaitingGuest[];
  /** The admitted guests, in order of arrival. */
  readonly guests: readonly DoorGuest[];
  /** Guests who are connected to the server, but have opened no link within `linkedWithinMs`. */
  readonly unlinked: readonly MemberId[];
  /** The guests that the last bulk removal removed. */
  readonly lastRemoved: readonly MemberId[];
  /** The number of removed members that this tab knows of. */
  readonly removedCount: number;
  /** Whether everybody who is not on the door's list counts as removed. */
  readonly isAllowListOnly: boolean;
  /** Whether a roll call can be started. It is `false` in the room of a group. */
  readonly mayCallRoll: boolean;
}

/** A removed guest in a search result. `name` is masked to its first letters. */
export type RemovedGuest = Pick<WaitingGuest, 'id' | 'name' | 'number'>;

/** The time in which an honest guest gets a link, in ms. A link falls back to the server's relay after four seconds. */
const linkedWithinMs = 6_000;

/** Builds the view of admission control; `null` unless this tab is a facilitator's. */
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
