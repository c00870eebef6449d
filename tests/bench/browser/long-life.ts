/** Measures the heaps of one visible tab, minute by minute, in a room that never rests. */
import type { ProtocolName } from '#protocols/registry.ts';
import { collectGarbage } from '../../setup/heap.ts';
import { present } from '../../setup/present.ts';
import { leaderOf, openBenchTabs } from './bench-tabs.ts';
import type { ResultRow } from './rounds.ts';

export interface LongLifeOptions {
  readonly minutes: number;
  /** In a minute, besides the room's own. They fill the bounded histories sooner. */
  readonly writes: number;
}

/** Runs in the page. */
function keepBusy(writesPerMinute: number): void {
  const { screen } = synod;
  void screen?.facilitatorActions.keepWriting(true);
  setInterval(() => screen?.session.writer.idle.note(), 30_000);
  let count = 0;
  const write = () => screen?.session.run?.submit({ op: 'put', key: 'count', value: `${++count}` });
  if (writesPerMinute > 0) setInterval(write, 60_000 / writesPerMinute);
}

/** Yields a row at the start and after each minute. Its heaps are in MB, after a garbage collection. */
export async function* benchLongLife(
  url: string,
  { protocol, n }: { readonly protocol: ProtocolName; readonly n: number },
  { minutes, writes }: LongLifeOptions,
): AsyncGenerator<ResultRow> {
  const tabs = await openBenchTabs(url, n, protocol, 'wifi');
  await leaderOf(tabs);
  const page = present(tabs.pages[0]);
  for (const other of tabs.pages.slice(1)) await other.evaluate(() => synod.screen?.show(false));
  await page.evaluate(keepBusy, writes);
  for (let minute = 0; minute <= minutes; minute++) {
    if (minute > 0) await page.waitForTimeout(60_000);
    const used = await collectGarbage(page);
    yield { minute, pageMB: used.page / 1e6, workersMB: used.workers / 1e6 };
  }
  await tabs.close();
}
