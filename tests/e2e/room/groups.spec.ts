/**
 * The sheet of the draw, and both ways back to the big room. A draw needs four guests with links, so only real tabs can
 * show them. What the groups do meanwhile is in room-simulation/stories/groups.test.ts.
 */
import { roomAbandonedAfterMs } from '#runtime/room/config/facilitator-presence.ts';
import { expectAccessible } from '../helpers/axe.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { waitTimeoutMs } from '../helpers/timeout.ts';
import {
  tabAt,
  expectLinked,
  joinAsNewMember,
  buttonNamed,
  openLobby,
  press,
} from '../helpers/room.ts';
import { readRoomView } from '../helpers/screen.ts';

test(
  "one draw makes two groups, one press calls them back, and somebody who came by a group's link follows",
  { tag: '@tabs' },
  async ({ context }) => {
    const room = await openLobby(context, 6);
    const host = tabAt(room.tabs, 0).page;
    const guests = room.tabs.slice(1, 5);
    const { name: away, page: late } = tabAt(room.tabs, 5);
    await press(buttonNamed(host, 'Room'));
    await press(buttonNamed(host, 'Split into groups'));
    const sheet = host.getByRole('dialog', { name: 'Split into groups' });
    await press(sheet.getByRole('radio', { name: '2', exact: true }));
    await expect(sheet.getByRole('status')).toContainText('2 groups: 1 of 3 and 1 of 2.');
    await late.goto('about:blank');
    await expect(sheet.getByText(`${away} left after this draw`)).toBeVisible();
    await press(buttonNamed(host, 'Draw again'));
    await expect(sheet.getByRole('status')).toContainText('2 groups of 2.');
    await expectAccessible(host);
    await press(buttonNamed(host, 'Send everybody to their groups'));
    await expect(host.getByRole('heading', { name: 'Split into 2 groups' })).toBeVisible();
    await expectAccessible(host);
    for (const { page } of guests) {
      await expect(page.getByText(/^Group [12] of 2\./)).toBeVisible();
      await expectLinked(page, 2);
      // The address stays that of the big room, which outlives the group.
      await expect(page).toHaveURL(new RegExp(`#/r/${room.code}`));
    }

    await late.goto(`/${(await readRoomView(tabAt(guests, 0).page, 'header')).tabUrl}`);
    await joinAsNewMember(late, 'Zoe');
    await expectLinked(late, 3);
    await press(buttonNamed(host, 'Back to the big room'));
    await press(buttonNamed(host, 'Call everybody back?'));
    for (const { page } of guests) await expectLinked(page, 5);
    const wayBack = buttonNamed(late, 'Back to the big room');
    await expect(wayBack).toBeVisible({ timeout: roomAbandonedAfterMs + waitTimeoutMs });
    await expect(late.getByText(/who runs this room, has been gone for/)).toBeVisible();
    await expectAccessible(late);
    await press(wayBack);
    for (const { page } of room.tabs) {
      await expect(page).toHaveURL(new RegExp(`#/r/${room.code}$`));
      await expect(page.getByRole('heading', { name: '6 people are here.' })).toBeVisible();
    }
  },
);
