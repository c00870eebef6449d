/** Ways to another address of the site. */
import type { Page } from '@playwright/test';

/** Follows a link to `hash`. If the address were changed in another way, the router would load the page anew. */
export const followLink = (page: Page, hash: string): Promise<void> =>
  page.evaluate((href) => {
    const link = document.body.appendChild(Object.assign(document.createElement('a'), { href }));
    link.click();
    link.remove();
  }, hash);

/** Loads `url` anew. From another address of the site, `goto` would resolve before the router has done that. */
export async function loadFresh(page: Page, url: string): Promise<void> {
  await page.goto('about:blank');
  await page.goto(url);
}

/** The shared link in the field `label`, at the page's own origin. At the network's address, a browser has other storage. */
export async function readSharedLink(page: Page, label: string): Promise<string> {
  const { pathname, hash } = new URL(await page.getByLabel(label).inputValue());
  return new URL(pathname + hash, page.url()).href;
}
