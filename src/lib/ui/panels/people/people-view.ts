/**
 * The sheet *People*, in which a facilitator admits, renames and removes guests, hides texts and makes deputies. This
 * file says what it shows of each person; door-view.ts says who waits.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { ScreenSession } from '#runtime/room/joined-room.ts';
import { describeBotHost, type LobbyMember } from '#ui/cluster/model/members.ts';
import { memberNameTag } from '#ui/cluster/model/untrusted/text-tags.ts';
import { graphemesOf } from '#signaling/rules/names.ts';
import type { RoomHeader } from '#ui/cluster/status/room-header.ts';
import type { HallGuestView, HallStatus } from '#ui/cluster/status/hall-status.ts';
import type { BotsView } from '#ui/panels/bots/bot-seats.ts';
import type { DoorView } from './door-view.ts';
import type { RollCallView } from './roll-call-view.ts';

/** A member has sent more than its budget allows. */
export interface MessageFloodView {
  /** Whether this tab has seen it, and whether it still does not listen. */
  readonly isSeenHere: boolean;
  readonly isMuted: boolean;
  /** The names of others whose tabs say so. That proves nothing. */
  readonly reporters: readonly string[];
}

export interface PersonView {
  readonly id: MemberId;
  /** As all screens show it. */
  readonly name: string;
  readonly state: 'here' | 'absent' | 'removed';
  readonly mine: boolean;
  readonly facilitator: boolean;
  /** `a bot in Leo’s tab`; empty for a person. */
  readonly bot: string;
  /** Whether a facilitator gave the name. */
  readonly isRenamed: boolean;
  /** `null` unless it has sent too much in the last minutes. */
  readonly flood: MessageFloodView | null;
}

export interface PeopleView {
  /** In the order in which this tab learned of them, so that no row moves under a finger. */
  readonly all: readonly PersonView[];
  /** Whether the room draws the names. */
  readonly isDrawn: boolean;
  /** Whether big screens show an empty page. */
  readonly isBlank: boolean;
  /** The fingerprints of the keys and values that a facilitator has hidden. */
  readonly hidden: readonly string[];
}

/** All that the sheet shows. */
export interface PeopleSheetView {
  readonly header: RoomHeader;
  readonly members: readonly LobbyMember[];
  readonly people: PeopleView;
  /** `null` on the screens of guests. */
  readonly door: DoorView | null;
  /** `null` unless one runs. */
  readonly rollCall: RollCallView | null;
  readonly bots: BotsView;
  readonly hall: HallStatus;
}

function floodOf(session: ScreenSession, member: MemberId): MessageFloodView | null {
  const { links, moderation } = session;
  const { removed } = moderation.rules;
  const all = links.floodReportersOf(member).filter((id) => !removed.has(id));
  if (all.length === 0) return null;
  return {
    isSeenHere: all.includes(session.id),
    isMuted: links.isMuted(member),
    reporters: all.filter((id) => id !== session.id).map((id) => moderation.nameOf(id)),
  };
}

export function peopleViewOf(session: ScreenSession): PeopleView {
  const { moderation } = session;
  const { given, drawn, blank, hidden, removed } = moderation.rules;
  const members = session.members.all().filter(({ id, name, present }) => {
    return present || name !== '' || removed.has(id);
  });
  return {
    all: members.map(({ id, present }) => ({
      id,
      name: memberNameTag(id),
      state: removed.has(id) ? 'removed' : present ? 'here' : 'absent',
      mine: id === session.id,
      facilitator: session.facilitators.includes(id),
      bot: describeBotHost(session, id),
      isRenamed: given.some((one) => one.id === id),
      flood: removed.has(id) ? null : floodOf(session, id),
    })),
    isDrawn: drawn !== null,
    isBlank: blank,
    hidden,
  };
}

/** A guest of the hall, for a row of the sheet. */
export function personViewOfGuest({ id, name, isPresent, isRenamed }: HallGuestView): PersonView {
  const state = isPresent ? 'here' : 'absent';
  return { id, name, state, isRenamed, mine: false, facilitator: false, bot: '', flood: null };
}

/** Without case and accents, which a facilitator may not be able to type. */
export const foldName = (text: string): string =>
  text.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase();

/** The guests whose names contain `query`: raised hands in their order, then flooders, the others, the absent. */
export function findHallGuests(
  { guests, hands }: HallStatus,
  query: string,
): readonly HallGuestView[] {
  const part = foldName(query.trim());
  const places = new Map(hands.map((id, place) => [id, place]));
  const rankOf = ({ id, isPresent, isFlooding }: HallGuestView): number =>
    places.get(id) ?? hands.length + (isFlooding ? 0 : isPresent ? 1 : 2);
  return guests
    .filter(({ name }) => part === '' || foldName(name).includes(part))
    .sort((a, b) => rankOf(a) - rankOf(b));
}

/** `Ev…`: enough for a facilitator to find a name or a value while the hall looks at the same screen. */
export function maskText(text: string): string {
  const letters = graphemesOf(text.slice(0, 64));
  return letters.length <= 2 ? text : `${letters.slice(0, 2).join('')}…`;
}
