/** The name of each member, from what people typed and what facilitators ordered. */
import { describe, expect, test } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { nameSkeletonsOf } from '#signaling/rules/names.ts';
import { removedGuestName } from '#runtime/room/moderation/name-table.ts';
import {
  addProxy,
  allTextsFingerprint,
  assignRandomNames,
  moderationEntriesMax,
  renameMember,
  showTypedNames,
  transferName,
} from '#runtime/room/moderation/moderation-config.ts';
import { r, roster } from '../../protocols/fixtures/ids.ts';
import { ModerationFixture } from './moderation-fixture.ts';

const ana = r(0);
const ben = r(1);
const eve = r(2);

describe('a name is bound to its key', () => {
  test('[T6] a member who comes back with another name keeps the first', () => {
    const room = new ModerationFixture({ [eve]: 'Eve' });
    room.members.note(eve, { present: false });
    room.arrive(eve, 'RUDE');
    expect(room.moderation.nameOf(eve)).toBe('Eve');
  });

  test.each(['Ben', 'Веn', 'Bot 2', 'B0t 1', 'Bot l', removedGuestName, 'You', 'Otter'])(
    '[T6] a guest who gets in as %s has a drawn name, and takes nobody’s',
    (name) => {
      const room = new ModerationFixture({ [ana]: 'Ana', [ben]: 'Ben' });
      room.order(renameMember(ana, 'Otter'));
      room.arrive(eve, name);
      expect(room.namesOf(ana, ben, eve)).toEqual(['Otter', 'Ben', 'Acorn']);
    },
  );

  test('[T6] a person gets the name back from a guest who took it meanwhile', () => {
    const room = new ModerationFixture({ [ben]: 'Ben' });
    room.members.note(ben, { present: false });
    room.arrive(eve, 'Ben');
    // So far it may be Ben himself, after a wiped disk.
    expect(room.namesOf(ben, eve)).toEqual(['Ben', 'Ben']);
    room.arrive(ben, 'Ben');
    expect(room.namesOf(ben, eve)).toEqual(['Ben', 'Acorn']);
  });
});

describe('the facilitator', () => {
  test('[T6] names a person who has left, and can still take that name back', () => {
    const room = new ModerationFixture({ [ana]: 'Ana' });
    room.moderation.mentioned = [ana, eve].map((id) => ({ id, name: 'RUDE' }));
    expect(room.namesOf(ana, eve)).toEqual(['Ana', 'RUDE']);
    room.order(assignRandomNames([ana]));
    expect(room.moderation.nameOf(eve)).not.toBe('RUDE');
    room.door = { ...room.door, allowListOnly: true };
    expect(room.moderation.nameOf(eve)).toBe(removedGuestName);
  });

  test('[T6] renames a person, and gives the name back', () => {
    const room = new ModerationFixture({ [eve]: 'Eve' });
    room.order(renameMember(eve, 'Maple'));
    expect(room.moderation.nameOf(eve)).toBe('Maple');
    room.order(renameMember(eve, null));
    expect(room.moderation.nameOf(eve)).toBe('Eve');
  });

  test('[T6] renames more people than the room can list, and no typed name returns', () => {
    const people = roster(moderationEntriesMax + 2);
    const room = new ModerationFixture(
      Object.fromEntries(people.map((id, i) => [id, `RUDE ${i}`])),
    );
    for (const [i, id] of people.entries()) room.order(renameMember(id, `Guest ${i}`));
    room.order(showTypedNames);
    expect(room.namesOf(...people).join()).not.toContain('RUDE');
    expect(room.namesOf(...people).at(-1)).toBe(`Guest ${people.length - 1}`);
  });

  test.each([true, false])(
    '[T6] passes a given name on, and the typed one stays hidden; first device present: %s',
    (present) => {
      const room = new ModerationFixture({ [eve]: 'RUDE', [ana]: 'Eve 2', [ben]: 'Eve 3' });
      room.members.note(eve, { present });
      room.order(renameMember(eve, 'Maple'));
      for (const change of [
        transferName(eve, ana, 'Maple'),
        renameMember(ana, 'Otter'),
        transferName(ana, ben, 'Otter'),
      ]) {
        room.order(change);
        expect(room.moderation.nameOf(eve)).not.toBe('RUDE');
      }
    },
  );

  test('[T6] forgets no proxy of the hall, and hides all texts if there are too many', () => {
    const room = new ModerationFixture({});
    for (const id of roster(100)) room.order(addProxy(id));
    expect(room.moderation.rules.proxies[0]).toEqual({ id: ana });
    expect(room.moderation.rules.hidden).toEqual([allTextsFingerprint]);
  });

  test('[T6] lets the room draw names: distinct, the same on all screens, and stable', () => {
    // These ids all choose the same first word.
    const people = roster(150);
    const screens = [people, people.toReversed()].map((heard) => {
      const room = new ModerationFixture(
        Object.fromEntries(heard.map((id) => [id, `RUDE ${id.slice(-2)}`])),
      );
      room.order(assignRandomNames(people));
      return room;
    });
    const [first = [], second] = screens.map((room) => room.namesOf(...people));
    expect(second).toEqual(first);
    expect(new Set(first.map((name) => nameSkeletonsOf(name)[0])).size).toBe(people.length);
    const [room] = screens as [ModerationFixture];
    room.remove(ana);
    room.arrive(r(999), 'RUDE late');
    expect(room.namesOf(...people)).toEqual([removedGuestName, ...first.slice(1)]);
    expect([...room.moderation.names.values()].join()).not.toContain('RUDE');
  });

  test('[T6] of the big room moderates its groups too', () => {
    const typed: Record<MemberId, string> = { [ben]: 'Ben', [eve]: 'RUDE' };
    const home = new ModerationFixture(typed);
    const group = new ModerationFixture(typed);
    group.moderation.follow(home.moderation);
    group.order(renameMember(ben, 'RUDE too'));
    home.order(renameMember(ben, 'Maple'));
    home.remove(eve);
    expect(group.namesOf(ben, eve)).toEqual(['Maple', removedGuestName]);
  });
});
