/** What the sheet *People* shows to a facilitator. */
import type { MemberId } from '#protocols/contract/ids.ts';
import type { RoomSession } from '../../room/session.ts';
import { botWords } from './bots.ts';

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
}

export interface PeopleView {
  /** In the order in which this tab heard of them, so that no row moves under a finger. */
  readonly all: readonly PersonView[];
  /** Whether the room draws the names. */
  readonly isDrawn: boolean;
  /** Whether big screens show an empty page. */
  readonly isBlank: boolean;
}

export function peopleOf(session: RoomSession): PeopleView {
  const { moderation, gossip } = session;
  const { given, drawn, blank, removed } = moderation.rules;
  const members = gossip.members.all().filter(({ id, name, present }) => {
    return present || name !== '' || removed.has(id);
  });
  return {
    all: members.map(({ id, present }) => ({
      id,
      name: moderation.nameOf(id),
      state: removed.has(id) ? 'removed' : present ? 'here' : 'absent',
      mine: id === session.id,
      facilitator: session.facilitators.includes(id),
      bot: botWords(session, id),
      isRenamed: given.some((one) => one.id === id),
    })),
    isDrawn: drawn !== null,
    isBlank: blank,
  };
}
