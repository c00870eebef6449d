/**
 * Decisions per second of the Byzantine cores with symbolic signatures, under the same load. Measured in real time, and
 * in processor time, which depends little on other work of the machine.
 */
import { benchedHotStuff, benchedPbft, benchedTendermint } from './benched-protocols.ts';
import type { BenchLoad, BenchCluster } from './closed-loop.ts';
import {
  timeCostOf,
  median,
  scaleCost,
  type BenchOptions,
  type TimeCost,
  type ResultRow,
} from './measure.ts';
import { SymbolicCluster } from './symbolic-cluster.ts';

interface Deciding extends BenchCluster {
  readonly decisions: number;
}

const clusters: Readonly<Record<string, (n: number) => Deciding>> = {
  pbft: (n) => new SymbolicCluster(benchedPbft, n),
  tendermint: (n) => new SymbolicCluster(benchedTendermint, n),
  hotstuff: (n) => new SymbolicCluster(benchedHotStuff, n),
};

const load: BenchLoad = { batch: 1, inFlight: 8 };

/** Commands times replicas until V8 has compiled the measured code. */
const warmUp = 80_000;

export async function* measureByzantineProtocols({
  repeat,
  commands,
  includes,
  progress,
}: BenchOptions): AsyncGenerator<ResultRow> {
  for (const n of [4, 7, 10]) {
    for (const [protocol, start] of Object.entries(clusters)) {
      if (!includes(protocol)) continue;
      progress(`${protocol}, n = ${n}, warming up`);
      await costOfDecision(start(n), Math.ceil(warmUp / n));
      const costs: Decision[] = [];
      for (let round = 1; round <= repeat; round++) {
        progress(`${protocol}, n = ${n}, repetition ${round} of ${repeat}`);
        costs.push(await costOfDecision(start(n), commands));
      }
      const of = (figure: keyof Decision): number => median(costs.map((cost) => cost[figure]));
      yield {
        protocol,
        n,
        'decisions/s': Math.round(1 / of('passed')),
        'requests/decision': Number(of('requests').toFixed(1)),
        'decisions/s of processor': Math.round(1 / of('processors')),
      };
    }
  }
}

interface Decision extends TimeCost {
  /** Requests per decision. A block is empty if its leader has not received the next request yet. */
  readonly requests: number;
}

/** Warms up with a tenth of the commands. Each command takes at least one decision. */
async function costOfDecision(subject: Deciding, commands: number): Promise<Decision> {
  subject.commit(Math.ceil(commands / 10), load);
  const before = subject.decisions;
  const cost = await timeCostOf(() => subject.commit(commands, load));
  const decisions = subject.decisions - before;
  if (decisions < commands) throw new Error(`${commands} commands made ${decisions} decisions`);
  return { ...scaleCost(cost, 1 / decisions), requests: commands / decisions };
}
