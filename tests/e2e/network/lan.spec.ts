/** Real tabs over `http://` and a LAN address. This is no secure context: no WebCrypto, no Web Locks, no clipboard. */
import type { BrowserContext } from '@playwright/test';
import { openDetails } from '../helpers/details.ts';
import { expect, test as base } from '../helpers/fixtures.ts';
import { createNamespaceNetwork, waitForNetworkSettle } from '../../setup/network-namespaces.ts';
import { tabAt, openRoom, waitCommitted, writeKey } from '../helpers/room.ts';
import { eventList, readMemberId } from '../helpers/screen.ts';

interface Lan {
  readonly context: BrowserContext;
  /** The server's address for the other machine. */
  readonly url: string;
}

const test = base.extend<{ readonly lan: Lan }>({
  lan: async ({ playwright, launchOptions, server, consoleErrors }, use) => {
    const made = createNamespaceNetwork(1);
    const why = typeof made === 'string' ? made : '';
    base.skip(why !== '', `needs root and the ip command for a network namespace: ${why}`);
    if (typeof made === 'string') return;
    const executable = launchOptions.executablePath ?? playwright.chromium.executablePath();
    const executablePath = made.machines[0]?.wrap(executable) ?? executable;
    const browser = await playwright.chromium.launch({ ...launchOptions, executablePath });
    const context = await browser.newContext({ reducedMotion: 'reduce' });
    consoleErrors.watch(context);
    await waitForNetworkSettle();
    await use({ context, url: `http://${made.hostAddress}:${server.port}` });
    await browser.close();
    made.remove();
  },
});

test(
  'a room works on plain http and a LAN address, and a duplicated tab is caught without Web Locks',
  { tag: '@tabs' },
  async ({ lan: { context, url } }) => {
    const { tabs } = await openRoom(context, 2, { url });
    for (const { page } of tabs) expect(await page.evaluate(() => isSecureContext)).toBe(false);
    const tab = tabAt(tabs, 1);
    await writeKey(tab.page, 'over', 'http');
    await waitCommitted(tabs, 'over', 'http');

    const id = await readMemberId(tab.page);
    await tab.page.reload();
    await openDetails(tab.page, 'Events');
    await expect(eventList(tab.page)).toContainText(`${tab.name} is back with term`);
    expect(await readMemberId(tab.page)).toBe(id);
    await waitCommitted(tabs, 'over', 'http');

    expect(await tab.page.evaluate(() => 'locks' in navigator)).toBe(false);
    const opened = context.waitForEvent('page');
    await tab.page.evaluate(() => void window.open(location.href));
    const copy = await opened;
    await expect(copy.getByRole('heading', { level: 1 })).toHaveText(
      'This replica already runs in another tab',
    );
  },
);
