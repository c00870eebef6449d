/** Measures the links and bytes that watchers cost, in a full mesh and with relays. */
import { StressBrowser, tabNames } from './browser.ts';
import type { StressOptions } from './options.ts';
import type { StressReport } from './stress-report.ts';
import { StressRoom } from './room.ts';
import { sleep, pollUntil, type StressTab } from './tab.ts';

const measureMs = 15_000;
/** Time limit for the tree of relays. Unused links are closed after ten seconds. */
const treeMsMax = 120_000;

interface Cost {
  readonly links: number;
  readonly kilobytes: number;
}

/** Counts what leaves over the page's data channels. */
const countBytes = (tab: StressTab): Promise<void> =>
  tab.inPage(() => {
    const { prototype } = RTCDataChannel;
    const { send } = prototype;
    Object.assign(globalThis, { sentBytes: 0 });
    prototype.send = function (this: RTCDataChannel, data: ArrayBufferView<ArrayBuffer>) {
      (globalThis as unknown as { sentBytes: number }).sentBytes += data.byteLength;
      send.call(this, data);
    } as typeof send;
  });

const sentBytes = (tab: StressTab): Promise<number> =>
  tab.inPage(() => (globalThis as unknown as { sentBytes: number }).sentBytes);

async function measure(tabs: readonly StressTab[]): Promise<Cost[]> {
  const before = await Promise.all(tabs.map(sentBytes));
  await sleep(measureMs);
  return Promise.all(
    tabs.map(async (tab, i) => ({
      links: await tab.linked(),
      kilobytes: ((await sentBytes(tab)) - (before[i] ?? 0)) / measureMs,
    })),
  );
}

function formatCosts(costs: readonly Cost[]): string {
  const formatMean = (of: readonly number[], digits: number): string => {
    const mean = of.reduce((sum, one) => sum + one, 0) / of.length;
    return `${mean.toFixed(1)} (at most ${Math.max(...of).toFixed(digits)})`;
  };
  const links = costs.map((cost) => cost.links);
  const kilobytes = costs.map((cost) => cost.kilobytes);
  return `${formatMean(links, 0)} links, ${formatMean(kilobytes, 1)} kB/s sent`;
}

export async function checkWatcherCost(
  options: StressOptions<'profile' | 'protocol' | 'tabs' | 'watchers'>,
  report: StressReport,
): Promise<void> {
  const { profile, protocol, tabs: seats, watchers: count } = options;
  report.figure('configuration', `${seats} seats, ${count} watch, ${protocol}, ${profile}`);
  if (seats + count > tabNames.length) throw new Error(`at most ${tabNames.length} tabs in all`);
  const browser = await StressBrowser.open();
  try {
    const all = await browser.tabs(seats + count);
    const voters = all.slice(0, seats);
    const others = all.slice(seats);
    await StressRoom.gather(voters, profile, protocol);
    const [first, writer] = voters;
    if (!first || !writer) throw new Error('a room needs two seats');
    const code = await first.inPage(({ synod }) => synod.screen?.session.code ?? '');
    for (const tab of others) await tab.joinRoom(code);
    for (const tab of all) await countBytes(tab);
    for (const tab of all.slice(1)) await tab.inPage(({ synod }) => synod.screen?.show(false));
    await writer.write({ tag: 'x', inFlight: 1, thinkMs: 500, keys: 8 });
    const linked = async (tab: StressTab, links: number): Promise<void> => {
      await pollUntil(
        `${tab.name} has ${links} links`,
        async () => (await tab.linked()) === links,
        treeMsMax,
      );
    };
    const reportCosts = async (how: string): Promise<void> => {
      const costs = await measure(all);
      report.figure(`${how}: a voter`, formatCosts(costs.slice(0, seats)));
      report.figure(`${how}: a watcher`, formatCosts(costs.slice(seats)));
    };
    for (const tab of all) await linked(tab, all.length - 1);
    await reportCosts('all linked with all');
    await first.inPage(({ synod }) =>
      synod.screen?.session.configStore.update(() => ({ relayed: true })),
    );
    for (const tab of voters) await linked(tab, seats);
    await reportCosts('by relays');
    await writer.stopWriting();
  } finally {
    await browser.close();
  }
}
