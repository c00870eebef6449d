/** Shares the time of `search` among its searches, and adds up what each has done. */

/** The protocols that most rooms run. Each has a search of its own. */
export const mainProtocols = ['raft', 'pbft', 'hotstuff'] as const;

/**
 * The parts of the time that each search gets. The main protocols get as much as all other cores together. The searches
 * in which liars keep certificates to themselves (`hoard`), or edit messages by hand (`desk`), come on top.
 */
const weights = {
  raft: 1,
  pbft: 1,
  hotstuff: 1,
  'other-cores': 3,
  'pbft-hoard': 2,
  'hotstuff-hoard': 1,
  'pbft-desk': 1,
  'hotstuff-desk': 1,
  rooms: 4,
  lessons: 3,
  printer: 1,
  banks: 1,
  judge: 2,
} as const;

export type SearchName = keyof typeof weights;
export const searchNames = Object.keys(weights) as SearchName[];

/** The words that `--only` takes: each search, and `cores` for those in cores. */
export const searchChoices = ['cores', ...searchNames] as const;

/** A protocol's name stands for all its searches. */
export function searchesOf(choice: (typeof searchChoices)[number]): readonly SearchName[] {
  if (choice === 'cores') return [...mainProtocols.flatMap(searchesOf), 'other-cores'];
  return searchNames.filter((name) => name === choice || name.startsWith(`${choice}-`));
}

export interface SearchJob {
  readonly name: SearchName;
  readonly seed: number;
}

export interface SearchOutcome {
  /** What the run has done, such as `{ events: 10_000 }`. The report adds these up, and prints their names. */
  readonly counts: Readonly<Record<string, number>>;
  /** What its search should reach, and whether this run has. The report names the goals that no run has reached. */
  readonly goals?: Readonly<Record<string, boolean>>;
  /** `null` if the run has passed. */
  readonly failure: string | null;
}

export interface SearchResult extends SearchJob, SearchOutcome {
  /** Repeats the run. */
  readonly command: string;
  readonly seconds: number;
}

interface Tally {
  begun: number;
  runs: number;
  failed: number;
  seconds: number;
  readonly counts: Record<string, number>;
  readonly goals: Record<string, boolean>;
}

/** A run that has not ended counts like an average one, or as a second if it is the first. */
const expectedSecondsOf = ({ begun, runs, seconds }: Tally): number =>
  begun * (runs === 0 ? 1 : seconds / runs);

export class SearchSchedule {
  readonly #firstSeed: number;
  readonly #tallies = new Map<SearchName, Tally>();

  constructor(names: readonly SearchName[], firstSeed: number) {
    this.#firstSeed = firstSeed;
    for (const name of names)
      this.#tallies.set(name, { begun: 0, runs: 0, failed: 0, seconds: 0, counts: {}, goals: {} });
  }

  /** The next seed of the search that is furthest behind its part of the time. */
  next(): SearchJob {
    const used = ([name, tally]: [SearchName, Tally]) => expectedSecondsOf(tally) / weights[name];
    const [name, tally] = [...this.#tallies].reduce((least, other) =>
      used(other) < used(least) ? other : least,
    );
    return { name, seed: this.#firstSeed + tally.begun++ };
  }

  add({ name, seconds, counts, goals = {}, failure }: SearchResult): void {
    const tally = this.#tallies.get(name) as Tally;
    tally.runs++;
    tally.seconds += seconds;
    if (failure !== null) tally.failed++;
    for (const [what, count] of Object.entries(counts))
      tally.counts[what] = (tally.counts[what] ?? 0) + count;
    for (const [goal, isReached] of Object.entries(goals)) tally.goals[goal] ||= isReached;
  }

  total(part: 'runs' | 'failed'): number {
    return [...this.#tallies.values()].reduce((sum, tally) => sum + tally[part], 0);
  }

  /** A line for each search, the goals that were missed, and the count of all runs. */
  report(): readonly string[] {
    const rows = [...this.#tallies].map(([name, { seconds, runs, failed, counts }]) => {
      const work = Object.entries(counts).map(([what, count]) => `${format(count)} ${what}`);
      return row(name, [seconds, runs, failed].map(format), work.join(', '));
    });
    const failed = this.total('failed');
    return [
      row('search', ['seconds', 'runs', 'failed'], 'work'),
      ...rows,
      ...[...this.#tallies].flatMap(([name, { goals }]) => goalLines(name, goals)),
      `${this.total('runs') - failed} passed, ${failed} failed`,
    ];
  }
}

function goalLines(name: SearchName, goals: Tally['goals']): string[] {
  const all = Object.keys(goals);
  if (all.length === 0) return [];
  const missed = all.filter((goal) => !goals[goal]);
  return [
    `${name} reached ${all.length - missed.length} of its ${all.length} settings and deep states`,
    ...missed.map((goal) => `  not reached: ${goal}`),
  ];
}

const format = (count: number): string => Math.round(count).toLocaleString('en');

const row = (name: string, figures: readonly string[], work: string): string =>
  `${name.padEnd(14)}${figures.map((figure) => figure.padStart(8)).join('')}  ${work}`.trimEnd();
