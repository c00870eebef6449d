/** A server and a Chromium for one check. The profile is on disk, so that IndexedDB really writes. */
import { chromium, type BrowserContext, type Page } from '@playwright/test';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromiumLaunchOptions } from '../setup/chromium.ts';
import { collectGarbage } from '../setup/heap.ts';
import { ServerProcess, type ServerEnv } from '../setup/server-process.ts';
import { probeScript } from './probe/script.ts';
import { StressTab } from './tab.ts';

const tabNames = ['ana', 'ben', 'eva', 'leo', 'mia'];

const hide = `
  Object.defineProperty(document, 'hidden', { get: () => true });
  Object.defineProperty(document, 'visibilityState', { get: () => 'hidden' });
`;

export class StressBrowser {
  /** Console errors and uncaught exceptions of every tab. */
  readonly errors: string[] = [];
  /** In the order of {@link tabs}. */
  readonly pages: Page[] = [];
  readonly #server: ServerProcess;
  readonly #context: BrowserContext;
  readonly #folder: string;
  /** Whether the server ends with this browser. */
  readonly #ownsServer: boolean;

  private constructor(
    server: ServerProcess,
    context: BrowserContext,
    folder: string,
    ownsServer: boolean,
  ) {
    this.#server = server;
    this.#context = context;
    this.#folder = folder;
    this.#ownsServer = ownsServer;
  }

  static async open(settings: ServerEnv = {}): Promise<StressBrowser> {
    return StressBrowser.#launch(await ServerProcess.start(settings), { ownsServer: true });
  }

  /** A second browser at the same server, with its own processes and errors. Close it first. */
  another(): Promise<StressBrowser> {
    return StressBrowser.#launch(this.#server, { ownsServer: false });
  }

  static async #launch(
    server: ServerProcess,
    { ownsServer }: { ownsServer: boolean },
  ): Promise<StressBrowser> {
    const folder = await mkdtemp(join(tmpdir(), 'synod-stress-'));
    const context = await chromium.launchPersistentContext(folder, chromiumLaunchOptions);
    await context.addInitScript({ content: await probeScript() });
    return new StressBrowser(server, context, folder, ownsServer);
  }

  /** Of its server, without a final slash. */
  get url(): string {
    return this.#server.url;
  }

  /**
   * Replaces the current tabs with `count` new ones. With Playwright, all pages believe that they are visible. `hidden`
   * pages are told otherwise, like background tabs, and draw nothing.
   */
  async tabs(
    count: number,
    others: 'seen' | 'hidden' = 'seen',
    called: readonly string[] = tabNames,
  ): Promise<StressTab[]> {
    for (const page of this.pages.splice(0)) await page.close();
    const tabs: StressTab[] = [];
    for (const name of called.slice(0, count)) {
      const page = await this.#context.newPage();
      this.pages.push(page);
      if (others === 'hidden' && tabs.length > 0) await page.addInitScript(hide);
      page.on('pageerror', (error) => this.errors.push(`${name}: ${String(error)}`));
      page.on('console', (message) => {
        if (message.type() === 'error') this.errors.push(`${name}: ${message.text()}`);
      });
      await page.goto(`${this.#server.url}/#/rooms`);
      await page.waitForFunction(() => 'synod' in globalThis);
      tabs.push(new StressTab(name, (expression) => page.evaluate(expression)));
    }
    return tabs;
  }

  /** Memory in MB of each process that runs a tab and its workers, after both have collected their garbage. */
  async tabMemory(): Promise<ReadonlyMap<number, number>> {
    for (const page of this.pages) await collectGarbage(page);
    const renderers = (await this.#processes()).filter(({ type }) => type === 'renderer');
    return new Map(renderers.map(({ id, kB }) => [id, (kB * 1_024) / 1e6]));
  }

  async #processes(): Promise<{ id: number; type: string; kB: number }[]> {
    const session = await this.#context.browser()?.newBrowserCDPSession();
    const { processInfo = [] } = (await session?.send('SystemInfo.getProcessInfo')) ?? {};
    return Promise.all(
      processInfo.map(async ({ id, type }) => {
        const rollup = await readFile(`/proc/${id}/smaps_rollup`, 'utf8').catch(() => '');
        return { id, type, kB: Number(/^Pss:\s+(\d+) kB$/m.exec(rollup)?.[1] ?? 0) };
      }),
    );
  }

  async close(): Promise<void> {
    await this.#context.close();
    if (this.#ownsServer) await this.#server.kill();
    await rm(this.#folder, { recursive: true, force: true });
  }
}
