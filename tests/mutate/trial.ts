/** Finds out which mutants the tests kill. */
import { createHash } from 'node:crypto';
import { protocolNames } from '#protocols/registry.ts';
import { more as onlyInTests } from '../protocols/small/more.ts';
import { type Change, switched } from './changes.ts';
import { recall, remember } from './memory.ts';
import { Runner } from './runner.ts';
import { root, type Subject, textOf } from './subjects.ts';
import type { Order, Passed, Report } from './worker.ts';

export interface Verdict {
  readonly change: Change;
  /** `unreached`: it survived because no test runs its line. */
  outcome: 'killed' | 'endless' | 'survived' | 'unreached';
}

export interface Options {
  readonly jobs: number;
  /** The processor time that the own tests may take for one mutant, and the other tests again. */
  readonly cpuMsPerChange: number;
  progress(line: string): void;
}

export class FailsUnchanged extends Error {}

/** One run of some tests of a file, with its cost on the unchanged code. */
interface Batch {
  readonly file: string;
  readonly tests: readonly string[];
  readonly cpuMs: number;
  readonly hits: number;
}

type Baseline = ReadonlyMap<string, Report>;

/** Tests that are faster than this run together. */
const fastMs = 100;
const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);

/** The tests that reach a mutant, the cheapest first. What runs at load or outside a test reaches all tests. */
function batchesFor(id: string, atLoad: boolean, baseline: Baseline): Batch[] {
  const batches = [...baseline].flatMap(([file, { passed, outside }]) => {
    const reaching = passed.filter(({ hits }) => atLoad || outside.hits[id] || hits[id]);
    const isFast = ({ cpuMs }: Passed) => cpuMs < Math.max(fastMs, outside.cpuMs);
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
  runner: Runner,
  batch: Batch,
  change: { readonly id: string; readonly atLoad: boolean },
  loadMs: number,
): Promise<'killed' | 'endless' | 'survived'> {
  const hitsMax = 100 * batch.hits + 1e6;
  const control: Order = {
    file: batch.file,
    tests: batch.tests,
    cpuMsMax: 10 * batch.cpuMs + 2 * loadMs + 8_000,
  };
  const { failure, endless } = await runner.run({ ...control, change: { ...change, hitsMax } });
  if (endless) return 'endless';
  if (!failure) return 'survived';
  const tests = failure.test ? batch.tests.slice(0, batch.tests.indexOf(failure.test) + 1) : [];
  if (!(await runner.run({ ...control, tests })).failure) return 'killed';

  // The test needs the tests before it, or a mutant has left something in a cache.
  runner.stop();
  const whole = { id: change.id, atLoad: true, hitsMax: Number.MAX_SAFE_INTEGER };
  const again = await runner.run({ file: batch.file, change: whole, cpuMsMax: 600_000 });
  if (again.endless) return 'endless';
  return again.failure ? 'killed' : 'survived';
}

/** Gives each item to the next free runner. */
async function share<T>(
  runners: readonly Runner[],
  items: readonly T[],
  work: (runner: Runner, item: T) => Promise<void>,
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
  runners: readonly Runner[],
  files: readonly string[],
  cpuMsMax: number,
): Promise<Baseline> {
  const baseline = new Map<string, Report>();
  await share(runners, files, async (runner, file) => {
    const key = `times/${createHash('sha256').update(textOf(file)).digest('hex')}`;
    const times = recall<Record<string, number>>(key) ?? {};
    const except = Object.keys(times).filter((name) => (times[name] as number) > cpuMsMax);
    const report = await runner.run({ file, except, cpuMsMax: 600_000 });
    if (report.endless) throw new FailsUnchanged(`${file} does not end.`);
    if (report.failure) throw new FailsUnchanged(report.failure.text);
    for (const { name, cpuMs } of report.passed) times[name] = cpuMs;
    remember(key, times);
    baseline.set(file, report);
  });
  return baseline;
}

export async function judge(
  subject: Subject,
  changes: readonly Change[],
  { jobs, cpuMsPerChange, progress }: Options,
): Promise<{ readonly verdicts: Verdict[]; readonly cpuMs: number }> {
  const { sources, ids } = await switched(changes);
  const { protocols } = subject;
  // The workers have the registry of the tests, and this process may not.
  const allProtocols = [...protocolNames, ...Object.keys(onlyInTests)];
  const otherProtocols = allProtocols.filter((name) => !protocols.includes(name));
  const setup = { root, sources, protocols, otherProtocols };
  const runners = Array.from({ length: jobs }, () => new Runner(setup));
  const cpuMs = () => sum(runners.map((runner) => runner.cpuMs));
  const verdicts = changes.map((change): Verdict => ({
    change,
    outcome: 'unreached',
  }));
  const atLoad = new Set<string>();
  let loadMs = 0;

  async function stage(title: string, files: readonly string[]): Promise<void> {
    const alive = verdicts.filter(isAlive);
    if (alive.length === 0 || files.length === 0) return;
    const say = (text: string) => progress(`${title}: ${text}`);
    say(`${files.length} files run on the unchanged code`);
    const baseline = await baselineOf(runners, files, cpuMsPerChange / 2);
    for (const { load } of baseline.values()) {
      for (const id of Object.keys(load.hits)) atLoad.add(id);
      loadMs += load.cpuMs;
    }
    let tried = 0;
    await share(runners, alive, async (runner, verdict) => {
      say(
        `change ${++tried} of ${alive.length}, ${alive.filter((one) => !isAlive(one)).length} killed`,
      );
      const id = ids[verdicts.indexOf(verdict)] as string;
      let cpuMsLeft = cpuMsPerChange;
      for (const batch of batchesFor(id, atLoad.has(id), baseline)) {
        if (verdict.outcome === 'unreached') verdict.outcome = 'survived';
        if (batch.cpuMs > cpuMsLeft) continue;
        cpuMsLeft -= batch.cpuMs;
        verdict.outcome = await attempt(runner, batch, { id, atLoad: atLoad.has(id) }, loadMs);
        if (!isAlive(verdict)) return;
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

export const isAlive = ({ outcome }: Verdict): boolean =>
  outcome === 'survived' || outcome === 'unreached';
