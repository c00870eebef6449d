/** The inspector *Details*, in a room, alone and in a saved run. */
import type { Locator, Page } from '@playwright/test';
import type { InspectorTab } from '#ui/panels/inspector/inspector-state.svelte.ts';
import { waitTimeoutMs } from './timeout.ts';

// Tests open it on every tab, again and again. Searching by role would take much of their time.
export const detailsPanel = (page: Page): Locator => page.locator('section[aria-label=Details]');

/** Shows `tab`, and resolves to its content. The inspector stays open. */
export async function openDetails(page: Page, tab: InspectorTab): Promise<Locator> {
  const panel = detailsPanel(page);
  const opener = page.locator('main button[aria-expanded=false]:text-is("Details")');
  const button = panel.locator('[role=tab]', { hasText: tab });
  await button.or(opener).first().waitFor({ timeout: waitTimeoutMs });
  if (!(await button.and(page.locator('[aria-selected=true]')).isVisible())) {
    await page.bringToFront();
    if (!(await panel.isVisible())) await opener.click();
    await button.click();
  }
  return panel.locator('[role=tabpanel]');
}

export async function closeDetails(page: Page): Promise<void> {
  await page.bringToFront();
  await detailsPanel(page).getByRole('button', { name: 'Close the details' }).click();
}

/** All words of the page with `tab` open, but for the names of the tabs: those are the same under every protocol. */
export async function wordsWithDetails(page: Page, tab: InspectorTab): Promise<string> {
  await openDetails(page, tab);
  const words = await page.locator('body').innerText();
  const tabs = await detailsPanel(page).getByRole('tablist').innerText();
  return words.replace(tabs, '').replace(new RegExp(`^${tab}$`, 'm'), '');
}
