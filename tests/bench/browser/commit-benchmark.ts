/** Shared code of the benchmarks in real tabs: repeated rounds, and their medians. */
import type { BenchTabs } from './bench-tabs.ts';

/** Figures by name. */
export type ResultRow = Readonly<Record<string, number>>;

export interface BenchRoundOptions {
  /** Duration of each measurement. */
  readonly ms: number;
  readonly repeat: number;
  /** Called after each round, with its number. */
  readonly done: (round: number) => void;
}

/** The measurements of one protocol. */
export interface CommitBenchmark {
  /** Default room sizes. */
  readonly n: readonly number[];
  /** Called once the tabs are connected by bare channels. */
  prepare(tabs: BenchTabs): Promise<void>;
  run(tabs: BenchTabs, rounds: BenchRoundOptions): Promise<ResultRow>;
}

/** @param measure runs each measurement once, so that other work on the machine affects all of them equally */
export function commitBenchmarkOf<R>({
  measure,
  summarize,
  ...section
}: Omit<CommitBenchmark, 'run'> & {
  measure(tabs: BenchTabs, ms: number): Promise<R>;
  summarize(rounds: readonly R[]): ResultRow;
}): CommitBenchmark {
  return {
    ...section,
    run: async (tabs, { ms, repeat, done }) => {
      const rounds: R[] = [];
      for (let round = 1; round <= repeat; round++) {
        rounds.push(await measure(tabs, ms));
        done(round);
      }
      return summarize(rounds);
    },
  };
}

export const median = (all: readonly number[]): number =>
  [...all].sort((a, b) => a - b)[Math.floor(all.length / 2)] ?? 0;
