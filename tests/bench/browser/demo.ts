/**
 * Measures a demo as a newcomer gets it: from the first page, in a new profile on disk with an empty cache, without the
 * pop-up blocker. All tabs are visible, and draw the room.
 */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import {
  nameOfTab,
  runDemo,
  tellFirstLie,
  waitForConviction,
  waitForFirstCommit,
  type DemoProtocol,
} from '../../e2e/helpers/demo.ts';
import { launchChromium } from './bench-tabs.ts';
import { median, secondsOf, type BenchRoundOptions, type ResultRow } from './rounds.ts';
import { cpuPercentPerPage } from './processor-time.ts';

/** Calls `measure` with the tabs of a new demo, and the seconds from the press until all of them showed a commit. */
async function withDemo(
  url: string,
  protocol: DemoProtocol,
  measure: (tabs: readonly Page[], firstCommitSeconds: number) => Promise<void>,
): Promise<void> {
  const profile = await mkdtemp(join(tmpdir(), 'synod-bench-'));
  const context = await launchChromium(profile);
  try {
    const page = context.pages()[0] ?? (await context.newPage());
    await page.goto(url);
    await page.getByText('Real Raft').waitFor();
    const seconds = await secondsOf(async () =>
      Promise.all((await runDemo(page, protocol)).map(waitForFirstCommit)),
    );
    await measure(context.pages(), seconds);
  } finally {
    await context.close();
    await rm(profile, { recursive: true, force: true });
  }
}

/** From *Start lying* until all rings show the conviction. The liar is chosen by its role just before the press. */
async function convictionSeconds(tabs: readonly Page[], role: 'leader' | 'follower') {
  const hasRole = (wanted: string) =>
    synod.screen?.view?.seats.some(({ mine, summary }) => mine && summary?.role === wanted);
  const liar = await Promise.any(
    tabs.map((tab) => tab.waitForFunction(hasRole, role, { polling: 100 }).then(() => tab)),
  );
  const name = await nameOfTab(liar);
  await tellFirstLie(liar);
  return secondsOf(() => waitForConviction(tabs, name));
}

/**
 * The processor time is that of all processes of the browser, divided by the number of tabs. It is taken over twelve
 * seconds, from three seconds after the first commit, while the room writes by itself.
 */
export async function benchDemo(
  url: string,
  protocol: DemoProtocol,
  { repeat, done }: Pick<BenchRoundOptions, 'repeat' | 'done'>,
): Promise<ResultRow> {
  const figures: Record<string, number[]> = {};
  const note = (name: string, value: number) => void (figures[name] ??= []).push(value);
  // Raft signs nothing, so it convicts nobody.
  const convicts = protocol !== 'raft';
  for (let round = 1; round <= repeat; round++) {
    await withDemo(url, protocol, async (tabs, seconds) => {
      note('secondsToFirstCommit', seconds);
      note('percentOfACoreEachTab', await cpuPercentPerPage(tabs));
      if (convicts) note('secondsToConvictNonLeader', await convictionSeconds(tabs, 'follower'));
    });
    // Four replicas tolerate one liar, so the leader's lie needs another cluster.
    if (convicts) {
      await withDemo(url, protocol, async (tabs) =>
        note('secondsToConvictLeader', await convictionSeconds(tabs, 'leader')),
      );
    }
    done(round);
  }
  return Object.fromEntries(Object.entries(figures).map(([name, all]) => [name, median(all)]));
}
