/** What recording costs: the same loads in a room that is recorded and in one that is not, in turn. */
import type { Page } from '@playwright/test';
import { median, type BenchRoundOptions, type ResultRow } from './commit-benchmark.ts';
import { leaderOf, runLoad, type BenchTabs } from './bench-tabs.ts';

/** Turns are short, in ms, so that other work on the machine affects both rooms equally. */
const turnMs = 250;

type Pair<T> = Record<'on' | 'off', T>;

async function warmLeader(tabs: BenchTabs): Promise<Page> {
  const leader = await leaderOf(tabs);
  for (const page of tabs.pages) await page.evaluate(() => synod.screen?.show(false));
  await runLoad(leader, { inFlight: 16, durationMs: 2_000, prefix: 'key' });
  return leader;
}

/** Commands a second, over `ms` in each room. It is the mean of the turns, so that rare work such as compression counts. */
async function measure(leaders: Pair<Page>, inFlight: number, ms: number): Promise<Pair<number>> {
  const rates = { on: 0, off: 0 };
  const turns = Math.ceil(ms / turnMs);
  for (let turn = 0; turn < turns; turn++) {
    for (const mode of ['on', 'off'] as const) {
      const report = await runLoad(leaders[mode], { inFlight, durationMs: turnMs, prefix: 'key' });
      rates[mode] += (report.commands * 1_000) / report.elapsedMs / turns;
    }
  }
  return rates;
}

export async function benchRecording(
  open: () => Promise<BenchTabs>,
  { ms, repeat, done }: BenchRoundOptions,
): Promise<ResultRow> {
  const loads = [1, 64].map((inFlight) => ({ inFlight, rounds: [] as Pair<number>[] }));
  for (let round = 1; round <= repeat; round++) {
    // Two equal rooms can differ by 5 %, so each round has new ones, and neither is always the first.
    const first = await open();
    const second = await open();
    const [on, off] = round % 2 === 0 ? [first, second] : [second, first];
    await off.pages[0]?.evaluate(() => synod.screen?.facilitatorActions.record(false));
    const warm = await Promise.all([warmLeader(on), warmLeader(off)]);
    const leaders = { on: warm[0], off: warm[1] };
    for (const { inFlight, rounds } of loads) rounds.push(await measure(leaders, inFlight, ms));
    await Promise.all([on.close(), off.close()]);
    done(round);
  }
  const row: Record<string, number> = {};
  for (const { inFlight, rounds } of loads) {
    const ratios = rounds.map((round) => round.on / round.off);
    row[`with${inFlight}PerSecondOn`] = median(rounds.map((round) => round.on));
    row[`with${inFlight}PerSecondOff`] = median(rounds.map((round) => round.off));
    row[`with${inFlight}OnToOff`] = median(ratios);
    row[`with${inFlight}OnToOffMin`] = Math.min(...ratios);
    row[`with${inFlight}OnToOffMax`] = Math.max(...ratios);
  }
  return row;
}
