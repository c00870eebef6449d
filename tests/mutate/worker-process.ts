/** A worker process as the main process sees it. It starts again after a mutant that made it run for ever. */
import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import type { TestRunRequest, TestRunReport, WorkerSetup } from './worker.ts';

const execArgv = [
  '--conditions=synod-tests',
  '--experimental-vm-modules',
  '--no-warnings',
  '--max-old-space-size=2048',
  // As in vitest.config.ts.
  '--max-inlined-bytecode-size-cumulative=150',
];

const endless: TestRunReport = {
  endless: true,
  passed: [],
  load: { cpuMs: 0, hits: {} },
  outside: { cpuMs: 0, hits: {} },
};

type Answer = { readonly report: TestRunReport; readonly cpuMs: number };

export class WorkerProcess {
  /** The processor time of all its processes. */
  cpuMs = 0;
  readonly #setup: WorkerSetup;
  #worker: { readonly process: ChildProcess; errors: string; cpuMs: number } | undefined;

  constructor(setup: WorkerSetup) {
    this.#setup = setup;
  }

  async run(request: TestRunRequest): Promise<TestRunReport> {
    const worker = this.#worker ?? (await this.start());
    worker.process.send(request);
    const answer = (await this.next(worker.process)) as Answer | undefined;
    if (answer) {
      this.cpuMs += answer.cpuMs - worker.cpuMs;
      worker.cpuMs = answer.cpuMs;
      return answer.report;
    }
    this.#worker = undefined;
    const { signalCode, exitCode } = worker.process;
    const isOutOfMemory = /heap out of memory|Fatal JavaScript/.test(worker.errors);
    if (signalCode === 'SIGTERM') this.cpuMs += request.cpuMsMax;
    if (signalCode === 'SIGTERM' || exitCode === 0 || isOutOfMemory) return endless;
    throw new Error(`The worker ended with ${signalCode ?? exitCode}.\n${worker.errors}`);
  }

  /** Ends the process. The next request starts a new one. */
  stop(): void {
    this.#worker?.process.kill();
    this.#worker = undefined;
  }

  private async start(): Promise<NonNullable<WorkerProcess['worker']>> {
    const child = fork(new URL('worker.ts', import.meta.url), {
      cwd: this.#setup.root,
      execArgv,
      stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
    });
    const worker = { process: child, errors: '', cpuMs: 0 };
    child.stderr?.on('data', (text) => (worker.errors += String(text)));
    child.send(this.#setup);
    if (!(await this.next(child))) throw new Error(`The worker did not start.\n${worker.errors}`);
    this.#worker = worker;
    return worker;
  }

  /** The next message, or `undefined` if the process ends first. */
  private async next(child: ChildProcess): Promise<unknown> {
    const done = new AbortController();
    const { signal } = done;
    const message = once(child, 'message', { signal }).then(([first]) => first as unknown);
    const end = once(child, 'close', { signal }).then(() => undefined);
    return Promise.race([message, end]).finally(() => done.abort());
  }
}
