/** Measures a visible tab in a resting room: processor time of all browser processes, in per cent of a core. */
import type { Page } from '@playwright/test';
import { median, type ResultRow } from './commit-benchmark.ts';
import { leaderOf, openBenchTabs } from './bench-tabs.ts';

interface IdleOptions {
  readonly repeat: number;
  readonly done: (round: number) => void;
}

/** A room rests after two minutes. By then, the browser has also compiled the code that runs a few times a second. */
const untilResting = { polling: 1_000, timeout: 180_000 };
/** Several of the periods in which an idle screen changes. */
const measureMs = 12_000;

/** Runs in the page. */
const isResting = () => synod.screen?.view?.header.writing === 'resting';

/** Processor time of all browser processes so far, in seconds. */
export async function browserCpuSeconds(page: Page): Promise<number> {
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

/**
 * Measures `n` visible tabs with Raft at the Wi-Fi pace, whose room has written by itself and now rests; then the same
 * tabs with a static picture of a room.
 */
export async function benchIdleRoom(
  url: string,
  n: number,
  options: IdleOptions,
): Promise<ResultRow> {
  const tabs = await openBenchTabs(url, n, 'raft', 'wifi');
  await leaderOf(tabs);
  await tabs.pages[0]?.evaluate(() => synod.screen?.facilitatorActions.keepWriting(true));
  for (const page of tabs.pages) await page.waitForFunction(isResting, null, untilResting);
  const figures = { room: [] as number[], reduced: [] as number[], picture: [] as number[] };
  const measure = async (what: keyof typeof figures): Promise<void> => {
    figures[what].push(await cpuPercentPerPage(tabs.pages));
  };
  for (let round = 1; round <= options.repeat; round++) {
    for (const reducedMotion of ['no-preference', 'reduce'] as const) {
      await Promise.all(tabs.pages.map((page) => page.emulateMedia({ reducedMotion })));
      await measure(reducedMotion === 'reduce' ? 'reduced' : 'room');
    }
    if (!(await tabs.pages[0]?.evaluate(isResting))) throw new Error('the room writes again');
    options.done(round);
  }
  await Promise.all(tabs.pages.map((page) => page.goto(`${url}/pictures/preview.png`)));
  for (let round = 1; round <= options.repeat; round++) await measure('picture');
  await tabs.close();
  return {
    percentOfACoreEachTab: median(figures.room),
    withReducedMotion: median(figures.reduced),
    aStillPicture: median(figures.picture),
  };
}
