/** What all pages share, and the first page. */
import type { Page } from '@playwright/test';
import { whoTakesOverLesson } from '#features/workshop/lessons/content/crashes/who-takes-over.ts';
import { answerTextOf } from '../../features/workshop/lessons/lesson-text.ts';
import { expectAccessible } from '../helpers/axe.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { followLink, loadFresh } from '../helpers/navigation.ts';
import { pagesByRoute } from '../helpers/pages.ts';
import { buttonNamed, press } from '../helpers/room.ts';

/** How many pixels the page is wider than the window. */
const overhang = (page: Page): Promise<number> =>
  page.evaluate(() => document.documentElement.scrollWidth - innerWidth);

test('every page has a title of its own, fits a phone, and is accessible in light and dark', async ({
  page,
}) => {
  test.slow();
  await page.setViewportSize({ width: 360, height: 640 });
  const titles: string[] = [];
  for (const { address, title, text, isTool } of Object.values(pagesByRoute).flat()) {
    await test.step(address, async () => {
      // The many pages of protocols are reached by a link, which saves loading the site and axe again.
      if (address.startsWith('/protocols/') && page.url().includes('#/protocols/'))
        await followLink(page, `#${address}`);
      else await loadFresh(page, `/#${address}`);
      await expect(page).not.toHaveTitle(titles.at(-1) ?? 'Synod');
      await expect(page).toHaveTitle(title);
      titles.push(await page.title());
      await expect(
        page
          .getByText(text ?? /./)
          .filter({ visible: true })
          .first(),
      ).toBeVisible();
      await expect(page.locator('nav[aria-label=Site]')).toHaveCount(isTool ? 0 : 1);
      expect.soft(await overhang(page)).toBe(0);
      await expectAccessible(page);
    });
  }
  const own = titles.filter((title) => !title.startsWith('There is no such'));
  expect(own).toEqual([...new Set(own)]);
});

test('the header skips to the content, and leads to the field for a code', async ({ page }) => {
  await page.goto('/#/about');
  await buttonNamed(page, 'Skip to the content').press('Enter');
  await expect(page.locator('main')).toBeFocused();
  await press(page.getByRole('link', { name: 'Join a room' }));
  await expect(page.getByLabel('Room code')).toBeFocused();
  await press(page.getByRole('link', { name: 'Play a saved run' }));
  await expect(page.getByLabel('Play a saved run again')).toBeInViewport();
  await press(page.getByRole('link', { name: 'Join a room' }));
  await expect(page.getByLabel('Room code')).toBeFocused();
});

test('typing replaces the last name, and nothing else changes its field', async ({ page }) => {
  await page.addInitScript(() => localStorage.setItem('synod-name', 'Ben'));
  // On localhost, the app waits for this answer.
  const held = new Promise<() => Promise<void>>((resolve) => {
    void page.route('**/addresses', (route) => resolve(() => route.continue()), { times: 1 });
  });
  await page.goto('/#/rooms');
  const field = page.getByLabel('Your name');
  await expect(field).toHaveValue('Ben');
  await field.focus();
  await page.keyboard.press('Backspace');
  const release = await held;
  await release();
  await expect(buttonNamed(page, 'How the tabs find each other')).toBeVisible();
  await page.keyboard.type('Zoe');
  await expect(field).toHaveValue('Zoe');
});

test('About links to the licences of all libraries, which the offline copy leaves out', async ({
  page,
  request,
  consoleErrors,
}) => {
  // A whole browser asks for this icon when it shows a plain text.
  consoleErrors.expect(/favicon\.ico/);
  await page.goto('/#/about');
  await page.getByRole('link', { name: /licence/ }).click();
  const notices = page.locator('pre');
  const inWorkers = ['typescript', 'libsodium', '@jitl/quickjs-wasmfile-release-sync'];
  const inPackages = ['readable-stream', 'eventemitter3'];
  for (const name of ['svelte', ...inWorkers, ...inPackages]) {
    await expect(notices).toContainText(`===== ${name}: LICENSE`);
  }
  expect(await (await request.get('/_app/files.json')).text()).not.toContain('licences');
});

test('a shared link has a preview of 1200 by 630 pixels', async ({ request }) => {
  const html = await (await request.get('/')).text();
  const [, address = ''] = /property="og:image" content="([^"]*)"/.exec(html) ?? [];
  const png = await (await request.get(address)).body();
  expect([png.readUInt32BE(16), png.readUInt32BE(20)]).toEqual([1200, 630]);
});

test('the first page’s cluster loads into its place, loses its leader to a click, and rests', async ({
  page,
}) => {
  await page.clock.install();
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.route('**/*.js', async (route) => {
    // Holds back all that is asked for after the text shows.
    if ((await page.locator('h1').count()) > 0) await released;
    await route.continue();
  });
  await page.goto('/', { waitUntil: 'commit' });
  const cluster = page.getByRole('region', { name: 'A running cluster' });
  const start = page.getByRole('link', { name: 'Take the first lesson' });
  await expect(cluster).toContainText('Starting five replicas');
  for (const fact of ['Real replicas', 'over WebRTC', 'No server in the consensus']) {
    await expect(page.getByRole('listitem').filter({ hasText: fact })).toBeInViewport();
  }
  const before = await start.boundingBox();
  release();
  const state = cluster.getByRole('status');
  await expect(state).toHaveText(/leads term 1/);
  expect(await start.boundingBox()).toEqual(before);

  await press(cluster.getByRole('button', { name: /^Crash \w+ \(leader/ }));
  const aSecondLater = async (): Promise<string> => {
    await page.clock.fastForward(1_000);
    return state.innerText();
  };
  await expect.poll(aSecondLater, { intervals: [100] }).toMatch(/leads term [2-9]/);
  await cluster.getByRole('button', { name: /^Restart/ }).press('Enter');
  await expect(cluster.getByRole('button', { name: /^Crash/ })).toHaveCount(5);

  await page.clock.fastForward('01:00');
  await expect(cluster).toContainText('It rests');
  await page.keyboard.press('Shift');
  await expect(cluster).toContainText('Real Raft');
  await page.setViewportSize({ width: 360, height: 640 });
  await page.locator('footer').scrollIntoViewIfNeeded();
  await expect(cluster).toContainText('It rests');
});

test('the first page has few controls, and a phone sees its one main button, the demo', async ({
  page,
}) => {
  await page.setViewportSize({ width: 360, height: 640 });
  await page.goto('/');
  await expect(page.getByRole('button', { name: /^Crash/ })).toHaveCount(5);
  const controls = page.locator('main :is(a, button, input, select, summary)');
  expect(await controls.count()).toBeLessThanOrEqual(15);
  const main = page.locator('main .primary');
  await expect(main).toHaveText(/Run Raft/);
  await expect(main).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole('link', { name: 'Join a room' })).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole('button', { name: /^Crash \w+ \(leader/ })).toBeInViewport();
});

test('the first page continues where its visitor stopped, until “Forget me”', async ({ page }) => {
  await page.goto('/#/lessons/who-takes-over');
  await press(buttonNamed(page, answerTextOf(whoTakesOverLesson, 0, 'wrong')));
  await loadFresh(page, '/#/');
  const resume = page.getByRole('link', { name: 'Continue: Who takes over?' });
  await expect(resume).toHaveAttribute('href', '#/lessons/who-takes-over');
  await press(buttonNamed(page, 'Forget me'));
  await press(buttonNamed(page, 'Delete all of it?'));
  await expect(page.getByRole('link', { name: 'Take the first lesson' })).toBeVisible();
});
