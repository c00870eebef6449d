/** Shared fixtures: a server for each test, and a check that the consoles of all pages stay clean. */
import { test as base, expect, type BrowserContext, type Page } from '@playwright/test';
import { ServerProcess } from '../../setup/server-process.ts';
import { describeTabs } from './failure-report.ts';
import { checkTabCount } from './tab-count.ts';
import { stallRepeatedly } from './stalls.ts';

export { expect } from './expect.ts';
export { ServerProcess } from '../../setup/server-process.ts';

/** What went wrong in `page` so far: console errors and uncaught exceptions. Call it before `goto`. */
export function collectErrors(page: Page): string[] {
  const errors: string[] = [];
  page.on('console', (message) => {
    if (message.type() === 'error') errors.push(`${message.text()} (${message.location().url})`);
  });
  page.on('pageerror', (error) => errors.push(String(error)));
  return errors;
}

/** What a tab says on its console when it mutes a member. No honest tab may cause this. */
export const mutedMemberWarning = /sent too much/;

/** Console errors, uncaught exceptions and muted members of every page of the contexts it watches, popups too. */
export class ConsoleErrorCollector {
  readonly #errors: string[] = [];
  /** A tab asks for the newest version and the server's addresses at any time, also while a test stops the server. */
  readonly #expected: RegExp[] = [/net::ERR_.*\/(_app\/version\.json|addresses)/];

  watch(context: BrowserContext): void {
    context.on('console', (message) => {
      const { url } = message.location();
      const isComplaint = message.type() === 'error' || mutedMemberWarning.test(message.text());
      if (isComplaint) this.#errors.push(`${message.text()} (${url})`);
    });
    context.on('weberror', (error) => this.#errors.push(String(error.error())));
  }

  /** An error that the test causes on purpose, such as a lost server. */
  expect(pattern: RegExp): void {
    this.#expected.push(pattern);
  }

  get unexpected(): readonly string[] {
    return this.#errors.filter((text) => !this.#expected.some((pattern) => pattern.test(text)));
  }
}

type CleanUp = () => unknown;

interface Fixtures {
  /**
   * Runs a task after the test, also after a failure, and only when its complaints are checked. Close servers with it:
   * an open page may load a part or reconnect at any time, and would complain.
   */
  readonly atEnd: (task: CleanUp) => void;
  /** A server of this test's own, on a free port; the test may kill and restart it. */
  readonly server: ServerProcess;
  /** Fails the test for every error that a page of it reports. */
  readonly consoleErrors: ConsoleErrorCollector;
  /** After a failure, prints what the tabs knew. A rare failure cannot be repeated to look at it. */
  readonly failureReport: undefined;
  /** Fails a test that has several tabs open and no tag that says so. */
  readonly tabCount: undefined;
}

interface WorkerFixtures {
  /** With SYNOD_STALL_EVERY=20, the browser stalls about every 20 s. This finds tests that need a quiet machine. */
  readonly stalls: undefined;
}

export const test = base.extend<Fixtures, WorkerFixtures>({
  stalls: [
    async ({ browser }, use) => {
      const seconds = Number(process.env['SYNOD_STALL_EVERY']);
      const end = seconds > 0 ? stallRepeatedly(browser, seconds * 1_000) : null;
      await use(undefined);
      await end?.();
    },
    { auto: true, scope: 'worker' },
  ],
  // Animations of five pages, drawn in software, would take all the time of two cores.
  contextOptions: { reducedMotion: 'reduce' },
  // Playwright needs an object pattern here, even an empty one.
  // eslint-disable-next-line no-empty-pattern
  atEnd: async ({}, use) => {
    const tasks: CleanUp[] = [];
    await use((task) => void tasks.push(task));
    for (const task of tasks.toReversed()) await task();
  },
  server: async ({ atEnd }, use) => {
    const server = await ServerProcess.start();
    atEnd(() => server.kill());
    await use(server);
  },
  consoleErrors: [
    // It asks for `atEnd`, so that those tasks run after its check.
    async ({ atEnd: _atEnd, context }, use) => {
      const consoleErrors = new ConsoleErrorCollector();
      consoleErrors.watch(context);
      await use(consoleErrors);
      expect(consoleErrors.unexpected).toEqual([]);
    },
    { auto: true },
  ],
  tabCount: [checkTabCount, { auto: true }],
  failureReport: [
    // It asks for the context, so that the context is still open afterwards.
    async ({ browser, context }, use, testInfo) => {
      await use(undefined);
      if (testInfo.status === testInfo.expectedStatus) return;
      console.log(await describeTabs(new Set([context, ...browser.contexts()])));
    },
    { auto: true },
  ],
});
