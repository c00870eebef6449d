/** Rooms with a hall, through the screen. */
import type { Page } from '@playwright/test';
import type { ScriptedRoomAddress } from '../../runtime/hall/scripted-connection.ts';
import { expect } from './expect.ts';
import { buttonNamed, enterName, press, startRoom } from './room.ts';
import { builtVersion } from './upgrade.ts';

const hallCheckbox = (page: Page) => page.getByRole('checkbox', { name: /^Open a hall/ });

/** Opens or closes the hall in the menu *Room*, and closes the menu. */
export async function toggleHall(page: Page): Promise<void> {
  await press(buttonNamed(page, 'Room'));
  await press(hallCheckbox(page));
  await page.keyboard.press('Escape');
}

/** Opens a room with a hall, whose facilitator is a screen. Resolves to the part of its invitation from `#` on. */
export async function startHall(wall: Page, url = ''): Promise<string> {
  await startRoom(wall, 'Ana', url);
  await toggleHall(wall);
  const link = wall.getByLabel('Invite link');
  await expect(link).toHaveValue(/&hall/);
  const { hash } = new URL(await link.inputValue());
  await wall.evaluate(() => globalThis.synod.screen?.session.presence.setWantsSeat(false));
  return hash;
}

/** Opens `link` and gives a name. Resolves when the lecturer's tab has greeted this guest. */
export async function enterHall(page: Page, link: string, name: string): Promise<void> {
  await page.goto(link);
  await enterName(page, name);
  await expect(page).toHaveTitle(new RegExp(`^${name} in room`));
}

/** Where scripted guests find the room that `wall` shows. */
export async function scriptedGuestTarget(wall: Page): Promise<ScriptedRoomAddress> {
  const names = await wall.evaluate(() => {
    const session = globalThis.synod.screen?.session;
    if (!session) throw new Error('the wall has no room');
    return { code: session.code, founder: session.founder };
  });
  return { url: new URL(wall.url()).origin, ...names, version: builtVersion() };
}
