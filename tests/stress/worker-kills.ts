/**
 * Kills and restarts workers at random under load. No acknowledged write may be lost, no replica may vote twice in a
 * term, no term may have two leaders, and all applied entries must be prefixes of one log. Sometimes two workers are
 * killed at once, or one again during its start. Each room lasts for some hundred kills, so that its log stays short.
 */
import { StressBrowser } from './browser.ts';
import { reportEvidenceCoverage } from './evidence-coverage.ts';
import type { StressOptions } from './options.ts';
import type { TabEvidence } from './probe/types.ts';
import { SeededRandom } from './random.ts';
import type { StressReport } from './stress-report.ts';
import { StressRoom, type WriteLoad } from './room.ts';
import { sleep, type StressTab } from './tab.ts';
import { mergeCheckResults, verifyRaftSafety } from './verify-raft-safety.ts';

const replicas = 3;
const load: WriteLoad = { inFlight: 8, thinkMs: 120 };
const killsPerRoom = 125;
/** Mean time in ms between two rounds of kills; each may kill more than one replica. */
const killIntervalMs = 650;
/** Longest downtime of a replica, in ms. */
const downMsMax = 600;
/** Share of rounds that kill two at once, and of restarts that are killed during the start. */
const pairs = 0.12;
const startUps = 0.15;
const startUpMsMax = 120;
const progressEvery = 25;

interface Counts {
  kills: number;
  /** Of these: kills during a start, kills of a leader, and kills of two at once. */
  starting: number;
  leaders: number;
  together: number;
}

/** The kills in one room. */
interface KillRun {
  readonly random: SeededRandom;
  readonly counts: Counts;
  /** Stop after this many kills. */
  readonly goal: number;
  readonly onProgress: (line: string) => void;
}

/** Kills one replica, waits, and starts it again. */
async function killAndRestart(
  tab: StressTab,
  { counts, goal, onProgress, ...run }: KillRun,
): Promise<void> {
  const random = run.random.fork();
  const { role } = await tab.status();
  const { before } = await tab.crash();
  counts.kills++;
  if (counts.kills % progressEvery === 0) onProgress(`${counts.kills} kills`);
  if (role === 'leader') counts.leaders++;
  if (before === 'starting') counts.starting++;
  await tab.readJournal();
  await sleep(random.between(0, downMsMax));
  await tab.restart();
  if (!random.chance(startUps) || counts.kills >= goal) return;
  await sleep(random.between(0, startUpMsMax));
  await killAndRestart(tab, { random, counts, goal, onProgress });
}

async function runKills(room: StressRoom, run: KillRun): Promise<void> {
  const { random, counts, goal } = run;
  const down = new Set<StressTab>();
  const restarts = new Set<Promise<void>>();
  let failure: unknown = null;
  while (counts.kills < goal && failure === null) {
    await sleep(random.wait(killIntervalMs));
    const standing = room.tabs.filter((tab) => !down.has(tab));
    const victims = random.some(standing, random.chance(pairs) ? 2 : 1);
    if (victims.length > 1) counts.together++;
    for (const tab of victims) {
      down.add(tab);
      const under: Promise<void> = killAndRestart(tab, run)
        .catch((error: unknown) => void (failure = error))
        .finally(() => {
          down.delete(tab);
          restarts.delete(under);
        });
      restarts.add(under);
    }
  }
  await Promise.all(restarts);
  if (failure !== null) throw failure;
}

export async function checkWorkerKills(
  options: StressOptions<'runs' | 'profile' | 'seed'>,
  report: StressReport,
): Promise<void> {
  const wanted = options.runs;
  const text = `${replicas} tabs, ${options.profile}, ${wanted} kills`;
  report.figure('configuration', `${text}, ${load.inFlight} writes of each tab in flight`);
  const random = new SeededRandom(options.seed);
  const counts: Counts = { kills: 0, starting: 0, leaders: 0, together: 0 };
  const evidence: TabEvidence[][] = [];
  const browser = await StressBrowser.open();
  try {
    while (counts.kills < wanted) {
      const room = await StressRoom.gather(await browser.tabs(replicas), options.profile);
      await room.startWriting(load);
      const goal = Math.min(wanted, counts.kills + killsPerRoom);
      await runKills(room, { random, counts, goal, onProgress: (line) => report.progress(line) });
      const all = await room.settle();
      evidence.push(all);
      const acks = all.reduce((sum, { acks: { length } }) => sum + length, 0);
      report.progress(`${counts.kills}/${wanted} kills, ${acks} writes acknowledged in this room`);
    }
  } finally {
    await browser.close();
  }
  const { kills: done, starting, leaders, together } = counts;
  const kinds = `${leaders} of leaders, ${starting} during a start, ${together} pairs at once`;
  report.figure('kills', `${done} (${kinds}) in ${evidence.length} rooms`);
  reportEvidenceCoverage(evidence, report);
  for (const verdict of mergeCheckResults(evidence.map(verifyRaftSafety))) report.verdict(verdict);
  report.verdict({ title: 'no page logged an error', checked: replicas, problems: browser.errors });
}
