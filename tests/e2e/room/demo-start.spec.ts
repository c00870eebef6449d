/**
 * The sentences of a demo or a room that cannot start. What the tabs do meanwhile is in
 * room-simulation/stories/demo-start.test.ts.
 */
import type { Page } from '@playwright/test';
import { ticketKey } from '#app/tabs/open-tab.ts';
import { expectAccessible } from '../helpers/axe.ts';
import { blockRequests } from '../helpers/block-requests.ts';
import { demoButtons, runDemo, waitForFirstCommit } from '../helpers/demo.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { buttonNamed, press } from '../helpers/room.ts';

const heading = (page: Page) => page.getByRole('heading', { level: 1 });

test('without WebSockets, a room names the cause, the check agrees, and a demo runs', async ({
  page,
}) => {
  const cause = 'A proxy or firewall probably blocks WebSockets';
  await page.routeWebSocket(/./, (socket) => socket.close());
  await page.addInitScript(() => (window.open = () => null));
  await page.goto('/#/rooms');
  await page.getByLabel('Your name').fill('Ana');
  await press(buttonNamed(page, 'Start a room'));
  await expect(page.getByRole('alert')).toContainText(cause);
  await expect(page.getByRole('alert')).toBeInViewport();
  await expect(buttonNamed(page, demoButtons.raft.label)).toBeEnabled();
  await expectAccessible(page);
  await press(page.getByRole('alert').getByRole('link', { name: 'Check this device' }));
  await expect(page.getByRole('listitem').filter({ hasText: 'Server: fails' })).toContainText(
    cause,
  );
  await page.goto('/#/');
  await runDemo(page, 'raft', 1);
  await waitForFirstCommit(page);
});

test('a tab whose opener does not answer says how to wake it', async ({ page }) => {
  await page.clock.install();
  await page.addInitScript((key) => sessionStorage.setItem(key, '1-2-3-4'), ticketKey);
  await page.goto('/#/tabs/1-2-3-4');
  await page.waitForFunction(() => 'synod' in globalThis);
  await expect(page.getByRole('status')).toContainText('Each makes its own key');
  await page.clock.runFor(70_000);
  await expect(page.getByRole('status')).toContainText('probably frozen it: switch to that tab');
});

for (const [how, replacePage] of [
  ['at once', 'location.assign(url)'],
  ['a moment later', 'setTimeout(() => location.assign(url), 100)'],
]) {
  test(`if window.open replaces the page ${how}, the page says so, and offers bots`, async ({
    page,
  }) => {
    await page.addInitScript(`window.open = (url) => (${replacePage}, window)`);
    await page.goto('/');
    await press(buttonNamed(page, demoButtons.raft.label));
    await expect(heading(page)).toHaveText('This browser opens no new tab');
    await press(buttonNamed(page, 'Run Raft with 2 bots'));
    await waitForFirstCommit(page);
  });
}

test('if the demo’s own address cancels that replacement, bots take the seats', async ({
  page,
}) => {
  await page.addInitScript(() => (window.open = () => window));
  await page.goto('/');
  await runDemo(page, 'raft', 1);
  await waitForFirstCommit(page);
});

test.describe('the note about a blocked script', () => {
  const noteOn = (page: Page) => page.getByText('a proxy or an extension has probably changed');

  test('shows if a proxy changes only the script that starts Synod', async ({
    page,
    consoleErrors,
  }) => {
    consoleErrors.expect(/Content Security Policy/);
    await page.route('/', async (route) => {
      const html = await (await route.fetch()).text();
      await route.fulfill({ contentType: 'text/html', body: html.replace('kit.start', ' $&') });
    });
    await page.goto('/');
    await expect(noteOn(page)).toBeVisible();
  });

  test('is hidden while the modules load, and gone afterwards', async ({ page }) => {
    const release = await blockRequests(page, '**/*.js');
    await page.goto('/', { waitUntil: 'commit' });
    await expect(noteOn(page)).toBeAttached();
    await expect(noteOn(page)).toBeHidden();
    release();
    await expect(buttonNamed(page, demoButtons.raft.label)).toBeVisible();
    await expect(noteOn(page)).not.toBeAttached();
  });

  test.describe('without JavaScript', () => {
    test.use({ javaScriptEnabled: false });

    test('shows too', async ({ page }) => {
      await page.goto('/');
      await expect(noteOn(page)).toBeVisible();
    });
  });
});
