/**
 * A clock for time limits. It counts only the time in which this page ran. It stops while the page is suspended, and
 * runs slower while the page runs late on a busy machine. So no peer times out only because this page is slow.
 */
import type { Clock, TimerHandle } from '#runtime/platform/clock.ts';

/** Timers may fire a fraction of a millisecond early. */
const earlyMs = 1;

export class UptimeClock implements Clock {
  readonly #clock: Clock;
  readonly #uptimeMs: () => number;
  readonly #timers = new Map<TimerHandle, TimerHandle>();
  #last = 0;

  /** `uptimeMs`: how long this page has run, in ms ({@link LagMeter.uptimeMs}). */
  constructor(clock: Clock, uptimeMs: () => number) {
    this.#clock = clock;
    this.#uptimeMs = uptimeMs;
  }

  now(): number {
    return this.#uptimeMs();
  }

  wallClock(): number {
    return this.#clock.wallClock();
  }

  setTimeout(fn: () => void, ms: number): TimerHandle {
    const handle = ++this.#last;
    this.#wait(handle, fn, this.now() + ms);
    return handle;
  }

  clear(handle: TimerHandle): void {
    const timer = this.#timers.get(handle);
    if (timer !== undefined) this.#clock.clear(timer);
    this.#timers.delete(handle);
  }

  #wait(handle: TimerHandle, fn: () => void, dueAt: number): void {
    const poll = (): void => {
      if (this.now() + earlyMs < dueAt) return this.#wait(handle, fn, dueAt);
      this.#timers.delete(handle);
      fn();
    };
    this.#timers.set(handle, this.#clock.setTimeout(poll, Math.max(earlyMs, dueAt - this.now())));
  }
}
