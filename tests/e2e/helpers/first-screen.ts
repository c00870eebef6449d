/** What a page loads before a name can be typed, and what it loads in all. */
import type { Page } from '@playwright/test';

declare global {
  interface Window {
    /** When the first form appeared, and when it was drawn, in ms since this page began to load. */
    stoodAt?: number;
    drawnAt?: number;
  }
}

export async function measurePageLoad(page: Page, url: string) {
  await page.addInitScript(() => {
    const stands = (): void => {
      if (window.stoodAt || !document.querySelector('form')) return;
      window.stoodAt = performance.now();
      requestAnimationFrame(() => setTimeout(() => (window.drawnAt = performance.now())));
    };
    new MutationObserver(stands).observe(document, { childList: true, subtree: true });
  });
  await page.goto(url, { waitUntil: 'networkidle' });
  await page.waitForFunction(() => 'synod' in globalThis && window.drawnAt);
  return page.evaluate(() => {
    const loaded = ['navigation', 'resource'].flatMap(
      (type) => performance.getEntriesByType(type) as PerformanceResourceTiming[],
    );
    const first = loaded.filter(({ startTime }) => startTime <= (window.stoodAt ?? 0));
    const firstBytes = first.reduce((sum, { transferSize }) => sum + transferSize, 0);
    const paths = loaded.map(({ name }) => new URL(name).pathname.replace(/\/$/, '/served.html'));
    const allMs = Math.max(...loaded.map(({ responseEnd }) => responseEnd));
    return { firstBytes, firstMs: window.drawnAt ?? NaN, paths, allMs };
  });
}
