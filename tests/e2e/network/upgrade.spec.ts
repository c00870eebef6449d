/** The server is upgraded while a room is open. Only real tabs load two versions of the code, and have a service worker. */
import type { Page } from '@playwright/test';
import { expectAccessible } from '../helpers/axe.ts';
import { expect, test as base } from '../helpers/fixtures.ts';
import { declaredFaults, startLying } from '../helpers/forensics.ts';
import { followLink } from '../helpers/navigation.ts';
import {
  tabAt,
  expectEpoch,
  enterName,
  joinRoom,
  buttonNamed,
  openLink,
  openLobby,
  openRoom,
  press,
  startEpoch,
  waitCommitted,
  writeKey,
} from '../helpers/room.ts';
import {
  builtVersion,
  cachedVersionsOf,
  expectCachedVersion,
  expectNextServiceWorker,
  nextVersion,
  startUpgradableServer,
  type UpgradableServer,
} from '../helpers/upgrade.ts';

const test = base.extend<{ site: UpgradableServer }>({
  site: async ({ consoleErrors, atEnd }, use) => {
    // Nothing answers while the server restarts.
    consoleErrors.expect(/WebSocket connection to .* failed|net::ERR_CONNECTION_/);
    const site = await startUpgradableServer();
    atEnd(() => site.close());
    await use(site);
  },
});

const note = (page: Page) => page.getByRole('complementary', { name: 'Version' });
const expectNote = (page: Page, text: string) => expect(note(page)).toContainText(text);
const expectHeading = (page: Page, name: string) =>
  expect(page.getByRole('heading', { name })).toBeVisible();

/** Leaves the old files nowhere but in the service worker's copy. */
async function upgrade(site: UpgradableServer, page: Page): Promise<void> {
  await site.upgrade();
  await (await page.context().newCDPSession(page)).send('Network.clearBrowserCache');
}

async function reload(page: Page, button = buttonNamed(page, 'Reload')): Promise<void> {
  const loaded = page.waitForEvent('load');
  await press(button);
  await loaded;
  await expect(page.locator('meta[name=version]')).toHaveAttribute('content', nextVersion);
}

const conditionOf = (page: Page) =>
  page.evaluate(() => globalThis.synod.screen?.session.run?.machine?.state.condition);

test.describe('with a service worker', () => {
  test.use({ serviceWorkers: 'allow' });

  test(
    'old tabs keep their lies and workers, also after another tab has got the new version',
    { tag: '@tabs' },
    async ({ context, site }) => {
      const { tabs } = await openRoom(context, 2, { url: site.url });
      const ben = tabAt(tabs, 1).page;
      await expectCachedVersion(ben, builtVersion());
      await upgrade(site, ben);
      const fresh = await context.newPage();
      await fresh.goto(`${site.url}/#/about`);
      await expectNextServiceWorker(fresh);
      await expectCachedVersion(ben, nextVersion);

      await startLying(ben, 'G1');
      // A follower lies when it would answer a heartbeat, and a leader when it would send one.
      await ben.waitForFunction(() => globalThis.synod.screen?.session.forensics.lies.length);
      await press(buttonNamed(ben, 'Crash'));
      const started = ben.waitForResponse(/replica\.worker/);
      await press(buttonNamed(ben, 'Restart'));
      expect((await started).headers()['content-security-policy']).toContain("default-src 'none'");
      await expect.poll(() => conditionOf(ben)).toBe('running');
      await expect(note(ben)).toBeHidden();
      expect(await cachedVersionsOf(fresh)).toEqual([builtVersion(), nextVersion]);

      for (const { page } of tabs) await page.close();
      await fresh.reload();
      await expect.poll(() => cachedVersionsOf(fresh)).toEqual([nextVersion]);
      await press(buttonNamed(fresh, 'Forget me'));
      await press(buttonNamed(fresh, 'Delete all of it?'));
      await expect.poll(() => cachedVersionsOf(fresh)).toEqual([]);
    },
  );
});

test(
  'without a service worker, each tab learns who must reload, and the room goes on after that',
  { tag: '@tabs' },
  async ({ context, site, consoleErrors }) => {
    consoleErrors.expect(
      /404|Failed to fetch dynamically imported module|Unable to preload|Refused to apply style/,
    );
    const room = await openLobby(context, 2, { url: site.url });
    const [ana, ben] = [tabAt(room.tabs, 0).page, tabAt(room.tabs, 1).page] as const;
    await startEpoch(room);
    await writeKey(ana, 'before', 'old');
    const stale = await context.newPage();
    await openLink(stale, room);
    await stale.waitForFunction(() => globalThis.synod?.place.at === 'name');
    const reader = await context.newPage();
    await reader.goto(`${site.url}/#/about`);
    await reader.waitForFunction(() => 'synod' in globalThis);
    await upgrade(site, ben);

    // The router asks for the version when a tab gets the focus. That must not reload a tab in a room.
    await ana.evaluate(() => dispatchEvent(new Event('focus')));

    // The code of a page that is gone comes with a reload.
    await followLink(reader, '#/generals');
    await expect(reader.locator('meta[name=version]')).toHaveAttribute('content', nextVersion);
    await expect(reader).toHaveURL(/#\/generals$/);

    await expectNote(ana, 'cannot enter until you reload');
    await expectAccessible(ana);
    await ben.evaluate(() =>
      globalThis.synod.screen?.session.forensics.behave([
        { what: 'G1', to: null, with: [], when: null },
      ]),
    );
    await expectNote(ben, 'The facilitator must reload first');
    await expect.poll(() => declaredFaults(ben)).toEqual([]);

    await joinRoom(reader, room, 'Cleo');
    await expectHeading(reader, 'The room runs another version of Synod');

    await reload(ana);
    await expectNote(ana, 'Ask everybody who is still in the room to reload');
    await expectNote(ben, 'Reload the page. You keep your seat.');
    await enterName(stale, 'Dan');
    await expectHeading(stale, 'Reload this page to enter');

    await reload(ben);
    await expectEpoch(ben, 1);
    await writeKey(ben, 'after', 'new');
    await waitCommitted(room.tabs, 'before', 'old');
    await expect(note(ben)).toBeHidden();
  },
);
