/** Finds out which mutants the tests kill. */
import { createHash } from 'node:crypto';
import { protocolNames } from '#protocols/registry.ts';
import { more as onlyInTests } from '../protocols/small/more.ts';
import { type Mutant, instrumentMutants } from './mutants.ts';
import { readCache, writeCache } from './cache.ts';
import { WorkerProcess } from './worker-process.ts';
import { repositoryRoot, type MutationSubject, readSource } from './subjects.ts';
import type { TestRunRequest, PassedTest, TestRunReport } from './worker.ts';

export interface MutantResult {
  readonly mutant: Mutant;
  /** `unreached`: it survived because no test runs its line. */
  outcome: 'killed' | 'endless' | 'survived' | 'unreached';
}

export interface MutationOptions {
  readonly jobs: number;
  /** The processor time that the own tests may take for one mutant, and the other tests again. */
  readonly cpuMsPerMutant: number;
  progress(line: string): void;
}

export class BaselineFailure extends Error {}

/** One run of some tests of a file, with its cost on the unchanged code. */
interface Batch {
  readonly file: string;
  readonly tests: readonly string[];
  readonly cpuMs: number;
  readonly hits: number;
}

type Baseline = ReadonlyMap<string, TestRunReport>;

/** Tests that are faster than this run together. */
const fastMs = 100;
const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);

/** The tests that reach a mutant, the cheapest first. What runs at load or outside a test reaches all tests. */
function batchesFor(id: string, atLoad: boolean, baseline: Baseline): Batch[] {
  const batches = [...baseline].flatMap(([file, { passed, outside }]) => {
    const reaching = passed.filter(({ hits }) => atLoad || outside.hits[id] || hits[id]);
    const isFast = ({ cpuMs }: PassedTest) => cpuMs < Math.max(fastMs, outside.cpuMs);
    const slow = reaching.filter((test) => !isFast(test)).map((test) => [test]);
    return [reaching.filter(isFast), ...slow]
      .filter((tests) => tests.length > 0)
      .map((tests) => ({
        file,
        tests: tests.map((test) => test.id),
        cpuMs: sum([outside, ...tests].map(({ cpuMs }) => cpuMs)),
        hits: sum([outside, ...tests].map(({ hits }) => hits[id] ?? 0)),
      }));
  });
  return batches.sort((a, b) => a.cpuMs / a.tests.length - b.cpuMs / b.tests.length);
}

/**
 * Runs a batch with a mutant. A failure counts only if the same tests pass without it.
 *
 * @param loadMs the time to load all modules, which the batch may have to do first
 */
async function attempt(
  runner: WorkerProcess,
  batch: Batch,
  mutant: { readonly id: string; readonly atLoad: boolean },
  loadMs: number,
): Promise<'killed' | 'endless' | 'survived'> {
  const hitsMax = 100 * batch.hits + 1e6;
  const control: TestRunRequest = {
    file: batch.file,
    tests: batch.tests,
    cpuMsMax: 10 * batch.cpuMs + 2 * loadMs + 8_000,
  };
  const { failure, endless } = await runner.run({ ...control, mutant: { ...mutant, hitsMax } });
  if (endless) return 'endless';
  if (!failure) return 'survived';
  const tests = failure.test ? batch.tests.slice(0, batch.tests.indexOf(failure.test) + 1) : [];
  if (!(await runner.run({ ...control, tests })).failure) return 'killed';

  // The test needs the tests before it, or a mutant has left something in a cache.
  runner.stop();
  const whole = { id: mutant.id, atLoad: true, hitsMax: Number.MAX_SAFE_INTEGER };
  const again = await runner.run({ file: batch.file, mutant: whole, cpuMsMax: 600_000 });
  if (again.endless) return 'endless';
  return again.failure ? 'killed' : 'survived';
}

