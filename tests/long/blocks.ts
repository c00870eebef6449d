/**
 * Compares the messages per decision in a room's counters with theory: for a chain of blocks, and for PBFT in the next
 * epoch of the same tabs. All replicas are up, because view changes would add messages.
 */
import type { ProtocolName } from '#protocols/registry.ts';
import { LongBrowser } from './browser.ts';
import { decide, gatherCrowd, type Crowd, type Decided } from './crowd.ts';
import type { LongOptions } from './main.ts';
import type { Report } from './report.ts';
import type { Tab } from './tab.ts';

/** Minimum of counted decisions. PBFT has fewer, because each takes n times the messages and verifications. */
const decisionsMin = 100;
const pbftDecisionsMin = 20;
const patienceMs = 300_000;

/** Starts the next epoch with the same seats. */
async function change({ room, screen }: Crowd, protocol: ProtocolName): Promise<void> {
  await screen.inPage(async ({ synod }, next) => {
    const { run } = synod.screen?.session ?? {};
    if (!run) throw new Error('no epoch runs');
    const { roster, profile } = run.genesis;
    const seats = roster.map(({ id }) => id);
    const plan = { protocol: next, profile, seats, state: 'empty', bug: null } as const;
    await synod.screen?.orders.newEpoch({ ...plan, switches: [] });
  }, protocol);
  const epochOf = (tab: Tab): Promise<number> =>
    tab.inPage(({ synod }) => synod.screen?.session.run?.genesis.epoch ?? 0);
  await room.until(`${protocol} runs everywhere`, async () =>
    (await Promise.all(room.tabs.map(epochOf))).every((epoch) => epoch === 2),
  );
  await room.atRest();
}

async function measure(crowd: Crowd, protocol: ProtocolName, report: Report): Promise<void> {
  const decisions = protocol === 'pbft' ? pbftDecisionsMin : decisionsMin;
  tell(protocol, await decide(crowd, { decisions, patienceMs }, report), report);
}

function tell(protocol: ProtocolName, { counts, seconds }: Decided, report: Report): void {
  const { n, decisions, all, kinds, apart, theory } = counts;
  const [formula] = theory;
  if (!formula) throw new Error(`${protocol} has no theory`);
  const each = kinds.map(({ title, count }) => `${(count / decisions).toFixed(2)} ${title}`);
  const measured = `${(all / decisions).toFixed(3)} messages for each of ${decisions} decisions`;
  report.figure(protocol, `${measured} (${each.join(', ')}) in ${seconds.toFixed(0)} s`);
  report.figure(`${protocol}, theory for n = ${n}`, `${formula.text} = ${formula.all}`);
  const besides = apart.map(({ title, count }) => `${title} ${count}`);
  report.figure(`${protocol}, besides`, besides.join('; '));
  const failed = apart.filter(
    ({ title, count }) => /^(timeouts|view changes)/.test(title) && count > 0,
  );
  report.verdict({
    title: `${protocol}: no view timed out`,
    looked: decisions,
    problems: failed.map(({ title, count }) => `${title}: ${count}`),
  });
  // A replica that fetches a decided block or slot does not vote for it.
  const fellBehind = apart.some(({ title, count }) => title === 'help to catch up' && count > 0);
  const predicted = decisions * formula.all;
  const hasAllProposals = kinds[0]?.count === decisions * (formula.perKind[0] ?? 0);
  const isAsPredicted = fellBehind ? hasAllProposals && all <= predicted : all === predicted;
  const how = fellBehind ? 'at most, because a replica fell behind' : 'exactly';
  report.verdict({
    title: `${protocol}: ${formula.all} messages for each decision, ${how}`,
    looked: decisions,
    problems: isAsPredicted ? [] : [measured],
  });
}

export async function blocks(options: LongOptions, report: Report): Promise<void> {
  const browser = await LongBrowser.open();
  try {
    const crowd = await gatherCrowd(browser, options, report);
    await measure(crowd, options.protocol, report);
    if (options.protocol === 'pbft') return;
    await change(crowd, 'pbft');
    await measure(crowd, 'pbft', report);
  } finally {
    await browser.close();
  }
}
