/**
 * Timers that also work while the page is hidden. Browsers slow a hidden page's timers to one a second, and later to
 * one a minute, but not those of a dedicated worker (measured: always 20 a second, Chromium 156 and Firefox 153). So a
 * worker counts the time and posts a message back.
 */
import type { WorkerHandle } from './platform.ts';

export type TimerHandle = number;

/** How late a periodic check may run, in ms. A tab wakes this often anyway, to measure its lag. */
export const periodicCheckSlackMs = 250;

export interface Clock {
  /** Milliseconds, monotone, from an arbitrary start. It may miss a sleep: see {@link SleepDetector}. */
  now(): number;
  /** Milliseconds since 1970, by this device's clock, which may be wrong. */
  wallClock(): number;
  /**
   * Calls `fn` once, `ms` from now; a browser drops the fraction. Never calls it after {@link clear}.
   *
   * @param slackMs it may come this much later, to share a wake-up with another timer
   */
  setTimeout(fn: () => void, ms: number, slackMs?: number): TimerHandle;
  clear(handle: TimerHandle): void;
}

/** Resolves after `ms`. */
export const delay = (clock: Clock, ms: number): Promise<void> =>
  new Promise((resolve) => clock.setTimeout(resolve, ms));

/** Calls `fn` every `ms`. Returns a function that stops this. */
export function repeatOnClock(clock: Clock, ms: number, fn: () => void): () => void {
  const run = (): void => {
    timer = clock.setTimeout(run, ms);
    fn();
  };
  let timer = clock.setTimeout(run, ms);
  return () => clock.clear(timer);
}

/** Browsers round both clocks, so their difference jitters: by 1 ms, or by 17 ms if Firefox resists fingerprinting. */
const clockJitterMs = 20;

/**
 * Notices a sleep of the whole system. Except on Windows, `now()` and all timers stand still during it, and only the wall
 * clock goes on. A wall clock that is set forward looks the same, so the reaction must be harmless without a sleep.
 */
export class SleepDetector {
  readonly #clock: Pick<Clock, 'now' | 'wallClock'>;
  #offsetMs: number;

  constructor(clock: Pick<Clock, 'now' | 'wallClock'>) {
    this.#clock = clock;
    this.#offsetMs = clock.wallClock() - clock.now();
  }

  /** The time that `now()` has missed since the last call, in whole ms. Short sleeps add up, and jitter does not. */
  takeMissedMs(): number {
    const missedMs = Math.trunc(this.#clock.wallClock() - this.#clock.now() - this.#offsetMs);
    const wasSetBack = missedMs < -clockJitterMs;
    if (missedMs > 0 || wasSetBack) this.#offsetMs += missedMs;
    return Math.max(0, missedMs);
  }
}

/** The ordinary timers: exact in Node and in a worker, slowed down on a hidden page. */
export class PlainClock implements Clock {
  #timers = new Map<TimerHandle, ReturnType<typeof setTimeout>>();
  #last = 0;

  now(): number {
    return performance.now();
  }

  wallClock(): number {
    return Date.now();
  }

  setTimeout(fn: () => void, ms: number): TimerHandle {
    const handle = ++this.#last;
    const fire = (): void => {
      this.#timers.delete(handle);
      fn();
    };
    this.#timers.set(handle, setTimeout(fire, ms));
    return handle;
  }

  clear(handle: TimerHandle): void {
    clearTimeout(this.#timers.get(handle));
    this.#timers.delete(handle);
  }
}

interface PendingTimer {
  readonly fn: () => void;
  readonly dueAt: number;
  /** The latest time at which the timer should fire: `dueAt` plus its slack. */
  readonly latestAt: number;
}

/** A worker that fails although its script is there would fail for ever. */
const clockRestartsMax = 3;

/**
 * Timers driven by a dedicated worker. The worker only counts down to the earliest one. Most timers are time limits
 * that are cleared long before they are due, so they cost nothing. Without a worker, or while it has failed, one ordinary
 * timer of this thread counts down.
 */
export class WorkerClock implements Clock {
  #worker: WorkerHandle | null = null;
  readonly #closed = new AbortController();
  readonly #plain: Clock;
  readonly #countDownHere: (ms: number) => void;
  #waiting = new Map<TimerHandle, PendingTimer>();
  #last = 0;
  /** When the worker will post its next message; `Infinity` for none. */
  #wakesAt = Infinity;

