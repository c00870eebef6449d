/** Two devices on one Wi-Fi, with a server in it: network namespaces, each with a browser of its own. */
import type { Browser, BrowserContext } from '@playwright/test';
import {
  createNamespaceNetwork,
  waitForNetworkSettle,
  type NamespaceNetwork,
} from '../../setup/network-namespaces.ts';
import { test as base } from './fixtures.ts';

export interface WiFiFixture {
  readonly network: NamespaceNetwork;
  /** One on each device. */
  readonly contexts: readonly BrowserContext[];
  readonly url: string;
}

export const test = base.extend<{ readonly wifi: WiFiFixture }>({
  wifi: async ({ playwright, launchOptions, server, consoleErrors }, use) => {
    const made = createNamespaceNetwork(2);
    const why = typeof made === 'string' ? made : '';
    base.skip(why !== '', `needs root and the ip command for network namespaces: ${why}`);
    if (typeof made === 'string') return;
    const executable = launchOptions.executablePath ?? playwright.chromium.executablePath();
    const browsers: Browser[] = [];
    const contexts: BrowserContext[] = [];
    for (const machine of made.machines) {
      const executablePath = machine.wrap(executable);
      const browser = await playwright.chromium.launch({ ...launchOptions, executablePath });
      browsers.push(browser);
      const context = await browser.newContext({ reducedMotion: 'reduce' });
      consoleErrors.watch(context);
      contexts.push(context);
    }
    await waitForNetworkSettle();
    await use({ network: made, contexts, url: `http://${made.hostAddress}:${server.port}` });
    for (const browser of browsers) await browser.close();
    made.remove();
  },
});
