import { expect, test } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import {
  withMembersAdmitted,
  withEntryMode,
  withGuestsAdmitted,
  withManyRemoved,
  withMembersRemoved,
  withOthersRemoved,
} from '#runtime/room/config/door-changes.ts';
import { policyLimits, initialOpenDoor, isOnDoorList } from '#signaling/rules/signed-policy.ts';
import { removedGuestName } from '#runtime/room/moderation/name-table.ts';
import { ModerationFixture } from './moderation-fixture.ts';

const idOf = (n: number): MemberId => n.toString(16).padStart(16, '0').repeat(2) as MemberId;
const ben = idOf(1);
const cy = idOf(2);
const eve = idOf(3);
const many = (length: number): MemberId[] => Array.from({ length }, (_, i) => idOf(100 + i));

test('[T7] a door that closes admits the list without the removed, and nobody more while it stays closed', () => {
  const closed = withEntryMode(withMembersRemoved(initialOpenDoor, [eve], []), 'approval', [
    ben,
    eve,
  ]);
  expect(closed).toEqual({
    ...initialOpenDoor,
    entry: 'approval',
    admitted: [ben],
    removed: [eve],
  });
  expect(withEntryMode(closed, 'locked', [ben, cy]).admitted).toEqual([ben]);
});

test('[T7] a removal can be undone in a locked room', () => {
  const locked = withEntryMode(initialOpenDoor, 'locked', [ben, cy]);
  expect(withMembersAdmitted(withMembersRemoved(locked, [cy], []), [cy], [])).toEqual(locked);
});

test('[T7] a key that falls off the full list of removed keys finds the door closed', () => {
  const full = withMembersRemoved(initialOpenDoor, [eve, ...many(policyLimits.removedMax - 1)], []);
  expect(full.entry).toBe('open');
  const door = withMembersRemoved(full, [cy], [ben, cy, eve]);
  expect(door).toMatchObject({ entry: 'approval', admitted: [ben] });
  expect(door.removed).toHaveLength(policyLimits.removedMax);
});

test('[T7] a full list of admitted people loses somebody absent, and nobody who is here', () => {
  const full = withEntryMode(initialOpenDoor, 'approval', [
    ben,
    ...many(policyLimits.admittedMax - 1),
  ]);
  const { admitted } = withMembersAdmitted(full, [cy], [ben]);
  expect(admitted).toEqual(expect.arrayContaining([ben, cy]));
  expect(admitted).toHaveLength(policyLimits.admittedMax);
});

test('[T6] no wave of removals brings a name back, nor does an open door', () => {
  const keys = many(2_800);
  const room = new ModerationFixture({ [ben]: 'Ben', [eve]: 'RUDE' });
  room.door = withMembersRemoved(room.door, [eve], [ben, eve]);
  for (const wave of [keys.slice(0, 1_400), keys.slice(1_400)]) {
    room.door = withEntryMode(withManyRemoved(room.door, wave, [ben, ...wave]), 'open', []);
  }
  expect(room.door.removed).not.toContain(eve);
  expect(room.namesOf(ben, eve)).toEqual(['Ben', removedGuestName]);
  expect([ben, eve, ...keys].filter((id) => !room.moderation.isRemoved(id))).toEqual([ben]);
});

test('[T7] a roll call keeps a full hall, and a full list pushes nobody out', () => {
  const hall = many(1_500);
  const before = { ...initialOpenDoor, hall: { members: [ben, eve] } };
  const door = withOthersRemoved(before, [ben, ...hall], [ben, cy]);
  expect(door).toMatchObject({ entry: 'approval', removed: [eve], hall: { members: [ben] } });
  const flooded = withGuestsAdmitted(door, many(5_000).slice(1_500));
  expect([ben, cy, eve, ...hall].filter((id) => !isOnDoorList(flooded, id))).toEqual([cy, eve]);
});
