/** The process that runs the tests, with Vitest's own runner and assertions. It stays alive from mutant to mutant. */
import { join } from 'node:path';
import { runInThisContext } from 'node:vm';
import { Worker } from 'node:worker_threads';
import {
  describe,
  type RunnerTask,
  type RunnerTestFile,
  test,
  type VitestTestRunner,
} from 'vitest';
import { startTests } from 'vitest/internal/browser';
import { defaultSeed } from '../setup/random/default-seed.mjs';
import '../setup/random/node-sources.ts';
import { reseed } from '../setup/random/sources.ts';
import { ModuleLoader } from './module-loader.ts';

export interface WorkerSetup {
  readonly root: string;
  readonly sources: Readonly<Record<string, string>>;
  /** The protocols whose rows of a table run, and those whose rows do not. */
  readonly protocols: readonly string[];
  readonly otherProtocols: readonly string[];
}

export interface TestRunRequest {
  readonly file: string;
  /** The ids of the tests to run; all if left out. */
  readonly tests?: readonly string[];
  /** The names of tests not to run. */
  readonly except?: readonly string[];
  /** The mutant to switch on. If `atLoad`, it gets modules of its own. */
  readonly mutant?: { readonly id: string; readonly atLoad: boolean; readonly hitsMax: number };
  readonly cpuMsMax: number;
}

/** How often the place of each mutant was reached. */
export type MutantHitCounts = Readonly<Record<string, number>>;

export interface PassedTest {
  readonly id: string;
  readonly name: string;
  readonly cpuMs: number;
  readonly hits: MutantHitCounts;
}

export interface TestRunReport {
  /** The first failure. It has no `test` if the file or a hook failed. */
  readonly failure?: { readonly test?: string; readonly text: string };
  /** The tests reached `hitsMax` or `cpuMsMax`, ran out of memory, or wait for something that cannot come. */
  readonly endless?: true;
  readonly passed: readonly PassedTest[];
  /** What the file's imports reached while they were loaded, and the time that this took. */
  readonly load: Pick<PassedTest, 'cpuMs' | 'hits'>;
  /** What the file reached outside its tests, and the time that this took. */
  readonly outside: Pick<PassedTest, 'cpuMs' | 'hits'>;
}

/** The variables that Stryker's instrumented code reads and writes. */
const stryker: {
  activeMutant?: string | undefined;
  currentTestId?: string;
  hitCount?: number;
  hitLimit?: number | undefined;
  readonly mutantCoverage: {
    readonly static: MutantHitCounts;
    perTest: Record<string, MutantHitCounts>;
  };
} = { mutantCoverage: { static: {}, perTest: {} } };
Object.assign(globalThis, { __stryker__: stryker });

function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e3;
}

/** A thread that ends the process once its processor time passes `deadline[0]`. A busy machine does not bring that nearer. */
const deadline = new Float64Array(new SharedArrayBuffer(8)).fill(Infinity);
const watchdog = `
  const { workerData: deadline } = require('node:worker_threads');
  setInterval(() => {
    const { user, system } = process.cpuUsage();
    if ((user + system) / 1e3 > deadline[0]) process.kill(process.pid, 'SIGTERM');
  }, 200);`;
new Worker(watchdog, { eval: true, workerData: deadline, execArgv: [] }).unref();

const setup = await new Promise<WorkerSetup>((resolve) => process.once('message', resolve));

function isAboutOthers(row: unknown): boolean {
  const cells: unknown[] = typeof row === 'object' && row !== null ? Object.values(row) : [row];
  const names = (protocols: readonly string[]) => protocols.some((name) => cells.includes(name));
  return names(setup.otherProtocols) && !names(setup.protocols);
}

/** `describe` or `test`, without the rows of other protocols. Skipping would not do: a skipped suite still runs its body. */
function restricted(define: typeof describe | typeof test): unknown {
  const each = (rows: readonly unknown[]) => define.each(rows.filter((row) => !isAboutOthers(row)));
  return new Proxy(define, { get: (_, key) => (key === 'each' ? each : Reflect.get(define, key)) });
}

/** The test that runs, or `outside`. While imports are evaluated, their hits and their time count for neither. */
let running = 'outside';
const loading = { depth: 0, cpuMs: 0 };

