/** Interleaved repetitions and their medians. */
import type { SeedRange } from '#cli/options.ts';
import type { ProtocolName } from '#protocols/registry.ts';

export interface BenchOptions {
  readonly repeat: number;
  readonly commands: number;
  /** For `venue` and `groups`; they have their own defaults. */
  readonly protocol?: readonly ProtocolName[] | undefined;
  readonly seats?: readonly number[];
  readonly people?: readonly number[];
  readonly seeds?: SeedRange;
  readonly situations?: readonly string[];
  /** Whether the protocol with this name in the registry is to be measured. */
  includes(protocol: string): boolean;
  /** Says what is measured next. Call it outside the measured time. */
  progress(step: string): void;
}

/** One line of a table: figures by name. */
export type ResultRow = Readonly<Record<string, number | string>>;

export function median(figures: readonly number[]): number {
  const sorted = [...figures].sort((a, b) => a - b);
  const middle = sorted.length >> 1;
  const upper = sorted[middle] ?? NaN;
  return sorted.length % 2 === 1 ? upper : ((sorted[middle - 1] ?? NaN) + upper) / 2;
}

/**
 * Measures each of `figures` once per repetition, so that other work on the machine affects all of them equally.
 * @param title what the figures have in common, for the progress
 * @returns the figures of all repetitions, by name
 */
export async function measureInterleaved<Name extends string>(
  { repeat, progress }: BenchOptions,
  title: string,
  figures: Readonly<Record<Name, () => number | Promise<number>>>,
): Promise<Record<Name, number[]>> {
  const names = Object.keys(figures) as Name[];
  const all = Object.fromEntries(names.map((name) => [name, []])) as unknown as Record<
    Name,
    number[]
  >;
  for (let round = 1; round <= repeat; round++) {
    for (const name of names) {
      progress(`${title}, repetition ${round} of ${repeat}, ${name}`);
      all[name].push(await figures[name]());
    }
  }
  return all;
}

/** The median of `above / below` within each repetition. */
export function medianRatio(above: readonly number[], below: readonly number[]): number {
  return median(above.map((figure, i) => figure / (below[i] ?? NaN)));
}

/** Real time, and processor time of all cores, in seconds. */
export interface TimeCost {
  readonly passed: number;
  readonly processors: number;
}

export async function timeCostOf(run: () => Promise<void> | void): Promise<TimeCost> {
  const start = performance.now();
  const used = process.cpuUsage();
  await run();
  const { user, system } = process.cpuUsage(used);
  return { passed: (performance.now() - start) / 1e3, processors: (user + system) / 1e6 };
}

export function scaleCost({ passed, processors }: TimeCost, factor: number): TimeCost {
  return { passed: passed * factor, processors: processors * factor };
}
