/** The one virtual clock of a simulated world. It runs one task at a time, and all its microtasks before the next. */
import { setImmediate as realTurn } from 'node:timers/promises';
import { EventQueue } from '#runtime/simulator/event-queue.ts';

/** Time that one step of a disk takes, in ms. A write has about four. */
const diskStepMs = 0.5;

/** Node runs a tick that a microtask has asked for only after all other microtasks. */
const microtasksDone = (): Promise<void> => new Promise((resolve) => process.nextTick(resolve));

export class VirtualScheduler {
  /** What tasks have thrown, and what nobody has caught. */
  readonly errors: string[] = [];
  tasks = 0;
  readonly #queue = new EventQueue();
  #realWork: Promise<unknown> | null = null;

  /** Milliseconds since the world began. */
  get now(): number {
    return this.#queue.now;
  }

  /** Tasks with equal times run in the order of these calls. */
  after(ms: number, task: () => void): void {
    this.#queue.after(ms, () => {
      try {
        task();
      } catch (error) {
        this.noteError(error);
      }
      return true;
    });
  }

  readonly noteError = (error: unknown): void => {
    this.errors.push(error instanceof Error ? (error.stack ?? error.message) : String(error));
  };

  /** Virtual time stands still after this task, until `work` has settled. For `import()`, which needs real time. */
  waitFor(work: Promise<unknown>): void {
    this.#realWork = Promise.allSettled([this.#realWork, work]);
  }

  /** Runs `story`, which alone may call {@link run}. One story at a time in a process. */
  async play<T>(story: () => Promise<T>): Promise<T> {
    const { setImmediate } = globalThis;
    // fake-indexeddb has no option for its scheduler: it looks up this global for each step.
    Object.assign(globalThis, { setImmediate: (step: () => void) => this.after(diskStepMs, step) });
    // An error in a microtask is no rejection.
    process.on('unhandledRejection', this.noteError).on('uncaughtException', this.noteError);
    try {
      return await story();
    } finally {
      process.off('unhandledRejection', this.noteError).off('uncaughtException', this.noteError);
      Object.assign(globalThis, { setImmediate });
    }
  }

  /** Lets `ms` pass. */
  async run(ms: number): Promise<void> {
    const end = this.now + ms;
    await Promise.resolve().then(microtasksDone);
    while (this.#queue.next <= end) {
      this.#queue.runNext();
      this.tasks++;
      if (this.#realWork) await this.#realWork.then(() => (this.#realWork = null));
      await microtasksDone();
    }
    this.#queue.now = end;
    // Node reports a rejected promise only in a real turn of its event loop.
    await realTurn();
  }
}
