/**
 * One of four tabs tells every lie of the menu, one after the other, while the others write. Each lie must be declared,
 * the room must go on, and the evidence must name nobody else.
 */
import { harnessOf } from '../protocols/fixtures/harnesses.ts';
import { LongBrowser } from './browser.ts';
import type { LongOptions } from './main.ts';
import type { Report } from './report.ts';
import { Room } from './room.ts';
import { until, type Tab } from './tab.ts';

const replicas = 4;
const load = { inFlight: 1, thinkMs: 20 };
/** Answered writes of each honest tab during each lie: enough for the liar to lead about twice. */
const writesMin = 4;
const patienceMs = 60_000;
/** Longer than the first timeout of a view. */
const lateMs = 4_000;

/** Makes the replica of `tab` tell the lie `what`; `null` makes it honest. */
const turn = (tab: Tab, what: string | null): Promise<void> =>
  tab.inPage(({ synod }, kind) => {
    const behaviour = { to: null, with: [], when: null };
    synod.screen?.session.forensics.behave(kind === null ? [] : [{ what: kind, ...behaviour }]);
  }, what);

/** The declared lies on the screen of `tab`. */
const declaredAt = (tab: Tab): Promise<readonly string[]> =>
  tab.inPage(({ synod }) =>
    (synod.screen?.view?.forensics?.budget.declared ?? []).map(({ what }) => what),
  );

/** The convictions on the screen of `tab`, such as `ben E1`. */
const convictedAt = (tab: Tab): Promise<readonly string[]> =>
  tab.inPage(({ synod }) =>
    (synod.screen?.view?.forensics?.convictions ?? []).map(({ name, kind }) => `${name} ${kind}`),
  );

const liesTold = (tab: Tab): Promise<number> =>
  tab.inPage(({ synod }) => synod.screen?.session.forensics.lies.at(-1)?.number ?? 0);

async function answered(tabs: readonly Tab[]): Promise<readonly number[]> {
  return (await Promise.all(tabs.map((tab) => tab.status()))).map(({ answered }) => answered);
}

/** Creates conditions that some lies need: several requests in one turn of the liar, and proposals after their view. */
async function provoke([first, second]: readonly Tab[], liar: Tab, what: string): Promise<void> {
  const { id } = await liar.status();
  await first?.setFaults(id, { delayMs: lateMs });
  await second?.inPage(
    ({ synod }, prefix, durationMs) =>
      synod.screen?.session.run?.load({ inFlight: 16, durationMs, prefix }),
    what,
    lateMs,
  );
}

/** Describes how the room went on during the lie. Fails if it stopped, or if no lie was told. */
async function endure(room: Room, liar: Tab, what: string): Promise<string> {
  const honest = room.tabs.filter((tab) => tab !== liar);
  const startedAt = performance.now();
  const toldBefore = await liesTold(liar);
  await turn(liar, what);
  await until(`${what} is declared`, async () => {
    const declared = await Promise.all(honest.map(declaredAt));
    return declared.every((all) => all.some((words) => words.includes(what)));
  });
  const before = await answered(honest);
  const goesOn = async (): Promise<boolean> =>
    (await answered(honest)).every((now, i) => now >= (before[i] ?? 0) + writesMin);
  await room.until(`the room goes on under ${what}`, goesOn, patienceMs);
  const { condition } = await liar.status();
  if (condition !== 'running') throw new Error(`${what}: the liar's replica ${condition}`);
  const toldNow = async (): Promise<number> => (await liesTold(liar)) - toldBefore;
  if ((await toldNow()) === 0) {
    await provoke(honest, liar, what);
    const isTold = async (): Promise<boolean> => (await toldNow()) > 0;
    await until(`${what} is told`, isTold, patienceMs).finally(() => honest[0]?.heal());
  }
  const told = await toldNow();
  await turn(liar, null);
  const seconds = ((performance.now() - startedAt) / 1_000).toFixed(1);
  return `${told} lies told in ${seconds} s`;
}

/** Whether the tab has stopped hearing somebody who overspent their budget (T5). */
const hasMuted = (tab: Tab): Promise<boolean> =>
  tab.inPage(({ synod }) => {
    const session = synod.screen?.session;
    return session?.mesh.links().some(({ peer }) => session.guard.budgets.isMuted(peer)) ?? false;
  });

export async function lies(options: LongOptions, report: Report): Promise<void> {
  const { profile, protocol, switches } = options;
  const { behaviours } = harnessOf(protocol);
  report.figure('configuration', [`${replicas} tabs`, protocol, profile, ...switches].join());
  const browser = await LongBrowser.open();
  try {
    const room = await Room.gather(await browser.tabs(replicas), profile, protocol, switches);
    const [, liar] = room.tabs;
    if (!liar) throw new Error('a room needs a liar');
    await room.startWriting(load);
    const problems: string[] = [];
    const limitsHit: string[] = [];
    for (const { id, title } of behaviours) {
      try {
        const fared = await endure(room, liar, id);
        report.progress(
          `${id} (${title}): ${fared}; ${(await convictedAt(room.tabs[0] as Tab)).join(', ')}`,
        );
      } catch (error) {
        problems.push(String(error));
        report.progress(String(error));
        await turn(liar, null);
      }
      for (const tab of room.tabs) {
        if (await hasMuted(tab)) limitsHit.push(`after ${id}, ${tab.name} has muted a peer`);
      }
    }
    report.verdict({
      title: 'the lies of the menu stay inside the budget',
      looked: behaviours.length,
      problems: limitsHit,
    });
    report.verdict({
      title: 'the room goes on with one liar of four',
      looked: behaviours.length,
      problems,
    });
    const honest = room.tabs.filter((tab) => tab !== liar);
    const convicted = (await Promise.all(honest.map(convictedAt))).flat();
    report.figure('convicted', [...new Set(convicted)].sort().join(', '));
    const framed = convicted.filter((one) => !one.startsWith(`${liar.name} `));
    report.verdict({
      title: 'no honest replica is convicted',
      looked: convicted.length,
      problems: framed,
    });
    for (const tab of room.tabs) await tab.stopWriting();
    await room.atRest();
    report.verdict({ title: 'no page logged an error', looked: 1, problems: browser.errors });
  } finally {
    await browser.close();
  }
}
