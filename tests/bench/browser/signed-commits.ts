/**
 * Commits between real tabs of a protocol with signatures, compared with their parts and with the bare pattern: the
 * same frames, strict writes and signatures, but no protocol.
 */
import {
  median,
  commitBenchmarkOf,
  type ResultRow,
  type CommitBenchmark,
} from './commit-benchmark.ts';
import { connectSignedBaseline } from './signed-baseline.ts';
import { leaderOf, runLoad, type BenchTabs } from './bench-tabs.ts';

/** The operations that a single request must wait for, one after the other. */
export interface CriticalPath {
  /** Messages between client and replica, and between workers and their pages. */
  readonly hops: number;
  readonly roundTrips: number;
  /** Writes that must be durable before a message is sent. */
  readonly writes: number;
  readonly signatures: number;
  readonly verifications: number;
}

interface Round {
  readonly roundTrip: number;
  readonly write: number;
  readonly hop: number;
  readonly sign: number;
  readonly verify: number;
  readonly commitP50: number;
  readonly commitP99: number;
  readonly commitsPerSecond: number;
  readonly floorP50: number;
  readonly floorPerSecond: number;
  readonly p50With64: number;
  readonly p99With64: number;
  readonly perSecondWith64: number;
}

async function measure(tabs: BenchTabs, ms: number): Promise<Round> {
  const leader = await leaderOf(tabs);
  const peer = tabs.pages.indexOf(leader) === 0 ? 1 : 0;
  const roundTrip = await leader.evaluate((to) => window.bare.roundTrip(to, 500), peer);
  const together = await Promise.all(
    tabs.pages.map((page) => page.evaluate(() => window.bare.write(300))),
  );
  const hop = await leader.evaluate(() => window.bare.hop(500));
  const signing = await leader.evaluate(() => window.bareSigned.signing(1_000));
  const one = await runLoad(leader, { inFlight: 1, durationMs: ms, prefix: 'one' });
  const floor = await leader.evaluate((ms) => window.bareSigned.decisions(ms), ms);
  const many = await runLoad(leader, { inFlight: 64, durationMs: ms, prefix: 'many' });
  return {
    roundTrip,
    write: median(together),
    hop,
    sign: signing.signMs,
    verify: signing.verifyMs,
    commitP50: one.p50,
    commitP99: one.p99,
    commitsPerSecond: (one.commands * 1_000) / one.elapsedMs,
    floorP50: floor.p50,
    floorPerSecond: floor.perSecond,
    p50With64: many.p50,
    p99With64: many.p99,
    perSecondWith64: (many.commands * 1_000) / many.elapsedMs,
  };
}

function partsOf(path: CriticalPath, { roundTrip, write, hop, sign, verify }: Round): number {
  const travel = path.roundTrips * roundTrip + path.hops * hop;
  return travel + path.writes * write + path.signatures * sign + path.verifications * verify;
}

function summarize(path: CriticalPath, rounds: readonly Round[]): ResultRow {
  const of = (f: (round: Round) => number): number => median(rounds.map(f));
  return {
    roundTripMs: of(({ roundTrip }) => roundTrip),
    writeAllTabsMs: of(({ write }) => write),
    hopMs: of(({ hop }) => hop),
    signMs: of(({ sign }) => sign),
    verifyMs: of(({ verify }) => verify),
    partsMs: of((round) => partsOf(path, round)),
    commitP50Ms: of(({ commitP50 }) => commitP50),
    commitP99Ms: of(({ commitP99 }) => commitP99),
    commitsPerSecond: of(({ commitsPerSecond }) => commitsPerSecond),
    floorP50Ms: of(({ floorP50 }) => floorP50),
    floorPerSecond: of(({ floorPerSecond }) => floorPerSecond),
    latencyToParts: of((round) => round.commitP50 / partsOf(path, round)),
    latencyToFloor: of((round) => round.commitP50 / round.floorP50),
    commitsToFloor: of((round) => round.commitsPerSecond / round.floorPerSecond),
    with64P50Ms: of(({ p50With64 }) => p50With64),
    with64P99Ms: of(({ p99With64 }) => p99With64),
    with64PerSecond: of(({ perSecondWith64 }) => perSecondWith64),
    with64ToBound: of((round) => round.perSecondWith64 / (64_000 / round.commitP50)),
  };
}

/** @param pattern the protocol's message pattern, for the workers of signed-baseline.ts */
export function signedCommitBenchmark(pattern: string, path: CriticalPath): CommitBenchmark {
  return commitBenchmarkOf({
    n: [4],
    prepare: ({ pages }) => connectSignedBaseline(pages, pattern),
    measure,
    summarize: (rounds) => summarize(path, rounds),
  });
}
