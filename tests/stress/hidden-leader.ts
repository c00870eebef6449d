/**
 * A hidden tab leads. Three tabs share one real window, and another tab hides the leader's until the browser slows it
 * as much as possible. The leader uses its worker's clock, so there must be no election, and its own client's writes
 * must still commit.
 */
import { tabNames } from './browser.ts';
import { describeElections, startStallDetector } from './stall-detector.ts';
import type { StressOptions } from './options.ts';
import type { TabStatus } from './probe/types.ts';
import { formatPercentiles, type StressReport } from './stress-report.ts';
import { StressRoom } from './room.ts';
import { sleep, pollUntil, type StressTab } from './tab.ts';
import { verifyRaftSafety } from './verify-raft-safety.ts';
import {
  inHeadedWindow,
  visibilityOf,
  type HeadedWindow,
  type WindowTab,
} from './headed-window.ts';

type HiddenOptions = StressOptions<'minutes' | 'profile'>;

const replicas = 3;
const load = { inFlight: 1, thinkMs: 50 };
const lookMs = 10_000;
/** Interval of a test timer: 20 times a second. */
const timerMs = 50;
/** A hidden page's timer must fire less often than this, per second. Chromium allows once. */
const hiddenRateMax = 2;

/** One observation. */
interface Observation {
  readonly visibility: string;
  /** How often a plain timer of the hidden page fired per second since the last observation. */
  readonly timerRate: number;
  readonly status: TabStatus;
  /** Answered writes since the last observation. */
  readonly answered: number;
}

interface TimedPage {
  rings: number;
}

async function startTimer(tab: StressTab): Promise<void> {
  await tab.inPage((page, ms) => {
    const timed = page as unknown as TimedPage;
    timed.rings = 0;
    setInterval(() => timed.rings++, ms);
  }, timerMs);
}

const ringsOf = (tab: StressTab): Promise<number> =>
  tab.inPage((page) => (page as unknown as TimedPage).rings);

async function watch(
  tab: StressTab,
  minutes: number,
  report: StressReport,
): Promise<Observation[]> {
  const observations: Observation[] = [];
  const endAt = performance.now() + minutes * 60_000;
  let rings = await ringsOf(tab);
  let { answered } = await tab.status();
  let at = performance.now();
  while (performance.now() < endAt) {
    await sleep(lookMs);
    const now = await ringsOf(tab);
    const status = await tab.status();
    const visibility = await visibilityOf(tab);
    const timerRate = (1_000 * (now - rings)) / (performance.now() - at);
    observations.push({ visibility, timerRate, status, answered: status.answered - answered });
    at = performance.now();
    rings = now;
    answered = status.answered;
    const { role, term } = status;
    const text = `${visibility}, ${role} of term ${term}, ${answered} writes`;
    report.progress(`${text}, its page's timer fires ${timerRate.toFixed(2)} times a second`);
  }
  return observations;
}

/** Gaps in ms between messages of the leader of `term` to this follower. */
async function gapsOf(tab: StressTab, term: number): Promise<number[]> {
  const received = await tab.inPage(({ probe }) => probe.heartbeats());
  const times = received.filter(([, of]) => of === term).map(([at]) => at);
  return times.slice(1).map((at, i) => at - (times[i] ?? at));
}

function judge(
  report: StressReport,
  observations: readonly Observation[],
  leader: TabStatus,
): void {
  const last = observations.length;
  const problems = (bad: (observation: Observation) => boolean, what: string): string[] =>
    observations.flatMap((observation, i) =>
      bad(observation) ? [`look ${i + 1} of ${last}: ${what}`] : [],
    );
  report.verdict({
    title: "the leader's tab was hidden all the time, and its page slowed",
    checked: last,
    problems: [
      ...problems(({ visibility }) => visibility !== 'hidden', 'it was visible'),
      ...problems(({ timerRate }) => timerRate > hiddenRateMax, 'its timers were not slowed'),
    ],
  });
  report.verdict({
    title: 'it led one term all the time',
    checked: last,
    problems: problems(
      ({ status: { role, term } }) => role !== 'leader' || term !== leader.term,
      'another leader or term',
    ),
  });
  report.verdict({
    title: 'its own writes went on committing',
    checked: last,
    problems: problems(({ answered }) => answered === 0, 'no write was answered'),
  });
}

async function lead(
  window: HeadedWindow,
  url: string,
  options: HiddenOptions,
  report: StressReport,
) {
  const tabs: WindowTab[] = [];
  for (const name of tabNames.slice(0, replicas)) tabs.push(await window.tab(name, url));
  const room = await StressRoom.gather(
    tabs.map(({ tab }) => tab),
    options.profile,
  );
  const before = await room.steady();
  const hiddenTab = room.tabOf(before.id, await room.statuses());
  const front = tabs.find(({ tab }) => tab !== hiddenTab);
  if (!front) throw new Error('there is a follower');
  await window.show(front);
  const isHidden = async () => (await visibilityOf(hiddenTab)) === 'hidden';
  await pollUntil("the leader's tab is hidden", isHidden);
  // On a busy machine, the change of tabs itself may cause an election. So the measurement begins only here.
  const leader = await room.steady();
  if (leader.id !== before.id)
    throw new Error('another leads since the tab was hidden; run it again');
  for (const { tab } of tabs) await startStallDetector(tab);
  const startedAt = Date.now();
  await gapsOf(front.tab, leader.term);
  await startTimer(hiddenTab);
  await hiddenTab.write({ tag: hiddenTab.name, keys: 32, ...load });
  const observations = await watch(hiddenTab, options.minutes, report);
  const gaps = await gapsOf(front.tab, leader.term);
  judge(report, observations, leader);
  const rates = observations.map(({ timerRate }) => timerRate.toFixed(2));
  report.figure('50 ms timer of the hidden page, times per second', [...new Set(rates)].join(' '));
  report.figure('elections', await describeElections(room.tabs, startedAt));
  report.figure('between two messages of the leader', formatPercentiles(gaps, [0.5, 0.99]));
  for (const verdict of verifyRaftSafety(await room.settle())) report.verdict(verdict);
}

export async function checkHiddenLeader(
  options: HiddenOptions,
  report: StressReport,
): Promise<void> {
  report.figure(
    'configuration',
    `${replicas} tabs, ${options.profile}, ${options.minutes} minutes`,
  );
  await inHeadedWindow(report, (window, url) => lead(window, url, options, report));
}
