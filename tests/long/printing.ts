/**
 * People print page after page, and nobody falls asleep. So no page may be mixed or cut short, and no session may end:
 * neither in hidden tabs, whose timers the browser slows, nor in a full room.
 */
import { linesPerPage, type Paper } from '#features/printer/program/paper.ts';
import { LongBrowser, names } from './browser.ts';
import { gatherCrowd, type CrowdOptions } from './crowd.ts';
import type { LongOptions } from './options.ts';
import type { Report } from './report.ts';
import { Room } from './room.ts';
import { sleep, until, type Tab } from './tab.ts';
import { inRealWindow, visibilityOf, type WindowTab } from './window.ts';

const lookMs = 2_000;

/** What the printer's tab knows; `null` until the printer runs. */
const boardOf = (tab: Tab) =>
  tab.inPage(({ synod }) => synod.screen?.activities.printer.instance?.board ?? null);

/** Presses *Print my page*, unless this person waits or prints already. */
const print = (tab: Tab): Promise<void> =>
  tab.inPage(({ synod }) => {
    const desk = synod.screen?.activities.printer.instance?.desk;
    if (desk && desk.phase !== 'waiting' && desk.phase !== 'printing')
      desk.perform({ type: 'print' });
  });

/** Everybody prints for so many minutes. The first tab has the printer. */
async function printAndJudge({ tabs }: Room, minutes: number, report: Report): Promise<void> {
  const [office] = tabs;
  if (!office) throw new Error('a room needs a tab');
  await office.inPage(({ synod: { screen } }) =>
    screen?.activities.printer.set(() => ({
      tab: screen.session.id,
      id: 1,
      guard: 'lock',
      waitsAtRandom: true,
    })),
  );
  await until(
    'all have a session',
    async () => (await boardOf(office))?.here.length === tabs.length,
  );

  const lines = new Map<number, Paper['lines'][number]>();
  const present: number[] = [];
  const endAt = performance.now() + minutes * 60_000;
  while (performance.now() < endAt) {
    await Promise.all(tabs.map(print));
    await sleep(lookMs);
    const { paper, here } = await until('the printer runs', () => boardOf(office));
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
    looked: printed.length,
    problems: printed
      .filter(
        ({ place, number, fate }) => fate !== 'printed' || (place - number) % linesPerPage !== 0,
      )
      .map((line) => JSON.stringify(line)),
  });
  report.verdict({
    title: 'everybody kept the session',
    looked: present.length,
    problems: present.flatMap((count, i) =>
      count < tabs.length ? `look ${i + 1}: ${count} sessions` : [],
    ),
  });
}

/** Three people print in hidden tabs of one window, as in a demo on one laptop. */
export async function hiddenPrinter(
  { minutes, profile }: LongOptions<'minutes' | 'profile'>,
  report: Report,
): Promise<void> {
  report.figure('configuration', `3 hidden tabs, ${profile}, ${minutes} minutes`);
  await inRealWindow(report, async (window, url) => {
    const tabs: WindowTab[] = [];
    for (const name of names.slice(0, 3)) tabs.push(await window.tab(name, url));
    const room = await Room.gather(
      tabs.map(({ tab }) => tab),
      profile,
    );
    await window.show(await window.tab('in front', url));
    await printAndJudge(room, minutes, report);
    const visibilities = await Promise.all(room.tabs.map(visibilityOf));
    report.verdict({
      title: 'the tabs were hidden',
      looked: visibilities.length,
      problems: visibilities.filter((visibility) => visibility !== 'hidden'),
    });
  });
}

/** A full room prints, at its measured pace. */
export async function crowdedPrinter(
  options: CrowdOptions & LongOptions<'minutes'>,
  report: Report,
): Promise<void> {
  const browser = await LongBrowser.open();
  try {
    const { room } = await gatherCrowd(browser, options, report);
    await printAndJudge(room, options.minutes, report);
  } finally {
    await browser.close();
  }
}
