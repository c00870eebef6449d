/** Checks whether a room of many tabs in one browser makes decisions, and measures timeouts and memory. */
import { StressBrowser } from './browser.ts';
import {
  writeUntilDecisions,
  openLargeRoom,
  type LargeRoom,
  type LargeRoomOptions,
} from './large-room.ts';
import type { StressReport } from './stress-report.ts';
import type { StressTab } from './tab.ts';

const enough = { decisions: 100, patienceMs: 300_000 };

/** The slowest tab when all answer a question at the same time. */
async function slowest(tabs: readonly StressTab[]): Promise<string> {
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

async function judge(crowd: LargeRoom, report: StressReport): Promise<void> {
  const { room } = crowd;
  const { counts, commands, seconds } = await writeUntilDecisions(crowd, enough, report);
  const decided = `${counts.decisions} decisions, ${commands} commands in ${seconds.toFixed(0)} s`;
  report.figure('decided', decided);
  const apart = counts.apart.map(({ title, count }) => `${title} ${count}`);
  report.figure('besides', apart.join('; '));
  report.figure('slowest tab to answer', await slowest(room.tabs));
  await room.atRest();
  const last = (await room.statuses()).map(({ commitIndex }) => commitIndex);
  report.verdict({
    title: 'every replica has committed all that was acknowledged',
    checked: commands,
    problems: last.every((index) => index >= commands) ? [] : [`committed: ${last.join(', ')}`],
  });
}

export async function checkManyTabs(
  options: LargeRoomOptions,
  report: StressReport,
): Promise<void> {
  const browser = await StressBrowser.open();
  try {
    await judge(await openLargeRoom(browser, options, report), report);
    const memory = await browser.memory();
    if (memory) {
      const [whole, largest] = [memory.all, memory.largest].map((mib) => mib.toFixed(0));
      report.figure('memory', `${whole} MiB in all, ${largest} MiB in the largest process`);
    }
  } finally {
    await browser.close();
  }
}
