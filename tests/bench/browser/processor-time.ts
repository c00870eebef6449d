/** Measures the processor time of all processes of a browser. */
import type { Page } from '@playwright/test';

/** Several of the periods in which an idle screen changes. */
const measureMs = 12_000;

/** Processor time of all browser processes so far, in seconds. */
async function browserCpuSeconds(page: Page): Promise<number> {
  const session = await page.context().browser()?.newBrowserCDPSession();
  const { processInfo } = (await session?.send('SystemInfo.getProcessInfo')) ?? {};
  await session?.detach();
  return (processInfo ?? []).reduce((sum, { cpuTime }) => sum + cpuTime, 0);
}

/** Of the whole browser over some seconds, in per cent of a core for each of `pages`. */
export async function cpuPercentPerPage(pages: readonly Page[]): Promise<number> {
  const [page] = pages;
  if (!page) return NaN;
  // Wait until recent changes are drawn.
  await page.waitForTimeout(3_000);
  const before = await browserCpuSeconds(page);
  const startedAt = performance.now();
  await page.waitForTimeout(measureMs);
  const seconds = (await browserCpuSeconds(page)) - before;
  return (seconds * 100_000) / (performance.now() - startedAt) / pages.length;
}
