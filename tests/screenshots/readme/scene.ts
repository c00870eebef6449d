/** What the scenes share. A scene checks on the screen what a caption says, and only then takes the picture. */
import type { BrowserContext, Page } from '@playwright/test';
import { buttonNamed, press } from '../../e2e/helpers/room.ts';

/** Resolves to its pictures, by the names of their files in `static/pictures`. */
export type ReadmeScene = (context: BrowserContext) => Promise<Record<string, Uint8Array>>;

export async function shootAtSize(page: Page, width: number, height: number): Promise<Buffer> {
  await page.bringToFront();
  await page.setViewportSize({ width, height });
  // A browser without windows cannot keep the screen on, and Synod says so.
  if (await buttonNamed(page, 'Got it').isVisible()) await press(buttonNamed(page, 'Got it'));
  await page.mouse.move(0, 0);
  // The screen measures itself, and its transitions end.
  await page.waitForTimeout(500);
  return page.screenshot();
}

/** Puts screenshots in one row, unchanged, each in a frame. */
export async function inOneRow(context: BrowserContext, shots: readonly Buffer[]): Promise<Buffer> {
  const page = await context.newPage();
  const frame = 'border: 6px solid #16202a; border-radius: 14px';
  const images = shots.map(
    (shot) => `<img style="${frame}" src="data:image/png;base64,${shot.toString('base64')}">`,
  );
  const row = 'display: inline-flex; align-items: end; gap: 20px';
  await page.setContent(`<main style="${row}">${images.join('')}</main>`);
  return page.locator('main').screenshot({ omitBackground: true });
}
