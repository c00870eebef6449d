/** *Open three tabs*, which needs the pop-ups of a real browser, and a room that begins with the protocol of a link. */
import { chromium, type BrowserContext, type Page } from '@playwright/test';
import { chromiumLaunchOptions } from '../../setup/chromium.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { tabAt, expectEpoch, buttonNamed, press } from '../helpers/room.ts';
import { ringNodes } from '../helpers/screen.ts';

/** Waits until the browser has exactly three tabs, each with a seat in the same running room. */
async function expectThreeReplicas(context: BrowserContext): Promise<void> {
  await expect.poll(() => context.pages().length).toBe(3);
  const pages = context.pages();
  for (const page of pages) {
    await page.bringToFront();
    await expectEpoch(page, 1);
    await expect.poll(() => ringNodes(page)).toHaveLength(3);
  }
  await expect(tabAt(pages, 0)).toHaveURL(/#\/r\/[0-9A-Z]{6}$/);
  const room = `in room ${tabAt(pages, 0).url().slice(-6)} · Synod`;
  const titles = async () => (await Promise.all(pages.map((page) => page.title()))).toSorted();
  await expect.poll(titles).toEqual([`Ana ${room}`, `Ben ${room}`, `Eva ${room}`]);
}

async function openThreeTabs(page: Page, url: string): Promise<void> {
  await page.goto(`${url}/#/rooms`);
  await press(buttonNamed(page, 'Open three tabs'));
}

test(
  'one press is enough where pop-ups are allowed',
  { tag: '@tabs' },
  async ({ context, page }) => {
    await openThreeTabs(page, '');
    await expectThreeReplicas(context);
  },
);

test(
  'two presses are enough with the pop-up blocker',
  { tag: '@tabs' },
  async ({ baseURL, consoleErrors }) => {
    // Only the whole browser has the blocker, and Playwright turns it off.
    const ignoreDefaultArgs = ['--disable-popup-blocking'];
    const browser = await chromium.launch({ ...chromiumLaunchOptions, ignoreDefaultArgs });
    const context = await browser.newContext({ reducedMotion: 'reduce' });
    consoleErrors.watch(context);
    const page = await context.newPage();
    const second = context.waitForEvent('page');
    await openThreeTabs(page, baseURL ?? '');
    await press((await second).getByRole('link', { name: 'Open tab 3' }));
    await expectThreeReplicas(context);
    await browser.close();
  },
);

test('a link from the page of a protocol starts a room with that protocol', async ({ page }) => {
  await page.goto('/#/rooms?protocol=pbft');
  await page.getByLabel('Your name').fill('Ana');
  await press(buttonNamed(page, 'Start a room'));
  await expect(page.getByRole('radio', { name: /^PBFT/ })).toBeChecked();
  // The browser's Back leaves the room: no replica runs behind another page.
  await page.goBack();
  await expect(buttonNamed(page, 'Come back as Ana')).toBeVisible();
});
