/** `npm run lab -- search`: gives fresh seeds to all searches, until the time is over. */
import { endProgress, printLine, showProgress } from '#cli/command-support.ts';
import { parseChoiceOption } from '#cli/options.ts';
import { runInProcessPool } from '#cli/simulation/process-pool.ts';
import { freshSeeds } from '../../room-simulation/seeds.ts';
import { searchNames, SearchSchedule, type SearchJob, type SearchResult } from './schedule.ts';

interface SearchOptions {
  readonly minutes: number;
  readonly only?: readonly string[];
  readonly seed?: number;
  readonly jobs: number;
}

/** The status of a process that the signal SIGINT has ended. */
const interruptedStatus = 130;

const titleOf = ({ name, seed }: SearchJob): string => `${name}, seed ${seed}`;

/** Resolves to the exit status. */
export async function search(options: SearchOptions): Promise<number> {
  const { minutes, only = searchNames, seed = freshSeeds(1)[0], jobs } = options;
  const names = only.map((name) => parseChoiceOption('--only', name, searchNames));
  const schedule = new SearchSchedule(names, seed);
  const end = performance.now() + 60_000 * minutes;
  const running = new Set<string>();

  function* jobsUntilEnd(): Generator<SearchJob, void> {
    while (performance.now() < end) {
      const job = schedule.next();
      running.add(titleOf(job));
      const left = Math.ceil((end - performance.now()) / 60_000);
      showProgress(
        `${schedule.total('runs')} runs, ${schedule.total('failed')} failed, ${left} min left`,
      );
      yield job;
    }
  }

  function onResult(result: SearchResult): void {
    running.delete(titleOf(result));
    schedule.add(result);
    if (result.failure === null) return;
    printLine(`FAILED: ${titleOf(result)}`);
    for (const line of [...result.failure.split('\n'), result.command]) printLine(`    ${line}`);
  }

  function printReport(): void {
    endProgress();
    // One of these may hang, or have killed its process.
    for (const title of running) printLine(`Not finished: ${title}`);
    schedule.report().forEach(printLine);
  }

  process.once('SIGINT', () => {
    printReport();
    process.exit(interruptedStatus);
  });
  printLine(`Seeds from ${seed} on, for ${minutes} min`);
  const worker = new URL('./job.ts', import.meta.url);
  await runInProcessPool({ jobs, worker, config: {} }, jobsUntilEnd(), onResult).finally(
    printReport,
  );
  return schedule.total('failed') > 0 ? 1 : 0;
}
