/** The hall's status, for members' screens. Only facilitators have the list of guests. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { signalingLimits } from '#signaling/rules/messages.ts';
import type { JoinedRoom } from '#runtime/room/joined-room.ts';

export interface HallGuestView {
  readonly id: MemberId;
  /** The display name as plain text, not a name tag: resolving a thousand tags in every frame would be slow. */
  readonly name: string;
  /** When the guest arrived, in ms since 1970. */
  readonly since: number;
  readonly isPresent: boolean;
  /** Whether the guest is a screen that only watches, rather than a person. */
  readonly isWatching: boolean;
  readonly isHandRaised: boolean;
  /** Whether the guest failed to connect when last offered a seat. */
  readonly hasMissedCall: boolean;
  readonly isRenamed: boolean;
  /** Whether the guest has exceeded its rate limit in the last minutes. */
  readonly isFlooding: boolean;
}

export interface HallStatus {
  readonly isOpen: boolean;
  /** Why the hall cannot be opened or closed now, in words; `null` if it can. */
  readonly fixedBecause: string | null;
  /** Whether a lesson decides who has a seat. */
  readonly isInLesson: boolean;
  /** Whether the facilitators let the hall write to the cluster. */
  readonly mayWrite: boolean;
  /** The number of people in the hall now. Screens that only watch are not counted. */
  readonly count: number;
  /** The guests who have raised a hand, earliest first. */
  readonly hands: readonly MemberId[];
  /** All guests in order of arrival, including absent ones. Members and removed guests are not listed. */
  readonly guests: readonly HallGuestView[];
}

type Listed = Pick<HallStatus, 'count' | 'hands' | 'guests'>;

/** Caches each session's guest list with its inputs, because a screen requests the list in every frame. */
const lists = new WeakMap<object, { sources: readonly unknown[]; listed: Listed }>();

function listOf({ session, hall }: JoinedRoom): Listed {
  const { names, rules } = session.moderation;
  const sources = [hall.listed, names];
  const known = lists.get(session);
  if (known?.sources.every((source, i) => source === sources[i])) return known.listed;
  const renamed = new Set(rules.given.map(({ id }) => id));
  const inHall = hall.listed.filter(({ id, isPresent }) => {
    return !rules.removed.has(id) && (isPresent || !session.members.get(id)?.present);
  });
  const people = inHall.filter(({ isPresent, isWatching }) => isPresent && !isWatching);
  const listed = {
    count: people.length,
    hands: people
      .filter(({ handSince }) => handSince !== null)
      .toSorted((a, b) => (a.handSince ?? 0) - (b.handSince ?? 0))
      .map(({ id }) => id),
    guests: inHall.map((guest) => ({
      id: guest.id,
      name: session.nameOf(guest.id),
      since: guest.since,
      isPresent: guest.isPresent,
      isWatching: guest.isWatching,
      isFlooding: guest.isFlooding,
      isHandRaised: guest.isPresent && guest.handSince !== null,
      hasMissedCall: guest.hasMissedCall,
      isRenamed: renamed.has(guest.id),
    })),
  };
  lists.set(session, { sources, listed });
  return listed;
}

export function hallStatusOf(handle: JoinedRoom): HallStatus {
  const { door, presenter, roomConfig } = handle.session;
  const listed = listOf(handle);
  return {
    ...listed,
    isOpen: door.hall !== undefined,
    fixedBecause: whyFixed(handle, listed),
    isInLesson: presenter !== null,
    mayWrite: roomConfig?.hallWrites ?? true,
  };
}

function whyFixed({ session, via }: JoinedRoom, { guests }: Listed): string | null {
  const places = signalingLimits.membersPerRoomMax;
  if (via === 'peers') {
    return `This room holds ${places} people. A hall needs a Synod server to pass on its messages, and this room uses a PeerServer.`;
  }
  if (!session.door.hall) return null;
  const tabs = session.members.present().length - (session.roomConfig?.bots.length ?? 0);
  const here = tabs + guests.filter(({ isPresent }) => isPresent).length;
  return here > places ? `The hall stays open: without it, a room holds ${places} people.` : null;
}
