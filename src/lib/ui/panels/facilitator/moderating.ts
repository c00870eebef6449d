/** The facilitator's actions for names, values and the wall. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { nameRule, parseName } from '#signaling/rules/names.ts';
import type { RoomHandle } from '#runtime/room/entry/room-entry.ts';
import { drawnName } from '#runtime/room/moderation/drawn-names.ts';
import { TakenNames } from '#runtime/room/moderation/name-table.ts';
import { drawNames, hide, passOn, rename, showAgain } from '#runtime/room/moderation/orders.ts';
import type { Returner } from '#runtime/room/moderation/second-device.ts';
import { writtenOf, type WrittenView } from '#ui/cluster/model/foreign/written.ts';

export interface ReturnerView extends Returner {
  /** As screens show `id`, and as they show `was`. */
  readonly name: string;
  readonly nameBefore: string;
  /** Whether the first device is connected. */
  readonly isStillHere: boolean;
}

export interface Moderating {
  /** Gives `member` a drawn name that nobody has. */
  drawName(member: MemberId): Promise<void>;
  /** Gives `member` a name that the facilitator typed. Resolves to what is wrong with it; empty if nothing is. */
  rename(member: MemberId, typed: string): Promise<string>;
  /** `member` has the name again that they typed. */
  giveNameBack(member: MemberId): Promise<void>;
  /** `member` is the person who was `was` on another device, and gets that name and score. */
  passOn(was: MemberId, member: MemberId): Promise<void>;
  /** The members that seem to be such a person. */
  returners(): readonly ReturnerView[];
  /** Whether the room draws all names. */
  drawNames(drawn: boolean): Promise<void>;
  /** The keys and values that can be hidden now. */
  written(): readonly WrittenView[];
  /** Whether all screens hide the keys and values with these fingerprints. */
  hide(fingerprints: readonly string[], hidden: boolean): Promise<void>;
  blankWall(blank: boolean): Promise<void>;
}

export function moderatingOf({ facilitator, session, hall }: RoomHandle): Moderating {
  const { moderation, members } = session;
  return {
    drawName(member) {
      const taken = new TakenNames(moderation.names.values());
      const name = drawnName(member, (word) => taken.has(word));
      return facilitator.moderate(rename(member, name));
    },
    async rename(member, typed) {
      const name = parseName(typed);
      if (name === null) return nameRule;
      const others = [...moderation.names].flatMap(([id, held]) => (id === member ? [] : held));
      if (new TakenNames(others).has(name)) return 'This name is not free. Type another.';
      await facilitator.moderate(rename(member, name));
      return '';
    },
    giveNameBack: (member) => facilitator.moderate(rename(member, null)),
    passOn: (was, member) => facilitator.moderate(passOn(was, member, moderation.nameOf(was))),
    returners: () =>
      moderation.returners(session.facilitators).map(({ id, was }) => ({
        id,
        was,
        name: moderation.nameOf(id),
        nameBefore: moderation.nameOf(was),
        isStillHere:
          Boolean(members.get(was)?.present) ||
          hall.guests.some((guest) => guest.id === was && guest.isPresent),
      })),
    drawNames(drawn) {
      const people = members.present().map(({ id }) => id);
      return facilitator.moderate(drawn ? drawNames(people) : () => ({ drawn: null }));
    },
    written: () => writtenOf(moderation, session.id),
    hide: (fingerprints, hidden) => facilitator.moderate((hidden ? hide : showAgain)(fingerprints)),
    blankWall: (blank) => facilitator.moderate(() => ({ blank })),
  };
}
