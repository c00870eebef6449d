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

export async function secondsOf(work: () => Promise<unknown>): Promise<number> {
  const startedAt = performance.now();
  await work();
  return (performance.now() - startedAt) / 1_000;
}

/** Calls `measure` in each round, and takes the median of each of its figures. */
export async function mediansOf(
  measure: () => Promise<ResultRow>,
  { repeat, done }: Pick<BenchRoundOptions, 'repeat' | 'done'>,
): Promise<ResultRow> {
  const figures: Record<string, number[]> = {};
  for (let round = 1; round <= repeat; round++) {
    for (const [name, value] of Object.entries(await measure())) (figures[name] ??= []).push(value);
    done(round);
  }
  return Object.fromEntries(Object.entries(figures).map(([name, all]) => [name, median(all)]));
}
