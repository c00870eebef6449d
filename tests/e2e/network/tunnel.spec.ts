/** A tunnel counts requests, and refuses some when it is busy. */
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { copyPauseLock } from '#runtime/version/copy-pause.ts';
import { isSodiumFile } from '#runtime/version/member-files.ts';
import { expectAccessible } from '../helpers/axe.ts';
import { blockRequests } from '../helpers/block-requests.ts';
import { startWithBots } from '../helpers/bots.ts';
import { expect, test as base } from '../helpers/fixtures.ts';
import { forwardHttp } from '../helpers/forward.ts';
import { followLink } from '../helpers/navigation.ts';
import { enterName, waitCommitted, writeKey } from '../helpers/room.ts';
import { builtVersion, expectCachedVersion } from '../helpers/upgrade.ts';
import { readMemberFiles } from '../helpers/worker-files.ts';

interface Tunnel {
  /** The path of each request so far, without the first slash and the query. */
  readonly asked: string[];
  /** @param count how often this path was asked for, this time included */
  refuses: (path: string, count: number) => boolean;
}

const test = base.extend<{ tunnel: Tunnel }>({
  // Playwright needs an object pattern here, even an empty one.
  // eslint-disable-next-line no-empty-pattern
  tunnel: ({}, use) => use({ asked: [], refuses: () => false }),
  baseURL: async ({ server, tunnel, atEnd }, use) => {
    const forward = await forwardHttp(server.port, (url) => {
      const path = url.slice(1).replace(/\?.*/, '');
      tunnel.asked.push(path);
      return tunnel.refuses(path, tunnel.asked.filter((other) => other === path).length);
    });
    atEnd(forward.close);
    await use(`http://localhost:${forward.port}`);
  },
});
test.beforeEach(({ consoleErrors }) => consoleErrors.expect(/429/));
test.use({ serviceWorkers: 'allow' });

const roomLink = '/#/r/K7PQ2X';
const nameField = (page: Page) => page.getByLabel('Your name');
const isCopyPaused = (page: Page): Promise<boolean> =>
  page.evaluate(
    async (lock) => (await navigator.locks.query()).held.some(({ name }) => name === lock),
    copyPauseLock,
  );

test('a guest gets all code of a room in few requests, and asks for nothing while he stays', async ({
  page,
  tunnel,
}) => {
  await page.clock.install();
  await page.goto(roomLink, { waitUntil: 'networkidle' });
  await page.waitForFunction(() => globalThis.synod?.memberCode);
  const files = new Set([...tunnel.asked, ...readMemberFiles().all]);
  expect(files.size).toBeLessThan(90);

  await page.evaluate(() => {
    for (const type of ['focus', 'visibilitychange']) dispatchEvent(new Event(type));
  });
  await page.clock.runFor(11_000);
  await expect.poll(() => isCopyPaused(page)).toBe(false);
  await page.clock.fastForward('05:00');
  await enterName(page, 'Ben');
  await expect(page.getByText('There is no room with this code')).toBeVisible();
  expect(tunnel.asked.filter((path) => /(version|files)\.json/.test(path))).toEqual([]);
});

test('a guest keeps a file that he has loaded, also if the HTTP cache drops it', async ({
  page,
  tunnel,
}) => {
  const path = readMemberFiles().tendermint[0];
  const isLoaded = () => page.evaluate(async (url) => (await fetch(url)).ok, path);
  await page.goto(roomLink);
  await page.waitForFunction(() => navigator.serviceWorker.controller);
  expect(await isLoaded()).toBe(true);
  await expect.poll(() => page.evaluate((url) => caches.match(url).then(Boolean), path)).toBe(true);

  const browser = await page.context().newCDPSession(page);
  await browser.send('Network.clearBrowserCache');
  tunnel.refuses = () => true;
  expect(await isLoaded()).toBe(true);

  // As the visitor of another page, he gets the whole copy.
  tunnel.refuses = () => false;
  await followLink(page, '#/about');
  await expectCachedVersion(page, builtVersion());
});

test('a page asks for five files at a time', async ({ page }) => {
  // The page stops waiting for a script after a while.
  await page.clock.install({ time: 0 });
  await page.clock.pauseAt(1_000);
  let requests = 0;
  page.on('request', (request) => void (requests += Number(request.url().includes('/_app/'))));
  const release = await blockRequests(page, '**/_app/**');
  await page.goto(roomLink, { waitUntil: 'domcontentloaded' });
  await expect.poll(() => requests).toBe(5);
  await expect(page.locator('link[href*=_app]')).toHaveCount(5);
  await page.clock.resume();
  release();
  await expect(nameField(page)).toBeVisible();
});

test('a room commits although each file, request and WebSocket is refused at first', async ({
  page,
  tunnel,
}) => {
  // A browser shows the tunnel's answer in place of the page itself.
  tunnel.refuses = (path, count) => path !== '' && count <= (/\.worker-/.test(path) ? 2 : 1);
  await startWithBots(page, 3);
  await writeKey(page, 'despite', 'refusals');
  await waitCommitted([{ name: 'Ana', page }], 'despite', 'refusals');
  await expect.poll(() => page.workers().some((one) => /clock/.test(one.url()))).toBe(true);
  await expect(page.getByText(/did not load|server is busy/)).toHaveCount(0);
});

test('while the start script is refused, the page says so, and then it starts', async ({
  page,
  tunnel,
}) => {
  tunnel.refuses = (path) => path.includes('/entry/start');
  await page.goto(roomLink);
  await expect(page.getByRole('alert')).toContainText('The server is busy or down.');
  tunnel.refuses = () => false;
  await expect(nameField(page)).toBeVisible();
  await expect(page.getByText('The server is busy')).toHaveCount(0);
  await expectAccessible(page);
});

test('if the start script is gone, the page asks for a reload', async ({ page, consoleErrors }) => {
  consoleErrors.expect(/404|Unable to preload/);
  await page.route('**/entry/start*', (route) => route.fulfill({ status: 404 }));
  await page.goto(roomLink);
  await expect(page.getByRole('alert')).toHaveText(/^Synod did not load\..*reload this page\.$/);
});

test('the first page fetches the demos’ code before the offline copy, which yields to a start', async ({
  page,
  tunnel,
}) => {
  const { page: ofPage, workers, raft, pbft, hotstuff } = readMemberFiles();
  const needed = [ofPage, workers, raft, pbft, hotstuff]
    .flat()
    .filter((path) => !isSodiumFile(path));
  // The service worker asks for its list first. Meanwhile the visitor goes to the page of a demo's start.
  const release = await blockRequests(page.context(), '**/files.json');
  await page.goto('/');
  await expect.poll(() => tunnel.asked).toContain('service-worker.js');
  expect(tunnel.asked).toEqual(expect.arrayContaining(needed));

  await followLink(page, '#/tabs');
  await expect.poll(() => isCopyPaused(page)).toBe(true);
  release();
  const waiting = () => page.evaluate(async () => (await navigator.locks.query()).pending);
  await expect.poll(waiting).toContainEqual(expect.objectContaining({ mode: 'exclusive' }));
  await followLink(page, '#/about');
  await expectCachedVersion(page, builtVersion());
});

test('the recipe for SSH allows an open file for each connection of a hall', () => {
  const guide = readFileSync('src/docs/hosting.md', 'utf8');
  const files = Number(/ulimit -n (\d+) && ssh /.exec(guide)?.[1]);
  // A browser opens up to six connections. macOS may refuse more than its OPEN_MAX.
  expect(files).toBeGreaterThan(6 * 1_500);
  expect(files).toBeLessThanOrEqual(10_240);
});
