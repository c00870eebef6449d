/** Who is asked to reload. */
import { expect, test } from 'vitest';
import {
  upgradeNoteOf,
  upgradeNotes,
  type RoomVersionStatus,
} from '#ui/base/upgrade/upgrade-notes.ts';

const guest: RoomVersionStatus = { isFacilitator: false, isKeptOut: false, isUpgraded: false };
const roomStatuses = {
  'a tab outside a room': null,
  'a guest': guest,
  'a guest who has reloaded': { ...guest, isUpgraded: true },
  'a guest who is kept out': { ...guest, isKeptOut: true },
  'a facilitator': { ...guest, isFacilitator: true },
  'a facilitator who has reloaded': { ...guest, isFacilitator: true, isUpgraded: true },
  'a facilitator who is kept out': { ...guest, isFacilitator: true, isKeptOut: true },
};

test.each([
  ['a tab outside a room', 'other', null],
  ['a guest', 'other', null],
  ['a guest who has reloaded', 'same', null],
  ['a guest who is kept out', 'other', 'oldGuest'],
  ['a guest who is kept out', 'same', 'newGuest'],
  ['a facilitator', 'same', null],
  ['a facilitator', 'unreachable', null],
  ['a facilitator', 'other', 'oldFacilitator'],
  ['a facilitator who has reloaded', 'same', 'newFacilitator'],
  ['a facilitator who is kept out', 'same', 'newFacilitator'],
] as const)('%s, whose site is %s, gets the note %s', (who, site, note) => {
  expect(upgradeNoteOf({ site, isPartMissing: false, roomStatus: roomStatuses[who] })).toBe(note);
});

test.each([
  ['same', 'Reload the page.'],
  ['other', 'its old version'],
  ['unreachable', 'Check your network'],
] as const)('a part that is missing while the site is %s offers a reload', (site, words) => {
  const kind = upgradeNoteOf({ site, isPartMissing: true, roomStatus: null });
  expect(kind && upgradeNotes[kind]).toMatchObject({
    text: expect.stringContaining(words),
    offersReload: true,
  });
});
