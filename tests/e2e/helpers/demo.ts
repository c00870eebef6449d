/** The demos: one press on the first page, and a cluster runs in the tabs of this browser. */
import type { Locator, Page } from '@playwright/test';
import { expect } from './expect.ts';
import { buttonNamed, press } from './room.ts';
import { waitTimeoutMs } from './timeout.ts';

export const demoButtons = {
  raft: { label: 'Run Raft in 3 tabs', tabs: 3 },
  pbft: { label: 'Run PBFT in 4 tabs', tabs: 4 },
  hotstuff: { label: 'Run HotStuff in 4 tabs', tabs: 4 },
} as const;
export type DemoProtocol = keyof typeof demoButtons;

const polling = { polling: 100, timeout: waitTimeoutMs };

/** Presses the button on `page`, the only tab of its browser. Resolves to all tabs, `page` first, when `count` are open. */
export async function runDemo(
  page: Page,
  protocol: DemoProtocol,
  count: number = demoButtons[protocol].tabs,
): Promise<Page[]> {
  const context = page.context();
  await buttonNamed(page, demoButtons[protocol].label).click();
  await expect.poll(() => context.pages().length, { intervals: [50] }).toBe(count);
  return context.pages();
}

/** Waits until the screen's store has a key: a client's command is committed. An empty entry of a new leader has none. */
export async function waitForFirstCommit(page: Page): Promise<void> {
  const hasKey = () => (globalThis.synod?.screen?.view?.store.total ?? 0) > 0;
  await page.waitForFunction(hasKey, undefined, polling);
}

/** The name of the tab's replica, from its title. */
export async function nameOfTab(page: Page): Promise<string> {
  await expect(page).toHaveTitle(/ · .* · Synod$/);
  return /\w+/.exec(await page.title())?.[0] ?? '';
}

/** Two presses: the replica of `page` tells the first lie on offer. */
export async function tellFirstLie(page: Page): Promise<void> {
  await press(buttonNamed(page, 'Lie…'));
  await press(buttonNamed(page, 'Start lying'));
}

export const suggestionLine = (page: Page): Locator =>
  page.getByRole('region', { name: 'Try next' });

/** Waits until the line suggests `label`, and presses it. */
export const followSuggestion = (page: Page, label: string | RegExp): Promise<void> =>
  press(suggestionLine(page).getByRole('button', { name: label }));

/** The replica `name` on the ring. */
export const replicaOnRing = (page: Page, name: string): Locator =>
  page.locator(`section[aria-label=Cluster] [aria-label^="${name}"]`).first();

/** Waits until the rings of all `pages` show `name` as convicted. */
export async function waitForConviction(pages: readonly Page[], name: string): Promise<void> {
  const selector = `section[aria-label=Cluster] [aria-label^="${name}"][aria-label*=convicted]`;
  const isShown = (wanted: string) => document.querySelector(wanted) !== null;
  await Promise.all(pages.map((page) => page.waitForFunction(isShown, selector, polling)));
}
