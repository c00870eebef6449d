/** Makes a state last that a page is in only while it loads something. */
import type { BrowserContext, Page } from '@playwright/test';

/** Requests of `page` and its workers for `url` wait. Resolves to a function that lets them, and later ones, pass. */
export async function blockRequests(
  page: Page | BrowserContext,
  url: Parameters<Page['route']>[0],
): Promise<() => void> {
  let release: () => void;
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.route(url, (route) => released.then(() => route.continue()));
  return () => release();
}
