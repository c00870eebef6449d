/** Commits between real tabs, compared with the same frames, strict writes and signatures without a protocol. */
import type { Page } from '@playwright/test';
import { connectBaseline } from './baseline.ts';
import { leaderOf, openBenchTabs, runLoad, type BenchTabs } from './bench-tabs.ts';
import { pbftBaselineSource } from './pbft-baseline.ts';
import { median, type BenchRoundOptions, type ResultRow } from './rounds.ts';
import { connectSignedBaseline } from './signed-baseline.ts';

export const commitProtocols = ['raft', 'pbft'] as const;
type CommitProtocol = (typeof commitProtocols)[number];

interface CommitOptions extends BenchRoundOptions {
  /** Whether the tabs draw the room. */
  readonly screens: boolean;
}

/** The median time of a commit without a protocol, in ms. */
function floorMs(protocol: CommitProtocol, leader: Page, ms: number): Promise<number> {
  return protocol === 'raft'
    ? leader.evaluate((ms) => window.bare.commitMs(ms), ms)
    : leader.evaluate((ms) => window.bareSigned.decisionMs(ms), ms);
}

/** Runs each measurement once, so that other work on the machine affects all of them equally. */
async function measureRound(tabs: BenchTabs, protocol: CommitProtocol, ms: number) {
  const leader = await leaderOf(tabs);
  const one = await runLoad(leader, { inFlight: 1, durationMs: ms, prefix: 'one' });
  const floorP50Ms = await floorMs(protocol, leader, ms);
  const many = await runLoad(leader, { inFlight: 64, durationMs: ms, prefix: 'many' });
  return {
    commitP50Ms: one.p50,
    commitP99Ms: one.p99,
    commitsPerSecond: (one.commands * 1_000) / one.elapsedMs,
    floorP50Ms,
    latencyToFloor: one.p50 / floorP50Ms,
    with64P50Ms: many.p50,
    with64PerSecond: (many.commands * 1_000) / many.elapsedMs,
  };
}

export async function benchCommits(
  url: string,
  { protocol, n }: { readonly protocol: CommitProtocol; readonly n: number },
  { ms, repeat, screens, done }: CommitOptions,
): Promise<ResultRow> {
  const tabs = await openBenchTabs(url, n, protocol);
  await connectBaseline(tabs.pages);
  if (protocol === 'pbft') await connectSignedBaseline(tabs.pages, pbftBaselineSource);
  // A hidden screen does not say who leads.
  const leader = await leaderOf(tabs);
  for (const page of tabs.pages) {
    await page.evaluate((isShown) => synod.screen?.show(isShown), screens);
  }
  await runLoad(leader, { inFlight: 16, durationMs: 1_000, prefix: 'warm' });
  const figures: Record<string, number[]> = {};
  for (let round = 1; round <= repeat; round++) {
    for (const [name, value] of Object.entries(await measureRound(tabs, protocol, ms)))
      (figures[name] ??= []).push(value);
    done(round);
  }
  await tabs.close();
  return Object.fromEntries(Object.entries(figures).map(([name, all]) => [name, median(all)]));
}
