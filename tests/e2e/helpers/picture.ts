/** The sheet *Save the picture*, in a room, a scenario or a saved run. */
import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { expect } from './expect.ts';
import { press } from './room.ts';

export const pictureSheet = (page: Page): Locator =>
  page.getByRole('dialog', { name: 'Save the picture' });

/** Presses the button in the bar, or else in the bar's menu, and waits for the preview. */
export async function openPictureSheet(page: Page): Promise<Locator> {
  const tools = page.getByRole('navigation', { name: 'Tools' });
  const button = tools.getByRole('button', { name: 'Save the picture' });
  const menu = tools.getByRole('button', { name: /^(Room|Menu)\b/ });
  await expect(menu).toBeVisible();
  if (!(await button.isVisible())) await press(menu);
  await press(button);
  await expect(pictureSheet(page).getByRole('img')).toBeVisible();
  return pictureSheet(page);
}

/** Chooses a drawing, such as `Stage`, or a stop of the scenario. */
export async function choosePicture(page: Page, name: string): Promise<void> {
  const choice = pictureSheet(page).getByRole('radio', { name, exact: true });
  await press(choice);
  await expect(choice).toBeChecked();
}

export async function savePicture(
  page: Page,
  format: 'SVG' | 'PNG',
): Promise<{ readonly name: string; readonly bytes: Buffer }> {
  const saved = page.waitForEvent('download');
  await press(pictureSheet(page).getByRole('button', { name: `Save as ${format}` }));
  const download = await saved;
  return { name: download.suggestedFilename(), bytes: readFileSync(await download.path()) };
}
