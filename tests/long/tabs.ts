/** Checks whether a room of many tabs in one browser makes decisions, and measures timeouts and memory. */
import { LongBrowser } from './browser.ts';
import { decide, gatherCrowd, type Crowd, type CrowdOptions } from './crowd.ts';
import type { Report } from './report.ts';
import type { Tab } from './tab.ts';

const enough = { decisions: 100, patienceMs: 300_000 };

/** The slowest tab when all answer a question at the same time. */
async function slowest(tabs: readonly Tab[]): Promise<string> {
  const answers = await Promise.all(
    tabs.map(async (tab) => {
      const askedAt = performance.now();
      await tab.status();
      return { name: tab.name, ms: performance.now() - askedAt };
    }),
  );
  const [last] = answers.sort((a, b) => b.ms - a.ms);
  return last ? `${last.name}, after ${last.ms.toFixed(0)} ms` : 'none';
}

async function judge(crowd: Crowd, report: Report): Promise<void> {
  const { room } = crowd;
  const { counts, commands, seconds } = await decide(crowd, enough, report);
  const decided = `${counts.decisions} decisions, ${commands} commands in ${seconds.toFixed(0)} s`;
  report.figure('decided', decided);
  const apart = counts.apart.map(({ title, count }) => `${title} ${count}`);
  report.figure('besides', apart.join('; '));
  report.figure('slowest tab to answer', await slowest(room.tabs));
  await room.atRest();
  const last = (await room.statuses()).map(({ commitIndex }) => commitIndex);
  report.verdict({
    title: 'every replica has committed all that was acknowledged',
    looked: commands,
    problems: last.every((index) => index >= commands) ? [] : [`committed: ${last.join(', ')}`],
  });
}

export async function tabs(options: CrowdOptions, report: Report): Promise<void> {
  const browser = await LongBrowser.open();
  try {
    await judge(await gatherCrowd(browser, options, report), report);
    const memory = await browser.memory();
    if (memory) {
      const [whole, largest] = [memory.all, memory.largest].map((mib) => mib.toFixed(0));
      report.figure('memory', `${whole} MiB in all, ${largest} MiB in the largest process`);
    }
  } finally {
    await browser.close();
  }
}
