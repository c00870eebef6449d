/** The sheet *What happened*. */
import type { Locator, Page } from '@playwright/test';
import { expect } from './expect.ts';
import { buttonNamed, press } from './room.ts';

export const timelineSheet = (page: Page): Locator =>
  page.getByRole('dialog', { name: 'What happened' });

export const chaptersOn = (page: Page): Locator => page.getByRole('list', { name: 'Chapters' });

export const verdictsOn = (page: Page): Locator =>
  page.getByRole('region', { name: 'What clients saw' }).getByRole('status');

export const operationOn = (page: Page): Locator =>
  page.getByRole('region', { name: 'One operation' });

export async function openTimeline(page: Page): Promise<void> {
  await press(buttonNamed(page, 'What happened'));
  await expect(chaptersOn(page)).toBeVisible();
}

export async function closeTimeline(page: Page): Promise<void> {
  await press(timelineSheet(page).getByRole('button', { name: 'Close', exact: true }));
  await expect(timelineSheet(page)).toBeHidden();
}
