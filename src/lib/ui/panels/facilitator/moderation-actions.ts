/** The facilitator's actions for names, values and the wall. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { nameRuleText, parseName } from '#signaling/rules/names.ts';
import { randomNameFor } from '#runtime/room/moderation/random-names.ts';
import { TakenNames } from '#runtime/room/moderation/name-table.ts';
import {
  assignRandomNames,
  hideTexts,
  transferName,
  renameMember,
  showTypedNames,
  unhideTexts,
} from '#runtime/room/moderation/moderation-config.ts';
import type { ReturningMember } from '#runtime/room/moderation/second-device.ts';
import type { JoinedRoom } from '#runtime/room/joined-room.ts';
import { hideableTextsOf, type HideableText } from '#ui/cluster/model/untrusted/hideable-texts.ts';

export interface ReturningMemberView extends ReturningMember {
  /** The member's current display name. `nameBefore` is the name of the earlier member that it seems to be. */
  readonly name: string;
  readonly nameBefore: string;
  /** Whether the person's previous device is still connected. */
  readonly isStillHere: boolean;
}

export interface ModerationActions {
  /** Gives `member` a random name that is not taken. */
  drawName(member: MemberId): Promise<void>;
  /** Gives `member` a name that the facilitator typed. Resolves to what is wrong with it; empty if nothing is. */
  rename(member: MemberId, typed: string): Promise<string>;
  /** Restores the name that `member` originally typed. */
  restoreName(member: MemberId): Promise<void>;
  /** Transfers the name and score of `was` to `member`, who is the same person on another device. */
  passOn(was: MemberId, member: MemberId): Promise<void>;
  /** The members that seem to be an earlier member returning on another device. */
  returners(): readonly ReturningMemberView[];
  /** Sets whether the room assigns random names to everybody. */
  drawNames(drawn: boolean): Promise<void>;
  /** The keys and values that can be hidden now. */
  written(): readonly HideableText[];
  /** Hides or unhides, on all screens, the keys and values with these fingerprints. */
  hide(fingerprints: readonly string[], hidden: boolean): Promise<void>;
  blankWall(blank: boolean): Promise<void>;
}

export function moderationActionsOf({ facilitator, session, hall }: JoinedRoom): ModerationActions {
  const { moderation, members } = session;
  return {
    drawName(member) {
      const taken = new TakenNames(moderation.names.values());
      const name = randomNameFor(member, (word) => taken.has(word));
      return facilitator.moderate(renameMember(member, name));
    },
    async rename(member, typed) {
      const name = parseName(typed);
      if (name === null) return nameRuleText;
      const others = [...moderation.names].flatMap(([id, held]) => (id === member ? [] : held));
      if (new TakenNames(others).has(name)) return 'This name is not free. Type another.';
      await facilitator.moderate(renameMember(member, name));
      return '';
    },
    restoreName: (member) => facilitator.moderate(renameMember(member, null)),
    passOn: (was, member) =>
      facilitator.moderate(transferName(was, member, moderation.nameOf(was))),
    returners() {
      const inHall = new Set(hall.listed.flatMap(({ id, isPresent }) => (isPresent ? id : [])));
      return moderation.returners(session.facilitators).map(({ id, was }) => ({
        id,
        was,
        name: moderation.nameOf(id),
        nameBefore: moderation.nameOf(was),
        isStillHere: Boolean(members.get(was)?.present) || inHall.has(was),
      }));
    },
    drawNames(drawn) {
      const people = members.present().map(({ id }) => id);
      return facilitator.moderate(drawn ? assignRandomNames(people) : showTypedNames);
    },
    written: () => hideableTextsOf(moderation, session.id),
    hide: (fingerprints, hidden) =>
      facilitator.moderate((hidden ? hideTexts : unhideTexts)(fingerprints)),
    blankWall: (blank) => facilitator.moderate(() => ({ blank })),
  };
}
