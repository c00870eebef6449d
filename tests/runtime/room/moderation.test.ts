/** The name of each member, from what people typed and what facilitators ordered. */
import { describe, expect, test } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { looksOf } from '#signaling/rules/names.ts';
import { removedName } from '#runtime/room/moderation/name-table.ts';
import { drawNames, rename } from '#runtime/room/moderation/orders.ts';
import { r, roster } from '../../protocols/fixtures/ids.ts';
import { ModeratedRoom } from './moderated-room.ts';

const ana = r(0);
const ben = r(1);
const eve = r(2);

describe('a name is bound to its key', () => {
  test('[T6] a member who comes back with another name keeps the first', () => {
    const room = new ModeratedRoom({ [eve]: 'Eve' });
    room.members.note(eve, { present: false });
    room.arrive(eve, 'RUDE');
    expect(room.moderation.nameOf(eve)).toBe('Eve');
  });

  test.each(['Ben', 'Веn', 'Bot 2', 'B0t 1', 'Bot l', removedName, 'You', 'Otter'])(
    '[T6] a guest who gets in as %s has a drawn name, and takes nobody’s',
    (name) => {
      const room = new ModeratedRoom({ [ana]: 'Ana', [ben]: 'Ben' });
      room.order(rename(ana, 'Otter'));
      room.arrive(eve, name);
      expect(room.namesOf(ana, ben, eve)).toEqual(['Otter', 'Ben', 'Acorn']);
    },
  );

  test('[T6] a person gets the name back from a guest who took it meanwhile', () => {
    const room = new ModeratedRoom({ [ben]: 'Ben' });
    room.members.note(ben, { present: false });
    room.arrive(eve, 'Ben');
    // So far it may be Ben himself, after a wiped disk.
    expect(room.namesOf(ben, eve)).toEqual(['Ben', 'Ben']);
    room.arrive(ben, 'Ben');
    expect(room.namesOf(ben, eve)).toEqual(['Ben', 'Acorn']);
  });
});

describe('the facilitator', () => {
  test('[T6] renames a person, and gives the name back', () => {
    const room = new ModeratedRoom({ [eve]: 'Eve' });
    room.order(rename(eve, 'Maple'));
    expect(room.moderation.nameOf(eve)).toBe('Maple');
    room.order(rename(eve, null));
    expect(room.moderation.nameOf(eve)).toBe('Eve');
  });

  test('[T6] lets the room draw names: distinct, the same on all screens, and stable', () => {
    // These ids all choose the same first word.
    const people = roster(150);
    const screens = [people, people.toReversed()].map((heard) => {
      const room = new ModeratedRoom(
        Object.fromEntries(heard.map((id) => [id, `RUDE ${id.slice(-2)}`])),
      );
      room.order(drawNames(people));
      return room;
    });
    const [first = [], second] = screens.map((room) => room.namesOf(...people));
    expect(second).toEqual(first);
    expect(new Set(first.map((name) => looksOf(name)[0])).size).toBe(people.length);
    const [room] = screens as [ModeratedRoom];
    room.remove(ana);
    room.arrive(r(999), 'RUDE late');
    expect(room.namesOf(...people)).toEqual([removedName, ...first.slice(1)]);
    expect([...room.moderation.names.values()].join()).not.toContain('RUDE');
  });

  test('[T6] of the big room moderates its groups too', () => {
    const typed: Record<MemberId, string> = { [ben]: 'Ben', [eve]: 'RUDE' };
    const home = new ModeratedRoom(typed);
    const group = new ModeratedRoom(typed);
    group.moderation.follow(home.moderation);
    group.order(rename(ben, 'RUDE too'));
    home.order(rename(ben, 'Maple'));
    home.remove(eve);
    expect(group.namesOf(ben, eve)).toEqual(['Maple', removedName]);
  });
});
