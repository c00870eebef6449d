/**
 * The sheets and buttons by which a room gets other facilitators. Each needs a second person, so only real tabs can draw
 * them. The rules are in room-simulation/stories/basics/authority.test.ts.
 */
import type { Page } from '@playwright/test';
import { roomAbandonedAfterMs } from '#runtime/room/config/facilitator-presence.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { waitTimeoutMs } from '../helpers/timeout.ts';
import {
  expectLinked,
  enterName,
  buttonNamed,
  openLobby,
  press,
  type NamedTab,
} from '../helpers/room.ts';

const startButton = (page: Page) => page.getByRole('button', { name: /^Start Raft/ });

test(
  '[T1] the founder adds and withdraws a second device and a deputy; without her, people move together',
  { tag: '@tabs' },
  async ({ context }) => {
    const room = await openLobby(context, 2);
    const [{ page: ana }, { page: ben }] = room.tabs as [NamedTab, NamedTab];
    await press(ana.getByRole('button', { name: /^People/ }));
    await press(buttonNamed(ana, 'Add a second device'));
    const code = await ana.locator('[data-device-code]').innerText();
    const phone = await context.newPage();
    await phone.goto(`/#/r/${room.code}?device=${code}`);
    await enterName(phone, 'Phone');
    const number = phone.locator('[data-device-number]');
    await expect(number).toBeVisible();
    await expect(ana.locator('[data-device-number]')).toHaveText(await number.innerText());
    await press(buttonNamed(ana, 'Yes, the same'));
    await expect(number).toBeHidden();

    await ana.getByLabel('Person for a new deputy').selectOption({ label: 'Ben' });
    await press(buttonNamed(ana, 'Make deputy'));
    await press(buttonNamed(ana, 'Give all controls?'));
    for (const page of [ben, phone]) await expect(startButton(page)).toBeVisible();
    for (const name of ['Ben', 'Phone']) await press(buttonNamed(ana, `Withdraw ${name}`));
    for (const page of [ben, phone]) await expect(startButton(page)).toBeHidden();

    await ana.goto('about:blank');
    const move = buttonNamed(ben, 'Move to a new room');
    await expect(move).toBeVisible({ timeout: roomAbandonedAfterMs + waitTimeoutMs });
    await expect(ben.getByText(/^Ana, who runs this room, has been gone for/)).toBeVisible();
    await press(move);
    await press(buttonNamed(ben, 'Open a new room'));
    await press(buttonNamed(ben, 'Leave this room?'));
    await press(buttonNamed(phone, 'Ben invites you to a new room'));
    await press(buttonNamed(phone, 'Join Ben'));
    for (const page of [ben, phone]) {
      await expect(page).not.toHaveURL(new RegExp(room.code));
      await expectLinked(page, 2);
    }
  },
);
