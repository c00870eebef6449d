/** A server and a Chromium for one check. The profile is on disk, so that IndexedDB really writes. */
import { chromium, type BrowserContext } from '@playwright/test';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromiumLaunch } from '../setup/chromium.ts';
import { ServerProcess } from '../setup/server-process.ts';
import { probeScript } from './probe/script.ts';
import { Tab } from './tab.ts';

export const names = [
  ...['ana', 'ben', 'eva', 'leo', 'mia', 'tom', 'zoe', 'ida'],
  ...['max', 'noa', 'gus', 'pia', 'rob', 'sue', 'ugo', 'vic'],
  ...['abe', 'bea', 'cal', 'dot', 'eli', 'fay', 'gil', 'hal'],
  ...['ina', 'jon', 'kim', 'lou', 'moe', 'ned', 'oli'],
] as const;

const hide = `
  Object.defineProperty(document, 'hidden', { get: () => true });
  Object.defineProperty(document, 'visibilityState', { get: () => 'hidden' });
`;

export class LongBrowser {
  /** Console errors and uncaught exceptions of every tab. */
  readonly errors: string[] = [];
  readonly #pages: { close(): Promise<void> }[] = [];

  private constructor(
    private readonly server: ServerProcess,
    private readonly context: BrowserContext,
    private readonly folder: string,
  ) {}

  /** @param launch without it, each tab has a process of its own */
  static async open(launch = chromiumLaunch): Promise<LongBrowser> {
    const server = await ServerProcess.start();
    const folder = await mkdtemp(join(tmpdir(), 'synod-long-'));
    const context = await chromium.launchPersistentContext(folder, launch);
    await context.addInitScript({ content: await probeScript() });
    return new LongBrowser(server, context, folder);
  }

  /** Of its server, without a final slash. */
  get url(): string {
    return this.server.url;
  }

  /**
   * Replaces the current tabs with `count` new ones. With Playwright, all pages believe that they are visible. `hidden`
   * pages are told otherwise, like background tabs, and draw nothing.
   */
  async tabs(count: number, others: 'seen' | 'hidden' = 'seen'): Promise<Tab[]> {
    for (const page of this.#pages.splice(0)) await page.close();
    const tabs: Tab[] = [];
    for (const name of names.slice(0, count)) {
      const page = await this.context.newPage();
      this.#pages.push(page);
      if (others === 'hidden' && tabs.length > 0) await page.addInitScript(hide);
      page.on('pageerror', (error) => this.errors.push(`${name}: ${String(error)}`));
      page.on('console', (message) => {
        if (message.type() === 'error') this.errors.push(`${name}: ${message.text()}`);
      });
      await page.goto(this.server.url);
      await page.waitForFunction(() => 'synod' in globalThis);
      tabs.push(new Tab(name, (expression) => page.evaluate(expression)));
    }
    return tabs;
  }

  /** Closes the tab at `index` for good. */
  async closeTab(index: number): Promise<void> {
    await this.#pages[index]?.close();
  }

  /** Memory of the browser's processes in MiB, with shared memory divided among them; only on Linux. */
  async memory(): Promise<{ all: number; largest: number } | null> {
    const session = await this.context.browser()?.newBrowserCDPSession();
    const { processInfo } = (await session?.send('SystemInfo.getProcessInfo')) ?? {};
    const held = await Promise.all(
      (processInfo ?? []).map(async ({ id }) => {
        const rollup = await readFile(`/proc/${id}/smaps_rollup`, 'utf8').catch(() => '');
        return Number(/^Pss:\s+(\d+) kB$/m.exec(rollup)?.[1] ?? 0) / 1_024;
      }),
    );
    const all = held.reduce((sum, one) => sum + one, 0);
    return all > 0 ? { all, largest: Math.max(...held) } : null;
  }

  async close(): Promise<void> {
    await this.context.close();
    await this.server.kill();
    await rm(this.folder, { recursive: true, force: true });
  }
}
