/** The benchmarks that need no real tabs. Each is loaded when it runs. */
import type { BenchOptions, ResultRow } from './measure.ts';

interface Benchmark {
  readonly summary: string;
  /** The function gives the rows of a table, each as soon as it is measured. */
  load(): Promise<(options: BenchOptions) => Iterable<ResultRow> | AsyncIterable<ResultRow>>;
}

/** Each of these leaves out the protocols that `--protocol` does not name. */
export const benchmarks = {
  commits: {
    summary: 'commits a second of each protocol that signs nothing',
    load: async () => (await import('./commits.ts')).measureCommits,
  },
  byzantine: {
    summary: 'decisions a second of PBFT, Tendermint and HotStuff',
    load: async () => (await import('./decisions.ts')).measureByzantineProtocols,
  },
  venue: {
    summary: 'whole rooms of cheap phones on one Wi-Fi, in simulated time',
    load: async () => (await import('../venue/venue.ts')).measureVenue,
  },
  groups: {
    summary: 'a hall of such phones splits into groups and returns, in simulated time',
    load: async () => (await import('../groups/groups.ts')).measureGroups,
  },
  watching: {
    summary: 'the processor time of simulated phones in a group that writes by itself',
    load: async () => (await import('../groups/writing-group.ts')).measureWritingGroups,
  },
} satisfies Record<string, Benchmark>;

export type BenchmarkName = keyof typeof benchmarks;

export const benchmarkNames = Object.keys(benchmarks) as BenchmarkName[];
