/** A split room, through the screen. */
import type { Locator, Page } from '@playwright/test';
import { expect } from './expect.ts';

/** A key, and Enter twice: everybody is drawn at random. */
export async function splitByKeys(wall: Page): Promise<void> {
  await wall.bringToFront();
  await wall.locator('body').press('g');
  for (const name of ['Form the groups', 'Start the clusters']) {
    await expect(wall.getByRole('button', { name })).toBeFocused();
    await wall.keyboard.press('Enter');
  }
  await expect(wall.getByRole('list', { name: 'Legend' })).toBeAttached();
}

export async function expectGroupSummary(wall: Page, sentence: string): Promise<void> {
  await expect(wall.getByText(sentence, { exact: true })).toBeVisible();
}

/** The small ring whose sentence has these `words`. */
export const groupRingWith = (wall: Page, words: string | RegExp): Locator =>
  wall.getByRole('list', { name: 'Groups' }).getByRole('button', { name: words });

export const groupBannerOn = (phone: Page): Locator =>
  phone.getByRole('region', { name: 'Your group' });