function countFor(name: string): void {
  running = name;
  stryker.currentTestId = loading.depth > 0 ? 'load' : running;
}

function newModules(): ModuleLoader {
  return new ModuleLoader({
    sources: new Map(
      Object.entries(setup.sources).map(([file, text]) => [join(setup.root, file), text]),
    ),
    packages: {
      vitest: { describe: restricted(describe), test: restricted(test), it: restricted(test) },
      // Without its limit of wall time, which a busy machine could exceed.
      'node:vm': { runInThisContext: (code: string): unknown => runInThisContext(code) },
    },
    async whileLoading(load) {
      if (loading.depth++ === 0) loading.cpuMs -= cpuMs();
      countFor(running);
      try {
        await load();
      } finally {
        if (--loading.depth === 0) loading.cpuMs += cpuMs();
        countFor(running);
      }
    },
  });
}

const unchanged = newModules();
let changed: { readonly id: string; readonly modules: ModuleLoader } | undefined;

function modulesFor(mutant: TestRunRequest['mutant']): ModuleLoader {
  if (!mutant?.atLoad) return unchanged;
  if (changed?.id !== mutant.id) changed = { id: mutant.id, modules: newModules() };
  return changed.modules;
}

/** The first error of a task or of its children. A test that exceeds its wall time has not failed. */
function failureIn(task: RunnerTask): TestRunReport['failure'] {
  const error = task.result?.errors?.find(({ message }) => !/^\w+ timed out in/.test(message));
  if (!error) return 'tasks' in task ? task.tasks.map(failureIn).find(Boolean) : undefined;
  const text = `${task.fullName}: ${error.message}`;
  return task.type === 'test' ? { test: task.id, text } : { text };
}

const config = {
  root: setup.root,
  setupFiles: [],
  passWithNoTests: true,
  sequence: { seed: 0, hooks: 'stack', setupFiles: 'list' },
  maxConcurrency: 1,
  testTimeout: 0,
  hookTimeout: 0,
  tags: [],
} as unknown as VitestTestRunner['config'];

async function runTests({ file, tests, except, mutant }: TestRunRequest): Promise<TestRunReport> {
  const hits: Record<string, MutantHitCounts> = {};
  stryker.mutantCoverage.perTest = hits;
  stryker.activeMutant = mutant?.id;
  stryker.hitLimit = mutant?.hitsMax;
  stryker.hitCount = 0;
  reseed(defaultSeed, '');
  countFor('outside');

  const clock = () => cpuMs() - loading.cpuMs;
  const passed: PassedTest[] = [];
  const start = clock();
  const loadingBefore = loading.cpuMs;
  let testStart = start;
  let hasFailed = false;
  const [result] = await startTests([join(setup.root, file)], {
    config,
    importFile: (path) => modulesFor(mutant).run(path),
    onBeforeRunTask(task) {
      const isWanted = (tests?.includes(task.id) ?? true) && !except?.includes(task.fullName);
      if (hasFailed || !isWanted) task.mode = 'skip';
      if (task.mode !== 'run') return;
      reseed(defaultSeed, task.fullName);
      countFor(task.id);
      testStart = clock();
    },
    onAfterRunTask(task) {
      countFor('outside');
      const { id, fullName: name } = task;
      if (failureIn(task)) hasFailed = true;
      else passed.push({ id, name, cpuMs: clock() - testStart, hits: hits[id] ?? {} });
    },
  });

  const outsideMs = clock() - start - passed.reduce((sum, each) => sum + each.cpuMs, 0);
  const failure = failureIn(result as RunnerTestFile);
  return {
    ...(failure && { failure }),
    ...(failure && mutant && stryker.hitCount > mutant.hitsMax && { endless: true }),
    passed,
    load: { cpuMs: loading.cpuMs - loadingBefore, hits: hits['load'] ?? {} },
    outside: { cpuMs: outsideMs, hits: hits['outside'] ?? {} },
  };
}

process.on('message', async (request: TestRunRequest) => {
  deadline[0] = cpuMs() + request.cpuMsMax;
  // If a test waits for something that cannot come, nothing keeps the process alive.
  process.channel?.unref();
  const report = await runTests(request);
  process.channel?.ref();
  deadline[0] = Infinity;
  process.send?.({ report, cpuMs: cpuMs() });
});
process.on('disconnect', () => process.exit());
process.send?.('ready');
