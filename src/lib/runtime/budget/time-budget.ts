/** Measures long work, and lets a page do other things in between. */

/** A clock: returns the milliseconds since an arbitrary fixed moment. */
export type TimeSource = () => number;

const pageNow: TimeSource = () => performance.now();

/** A stopwatch counts at most this much between two readings: the device may have slept, or run other programs. */
const lapMsMax = 500;

/** Measures elapsed working time. Read it often, because each interval is capped at `lapMsMax`. */
export class Stopwatch {
  readonly #now: TimeSource;
  #readAt: number;
  #ms = 0;

  constructor(now = pageNow) {
    this.#now = now;
    this.#readAt = now();
  }

  /** The time so far, in ms. */
  read(): number {
    const now = this.#now();
    this.#ms += Math.min(now - this.#readAt, lapMsMax);
    this.#readAt = now;
    return this.#ms;
  }

  /** Continues after a pause, and discards the time since the last reading. */
  resume(): void {
    this.#readAt = this.#now();
  }

  /** Counts from 0 again. */
  reset(): void {
    this.#ms = 0;
    this.resume();
  }
}

/** The time that may be spent on `bytes` of packed input, in ms. */
export const timeBudgetMsFor = (
  bytes: number,
  { ms, msPerMebibyte }: { readonly ms: number; readonly msPerMebibyte: number },
): number => ms + (msPerMebibyte * bytes) / 2 ** 20;

/** How long work must run, in ms, before we estimate its total time from its progress. */
const sampleMs = 700;
/** Work is aborted early only if its estimate exceeds the budget by this factor: the start may be the slowest part. */
const hopeless = 10;

/** Whether work that has done `share` (0 to 1) in `spentMs` has used up `budgetMs`, or clearly will. */
export function exceedsTimeBudget(spentMs: number, share: number, budgetMs: number): boolean {
  return spentMs > budgetMs || (spentMs > sampleMs && spentMs > hopeless * budgetMs * share);
}

/** How long work may block the event loop before it yields, in ms. */
const busyMsMax = 40;

/**
 * Creates a function that long loops call to yield to the event loop. That function yields only after `busyMsMax`, and
 * resolves to whether it did. It rejects once `signal` is aborted.
 */
export function createEventLoopYielder(signal?: AbortSignal): () => Promise<boolean> {
  let pausedAt = performance.now();
  return async () => {
    const isDue = performance.now() - pausedAt >= busyMsMax;
    if (isDue) {
      await new Promise((resolve) => setTimeout(resolve));
      pausedAt = performance.now();
    }
    signal?.throwIfAborted();
    return isDue;
  };
}
