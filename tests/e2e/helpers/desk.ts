/** The message desk of a room, through its screen. */
import type { Locator, Page } from '@playwright/test';
import { controlButton } from './controls.ts';
import { expect } from './expect.ts';
import { buttonNamed, press } from './room.ts';

export const deskOn = (page: Page): Locator =>
  page.getByRole('region', { name: 'Messages', exact: true });

export const openMessageOn = (page: Page): Locator =>
  page.getByRole('article', { name: 'The open message' });

export const wordFieldOn = (page: Page): Locator =>
  openMessageOn(page).getByRole('textbox', { name: 'Your word' });

export const sendButtonOn = (page: Page): Locator =>
  openMessageOn(page).getByRole('button', { name: /^(Sign and send|Send)/ });

export const reactionsOn = (page: Page): Locator =>
  page.getByRole('region', { name: 'What they did with it' });

export async function openDesk(page: Page): Promise<void> {
  await press(controlButton(page, 'Messages'));
  await expect(deskOn(page).getByRole('button', { name: /^Stop at/ })).toBeVisible();
}

/** @param kind for example `outgoing PRE-PREPARE` */
export async function stopAt(page: Page, kind: string): Promise<void> {
  await press(deskOn(page).getByRole('button', { name: /^Stop at/ }));
  await press(page.getByRole('checkbox', { name: kind, exact: true }));
  await press(buttonNamed(page, 'Done'));
  await expect(buttonNamed(page, 'Let all go')).toBeVisible();
}

/** Opens the newest message of `kind` whose row says `route`, such as `from Ben`. */
export async function openRow(page: Page, kind: string, route: string): Promise<void> {
  const name = new RegExp(`^${kind} .*${route.replace(' ', ' .?')}`);
  await press(deskOn(page).getByRole('button', { name }).first());
  await expect(openMessageOn(page).getByRole('spinbutton').first()).toBeVisible();
}

/** Ticks the receivers of one version of the open message, and no others. */
export async function giveVersion(
  page: Page,
  version: 'edit' | 'original',
  names: readonly string[],
): Promise<void> {
  const prefix = `The ${version} to `;
  for (const box of await openMessageOn(page).getByRole('checkbox', { name: prefix }).all()) {
    const label = await box.getAttribute('aria-label');
    await box.setChecked(names.some((name) => label?.startsWith(prefix + name)));
  }
}