/** Gives each item to the next free runner. */
async function share<T>(
  runners: readonly WorkerProcess[],
  items: readonly T[],
  work: (runner: WorkerProcess, item: T) => Promise<void>,
): Promise<void> {
  const queue = items.values();
  await Promise.all(
    runners.map(async (runner) => {
      for (const item of queue) await work(runner, item);
    }),
  );
}

/** Runs the files on the unchanged code, without the tests that an earlier run found slower than `cpuMsMax`. */
async function baselineOf(
  runners: readonly WorkerProcess[],
  files: readonly string[],
  cpuMsMax: number,
): Promise<Baseline> {
  const baseline = new Map<string, TestRunReport>();
  await share(runners, files, async (runner, file) => {
    const key = `times/${createHash('sha256').update(readSource(file)).digest('hex')}`;
    const times = readCache<Record<string, number>>(key) ?? {};
    const except = Object.keys(times).filter((name) => (times[name] as number) > cpuMsMax);
    const report = await runner.run({ file, except, cpuMsMax: 600_000 });
    if (report.endless) throw new BaselineFailure(`${file} does not end.`);
    if (report.failure) throw new BaselineFailure(report.failure.text);
    for (const { name, cpuMs } of report.passed) times[name] = cpuMs;
    writeCache(key, times);
    baseline.set(file, report);
  });
  return baseline;
}

export async function testMutants(
  subject: MutationSubject,
  mutants: readonly Mutant[],
  { jobs, cpuMsPerMutant, progress }: MutationOptions,
): Promise<{ readonly verdicts: MutantResult[]; readonly cpuMs: number }> {
  const { sources, ids } = await instrumentMutants(mutants);
  const { protocols } = subject;
  // The workers have the registry of the tests, and this process may not.
  const allProtocols = [...protocolNames, ...Object.keys(onlyInTests)];
  const otherProtocols = allProtocols.filter((name) => !protocols.includes(name));
  const setup = { root: repositoryRoot, sources, protocols, otherProtocols };
  const runners = Array.from({ length: jobs }, () => new WorkerProcess(setup));
  const cpuMs = () => sum(runners.map((runner) => runner.cpuMs));
  const verdicts = mutants.map((mutant): MutantResult => ({
    mutant,
    outcome: 'unreached',
  }));
  const atLoad = new Set<string>();
  let loadMs = 0;

  async function stage(title: string, files: readonly string[]): Promise<void> {
    const alive = verdicts.filter(hasSurvived);
    if (alive.length === 0 || files.length === 0) return;
    const report = (text: string) => progress(`${title}: ${text}`);
    report(`${files.length} files run on the unchanged code`);
    const baseline = await baselineOf(runners, files, cpuMsPerMutant / 2);
    for (const { load } of baseline.values()) {
      for (const id of Object.keys(load.hits)) atLoad.add(id);
      loadMs += load.cpuMs;
    }
    let tried = 0;
    await share(runners, alive, async (runner, verdict) => {
      report(
        `change ${++tried} of ${alive.length}, ${alive.filter((one) => !hasSurvived(one)).length} killed`,
      );
      const id = ids[verdicts.indexOf(verdict)] as string;
      let cpuMsLeft = cpuMsPerMutant;
      for (const batch of batchesFor(id, atLoad.has(id), baseline)) {
        if (verdict.outcome === 'unreached') verdict.outcome = 'survived';
        if (batch.cpuMs > cpuMsLeft) continue;
        cpuMsLeft -= batch.cpuMs;
        verdict.outcome = await attempt(runner, batch, { id, atLoad: atLoad.has(id) }, loadMs);
        if (!hasSurvived(verdict)) return;
      }
    });
  }

  try {
    await stage('own tests', subject.ownTests);
    await stage('other tests', subject.otherTests);
    return { verdicts, cpuMs: cpuMs() };
  } finally {
    for (const runner of runners) runner.stop();
  }
}

export const hasSurvived = ({ outcome }: MutantResult): boolean =>
  outcome === 'survived' || outcome === 'unreached';
