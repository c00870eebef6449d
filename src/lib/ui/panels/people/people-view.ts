/**
 * The sheet *People*, in which a facilitator admits, renames and removes guests, hides texts and makes deputies. This
 * file says what it shows of each person; door-view.ts says who waits.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { ScreenSession } from '#runtime/room/joined-room.ts';
import { describeBot, type LobbyMember } from '#ui/cluster/model/members.ts';
import { memberNameTag } from '#runtime/room/moderation/text-tags.ts';
import { graphemesOf } from '#signaling/rules/names.ts';
import type { RoomHeader } from '#ui/cluster/status/room-header.ts';
import type { HallGuestView, HallStatus } from '#ui/cluster/status/hall-status.ts';
import type { BotsView } from '#ui/panels/bots/bot-seats.ts';
import type { DoorView } from './door-view.ts';
import type { RollCallView } from './roll-call-view.ts';

/** A report that a member has exceeded its rate limit. */
export interface MessageFloodView {
  /** Whether this tab observed the flood itself. `isMuted`: whether it still drops that member's messages. */
  readonly isSeenHere: boolean;
  readonly isMuted: boolean;
  /** The names of the other members who report the flood. Their reports are not verified. */
  readonly reporters: readonly string[];
}

export interface PersonView {
  readonly id: MemberId;
  /** The display name, which is the same on all screens. */
  readonly name: string;
  readonly state: 'here' | 'absent' | 'removed';
  readonly mine: boolean;
  readonly facilitator: boolean;
  /** Where a bot runs, such as `a bot in Leo’s tab`; empty for a person. */
  readonly bot: string;
  /** Whether a facilitator gave the name. */
  readonly isRenamed: boolean;
  /** Set if the member has exceeded its rate limit in the last few minutes. */
  readonly flood: MessageFloodView | null;
}

export interface PeopleView {
  /** All members, in the order in which this tab learned of them, so that no row moves during a tap. */
  readonly all: readonly PersonView[];
  /** Whether the room assigns random names. */
  readonly isDrawn: boolean;
  /** Whether typed names cannot be shown again, because more people were renamed than the room can list. */
  readonly isDrawnForGood: boolean;
  /** Whether big screens show an empty page. */
  readonly isBlank: boolean;
  /** The fingerprints of the keys and values that a facilitator has hidden. */
  readonly hidden: readonly string[];
}

/** The data that the *People* sheet displays. */
export interface PeopleSheetView {
  readonly header: RoomHeader;
  readonly members: readonly LobbyMember[];
  readonly people: PeopleView;
  /** The state of admission control; `null` on the screens of guests. */
  readonly door: DoorView | null;
  /** The running roll call, or `null`. */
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
      bot: describeBot(session, id),
      isRenamed: given.some((one) => one.id === id),
      flood: removed.has(id) ? null : floodOf(session, id),
    })),
    isDrawn: drawn !== null,
    isDrawnForGood: moderation.rules.isDrawnForGood ?? false,
    isBlank: blank,
    hidden,
  };
}

/** A guest of the hall, for a row of the sheet. */
export function personViewOfGuest({ id, name, isPresent, isRenamed }: HallGuestView): PersonView {
  const state = isPresent ? 'here' : 'absent';
  return { id, name, state, isRenamed, mine: false, facilitator: false, bot: '', flood: null };
}

/** Normalizes a name for searching: lower case, and without accents, which a facilitator may be unable to type. */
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

/** Masks a text to two letters (`Ev…`). A facilitator can still find it, but the audience cannot read it. */
export function maskText(text: string): string {
  const letters = graphemesOf(text.slice(0, 64));
  return letters.length <= 2 ? text : `${letters.slice(0, 2).join('')}…`;
}
