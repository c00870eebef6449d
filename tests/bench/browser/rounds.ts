/** Shared code of the benchmarks in real tabs: repeated rounds, and their medians. */

/** Figures by name. */
export type ResultRow = Readonly<Record<string, number>>;

export interface BenchRoundOptions {
  /** Duration of each measurement. */
  readonly ms: number;
  readonly repeat: number;
  /** Called after each round, with its number. */
  readonly done: (round: number) => void;
}

export const median = (all: readonly number[]): number =>
  [...all].sort((a, b) => a - b)[Math.floor(all.length / 2)] ?? 0;
