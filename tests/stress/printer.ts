/**
 * People print page after page, and nobody falls asleep. So no page may be mixed or cut short, and no session may end:
 * neither in hidden tabs, whose timers the browser slows, nor in a full room.
 */
import { linesPerPage, type PrinterPaper } from '#features/printer/program/paper.ts';
import { StressBrowser, tabNames } from './browser.ts';
import { openLargeRoom, type LargeRoomOptions } from './large-room.ts';
import type { StressOptions } from './options.ts';
import type { StressReport } from './stress-report.ts';
import { StressRoom } from './room.ts';
import { sleep, pollUntil, type StressTab } from './tab.ts';
import { inHeadedWindow, visibilityOf, type WindowTab } from './headed-window.ts';

const lookMs = 2_000;

/** What the printer's tab knows; `null` until the printer runs. */
const boardOf = (tab: StressTab) =>
  tab.inPage(({ synod }) => synod.screen?.activities.printer.instance?.board ?? null);

/** Presses *Print my page*, unless this person waits or prints already. */
const print = (tab: StressTab): Promise<void> =>
  tab.inPage(({ synod }) => {
    const printClient = synod.screen?.activities.printer.instance?.printClient;
    if (printClient && !['waiting', 'printing', 'renewing'].includes(printClient.phase))
      printClient.perform({ type: 'print' });
  });

/** Everybody prints for so many minutes. The first tab has the printer. */
async function printAndJudge(
  { tabs }: StressRoom,
  minutes: number,
  report: StressReport,
): Promise<void> {
  const [serverTab] = tabs;
  if (!serverTab) throw new Error('a room needs a tab');
  await serverTab.inPage(({ synod: { screen } }) =>
    screen?.activities.printer.set(() => ({
      tab: screen.session.id,
      id: 1,
      guard: 'lock',
      waitsAtRandom: true,
    })),
  );
  await pollUntil(
    'all have a session',
    async () => (await boardOf(serverTab))?.here.length === tabs.length,
  );

  const lines = new Map<number, PrinterPaper['lines'][number]>();
  const present: number[] = [];
  const endAt = performance.now() + minutes * 60_000;
  while (performance.now() < endAt) {
    await Promise.all(tabs.map(print));
    await sleep(lookMs);
    const { paper, here } = await pollUntil('the printer runs', () => boardOf(serverTab));
    for (const line of paper.lines) lines.set(line.place, line);
    if (present.push(here.length) % 10 === 0)
      report.progress(`${paper.pages} pages, ${here.length} sessions`);
  }

  const printed = [...lines.values()];
  const writers = new Set(printed.map(({ from }) => from));
  report.figure(
    'pages',
    `${Math.floor(printed.length / linesPerPage)}, by ${writers.size} of ${tabs.length} people`,
  );
  report.verdict({
    title: 'each page is whole, and has one ticket',
    checked: printed.length,
    problems: printed
      .filter(
        ({ place, number, fate }) => fate !== 'printed' || (place - number) % linesPerPage !== 0,
      )
      .map((line) => JSON.stringify(line)),
  });
  report.verdict({
    title: 'everybody kept the session',
    checked: present.length,
    problems: present.flatMap((count, i) =>
      count < tabs.length ? `look ${i + 1}: ${count} sessions` : [],
    ),
  });
}

/** Three people print in hidden tabs of one window, as in a demo on one laptop. */
export async function checkPrinterInHiddenTabs(
  { minutes, profile }: StressOptions<'minutes' | 'profile'>,
  report: StressReport,
): Promise<void> {
  report.figure('configuration', `3 hidden tabs, ${profile}, ${minutes} minutes`);
  await inHeadedWindow(report, async (window, url) => {
    const tabs: WindowTab[] = [];
    for (const name of tabNames.slice(0, 3)) tabs.push(await window.tab(name, url));
    const room = await StressRoom.gather(
      tabs.map(({ tab }) => tab),
      profile,
    );
    await window.show(await window.tab('in front', url));
    await printAndJudge(room, minutes, report);
    const visibilities = await Promise.all(room.tabs.map(visibilityOf));
    report.verdict({
      title: 'the tabs were hidden',
      checked: visibilities.length,
      problems: visibilities.filter((visibility) => visibility !== 'hidden'),
    });
  });
}

/** A full room prints, at its measured pace. */
export async function checkPrinterInLargeRoom(
  options: LargeRoomOptions & StressOptions<'minutes'>,
  report: StressReport,
): Promise<void> {
  const browser = await StressBrowser.open();
  try {
    const { room } = await openLargeRoom(browser, options, report);
    await printAndJudge(room, options.minutes, report);
  } finally {
    await browser.close();
  }
}