  /**
   * A thread that is a worker itself needs no `startWorker`.
   * @param refetch downloads the worker's script after a failure, until its signal aborts. Without it, no new one starts.
   */
  constructor(
    platform: { readonly clock: Clock; startWorker?(program: 'clock'): WorkerHandle },
    refetch?: (signal: AbortSignal) => Promise<void>,
  ) {
    this.#plain = platform.clock;
    this.#countDownHere = createClockWorkerHandler(platform.clock, () => this.#wake());
    const { signal } = this.#closed;
    const start = (restartsLeft: number): void => {
      this.#worker = platform.startWorker?.('clock') ?? null;
      if (!this.#worker) return;
      this.#worker.onmessage = () => this.#wake();
      this.#worker.onerror = () => {
        this.#fallBack();
        if (restartsLeft > 0)
          void refetch?.(signal).then(() => signal.aborted || start(restartsLeft - 1));
      };
    };
    start(clockRestartsMax);
  }

  now(): number {
    return this.#plain.now();
  }

  wallClock(): number {
    return this.#plain.wallClock();
  }

  setTimeout(fn: () => void, ms: number, slackMs = 0): TimerHandle {
    const handle = ++this.#last;
    const dueAt = this.now() + ms;
    const latestAt = dueAt + slackMs;
    this.#waiting.set(handle, { fn, dueAt, latestAt });
    this.#wakeBy(latestAt);
    return handle;
  }

  clear(handle: TimerHandle): void {
    this.#waiting.delete(handle);
  }

  /** Ends the worker and clears all timers. */
  close(): void {
    this.#closed.abort();
    this.#waiting.clear();
    this.#worker?.terminate();
    this.#worker = null;
    this.#wakesAt = Infinity;
  }

  #wakeBy(dueAt: number): void {
    if (dueAt >= this.#wakesAt) return;
    this.#wakesAt = dueAt;
    // Round up: browsers truncate the delay, and waking too early would cost a second wake-up.
    const ms = Math.max(0, Math.ceil(dueAt - this.now()));
    if (this.#worker !== null) this.#worker.postMessage(ms);
    else this.#countDownHere(ms);
  }

  #wake(): void {
    // Do not ask the worker for a new wake-up until all due timers have fired.
    this.#wakesAt = -Infinity;
    const now = this.now();
    const due = [...this.#waiting].filter(([, { dueAt }]) => dueAt <= now);
    due.sort(([a, one], [b, other]) => one.dueAt - other.dueAt || a - b);
    try {
      for (const [handle, { fn }] of due) if (this.#waiting.delete(handle)) fn();
    } finally {
      this.#wakesAt = Infinity;
      // If a callback threw, the due timers after it fire at once.
      this.#wakeBy(Math.min(...[...this.#waiting.values()].map(({ latestAt }) => latestAt)));
    }
  }

  #fallBack(): void {
    this.#worker?.terminate();
    this.#worker = null;
    this.#wake();
  }
}

/**
 * Creates the message handler of a {@link WorkerClock}'s worker. Each call resets one timer, which calls `post` after
 * `ms`.
 */
export function createClockWorkerHandler(clock: Clock, post: () => void): (ms: number) => void {
  let timer: TimerHandle | null = null;
  return (ms) => {
    if (timer !== null) clock.clear(timer);
    timer = clock.setTimeout(post, ms);
  };
}
