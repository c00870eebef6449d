/** Measures the first page in a visible tab: processor time of all browser processes, in per cent of a core. */
import { chromium } from '@playwright/test';
import { chromiumLaunchOptions } from '../../setup/chromium.ts';
import { cpuPercentPerPage } from './processor-time.ts';
import { median, type BenchRoundOptions, type ResultRow } from './rounds.ts';

/** While its cluster runs, after a minute without input, and while the cluster is out of sight. */
export async function benchHomePage(
  url: string,
  { repeat, done }: Pick<BenchRoundOptions, 'repeat' | 'done'>,
): Promise<ResultRow> {
  const browser = await chromium.launch(chromiumLaunchOptions);
  // The copy for use without a network is made once, and is no part of a tab's steady cost.
  const page = await browser.newPage({
    serviceWorkers: 'block',
    viewport: { width: 1366, height: 768 },
  });
  const rests = page.getByText('It rests');
  const figures = { running: [] as number[], noInput: [] as number[], unseen: [] as number[] };
  for (let round = 1; round <= repeat; round++) {
    await page.goto(url);
    await page.getByText('Real Raft').waitFor();
    figures.running.push(await cpuPercentPerPage([page]));
    await rests.waitFor({ timeout: 90_000 });
    figures.noInput.push(await cpuPercentPerPage([page]));
    await page.keyboard.press('End');
    await rests.waitFor();
    figures.unseen.push(await cpuPercentPerPage([page]));
    done(round);
  }
  await browser.close();
  return {
    percentOfACoreWhileItRuns: median(figures.running),
    afterAMinuteWithoutInput: median(figures.noInput),
    outOfSight: median(figures.unseen),
  };
}
