/**
 * Crashes the leader of five tabs again and again. In at least 95 of 100 tries, there must be a new leader within twice
 * the maximum election timeout. Restarted replicas must catch up, and no acknowledged write may be lost. A guest at another
 * seat writes at each crash, and the check prints how long the answer takes. It can read only the disks and votes of
 * Raft, so for other protocols it judges nothing but the pages' errors.
 */
import { profiles } from '#protocols/shared/contract/timing.ts';
import { StressBrowser } from './browser.ts';
import type { StressOptions } from './options.ts';
import type { LeaderObservation } from './probe/types.ts';
import { SeededRandom } from './random.ts';
import { formatPercentiles, type StressReport } from './stress-report.ts';
import { StressRoom } from './room.ts';
import { sleep, type StressTab } from './tab.ts';
import { verifyRaftSafety } from './verify-raft-safety.ts';

type CrashOptions = StressOptions<'protocol' | 'runs' | 'profile' | 'seed'>;

const replicas = 5;
const shareNeeded = 0.95;
/** Each tab writes about every half second. */
const load = { inFlight: 1, thinkMs: 500 };
/** A leader that changes with every block stays only while nobody writes. */
const noLoad = { inFlight: 0, thinkMs: 0 };
/** Time limit for a new leader, in maximum election timeouts. */
const patience = 20;

interface Try {
  /** Time from the crash until another replica led by its own trace, and until another screen showed it, in ms. */
  readonly ledMs: number;
  readonly seenMs: number;
  /** Time from the crash until the answer to a write made just after it. */
  readonly answeredMs: number;
  /** Time from the restart until it had committed as much as the leader. */
  readonly caughtUpMs: number;
}

/** Waits some time after an election, because a new election that is already running would make the figure too good. */
async function leaderToCrash(
  room: StressRoom,
  random: SeededRandom,
): Promise<{ victim: StressTab; term: number }> {
  for (;;) {
    const { id, term } = await room.steady();
    await sleep(random.between(0, 500));
    const statuses = await room.statuses();
    const still = statuses.every((status) => status.term === term && status.leader === id);
    if (still) return { victim: room.tabOf(id, statuses), term };
  }
}

async function crashOnce(
  room: StressRoom,
  random: SeededRandom,
  options: CrashOptions,
): Promise<Try> {
  // Every client has had an answer under this leader, as in a room that is in use.
  for (const tab of room.tabs) await tab.writeOnce();
  const { victim, term } = await leaderToCrash(room, random);
  const guests = room.tabs.filter((tab) => tab !== victim);
  const guest = guests[Math.floor(random.between(0, guests.length))] as StressTab;
  const at = await victim.crash();
  const [answeredAt, sighting] = await Promise.all([
    guest.writeOnce(),
    firstSighting(room, victim, term, patience * profiles[options.profile].electionTicksMax),
  ]);
  if (options.protocol === 'raft') await victim.readJournal();
  const goal = Math.max(...(await room.statuses()).map(({ commitIndex }) => commitIndex));
  const restartedAt = performance.now();
  await victim.restart();
  await room.until('the crashed one is caught up', async () => {
    const { role, commitIndex } = await victim.status();
    return role !== null && commitIndex >= goal;
  });
  const caughtUpMs = performance.now() - restartedAt;
  const seenMs = sighting ? sighting.seenAt - at : Infinity;
  const ledMs = sighting?.ledAt ? sighting.ledAt - at : seenMs;
  return { caughtUpMs, seenMs, ledMs, answeredMs: answeredAt - at };
}

/** The first other screen that shows a new leader with a higher term, except the new leader's own. */
async function firstSighting(
  room: StressRoom,
  victim: StressTab,
  term: number,
  ms: number,
): Promise<LeaderObservation | null> {
  const others = room.tabs.filter((tab) => tab !== victim);
  const sightings = await Promise.all(others.map((tab) => tab.leaderAbove(term, ms)));
  const seen = sightings.filter((sighting) => sighting !== null);
  return seen.sort((a, b) => a.seenAt - b.seenAt)[0] ?? null;
}

export async function checkLeaderCrash(options: CrashOptions, report: StressReport): Promise<void> {
  const tries = options.runs;
  const { protocol, profile } = options;
  const isRaft = protocol === 'raft';
  report.figure('configuration', `${protocol}, ${replicas} tabs, ${profile}, ${tries} crashes`);
  const random = new SeededRandom(options.seed);
  const browser = await StressBrowser.open();
  try {
    const room = await StressRoom.gather(await browser.tabs(replicas), profile, protocol);
    await room.startWriting(isRaft ? load : noLoad);
    const results: Try[] = [];
    while (results.length < tries) {
      const result = await crashOnce(room, random, options);
      results.push(result);
      const { seenMs, answeredMs, caughtUpMs } = result;
      const text = `led again after ${seenMs} ms, answered after ${answeredMs} ms`;
      report.progress(
        `${results.length}/${tries}: ${text}, caught up after ${caughtUpMs.toFixed(0)} ms`,
      );
    }
    reportTimes(report, results);
    if (isRaft) {
      judgeElections(report, results, 2 * profiles[profile].electionTicksMax);
      for (const verdict of verifyRaftSafety(await room.settle())) report.verdict(verdict);
    }
    report.verdict({
      title: 'no page logged an error',
      checked: replicas,
      problems: browser.errors,
    });
  } finally {
    await browser.close();
  }
}

function reportTimes(report: StressReport, results: readonly Try[]): void {
  report.figure(
    'answer to a write',
    formatPercentiles(results.map(({ answeredMs }) => answeredMs)),
  );
  report.figure(
    'new leader on another screen',
    formatPercentiles(results.map(({ seenMs }) => seenMs)),
  );
  report.figure(
    'new leader by its own trace',
    formatPercentiles(results.map(({ ledMs }) => ledMs)),
  );
  report.figure(
    'restarted and caught up',
    formatPercentiles(results.map(({ caughtUpMs }) => caughtUpMs)),
  );
}

function judgeElections(report: StressReport, results: readonly Try[], limit: number): void {
  const inTime = results.filter(({ seenMs }) => seenMs <= limit).length;
  const share = `${inTime} of ${results.length} within ${limit} ms`;
  report.figure('share', share);
  report.verdict({
    title: `a new leader within ${limit} ms in ${shareNeeded * 100} of 100 tries`,
    checked: results.length,
    problems: inTime >= shareNeeded * results.length ? [] : [share],
  });
}
