/** A page, a worker or the server, as the scheduler sees it: it runs one task at a time, has timers, and can be stopped or ended. */
import type { Clock, TimerHandle } from '#runtime/platform/clock.ts';
import type { SimulatedDevice } from './device.ts';

/** A shorter time is an error of rounding. */
const roundingMs = 0.001;

export class SimulatedThread implements Clock {
  readonly device: SimulatedDevice;
  isAlive = true;
  /** Its timers fire only at multiples of this, in ms, as those of a hidden page do. */
  timerStepMs = 0;
  readonly #parent: SimulatedThread | null;
  readonly #startedAt: number;
  readonly #timers = new Set<TimerHandle>();
  #lastTimer = 0;
  readonly #onEnd = new Set<() => void>();
  #isFrozen = false;
  /** The tasks of this thread and of its workers that became due while it was frozen. */
  #held: (() => void)[] = [];
  /** Tasks that wait for a busy processor. The rest of the current task comes before them. */
  readonly #waiting: (() => void)[] = [];
  readonly #continuations: (() => void)[] = [];
  #busyUntil = 0;
  #isDraining = false;

  /** A thread with a `parent` is frozen with it, and ends with it. */
  constructor(device: SimulatedDevice, parent: SimulatedThread | null = null) {
    this.device = device;
    this.#parent = parent;
    this.#startedAt = device.uptime;
    if (parent) this.onEnd(parent.onEnd(() => this.end()));
  }

  get kind(): 'page' | 'worker' {
    return this.#parent ? 'worker' : 'page';
  }

  /** Runs `task` on this thread, now or as soon as it runs again. Call it only at the top of a scheduler's task. */
  enter(task: () => void): void {
    const { processor } = this.device.traits;
    if (!processor || !this.isAlive) return this.#whenRunning(task);
    this.#waiting.push(() => {
      this.#spend(processor.taskMs);
      task();
    });
    this.#drain();
  }

  /** The current task computes for `ms`. No other task runs before it goes on. */
  compute(ms: number): Promise<void> {
    return new Promise((resolve) => {
      this.#spend(ms);
      this.#continuations.push(resolve);
      this.#drain();
    });
  }

  /** Runs `task` on this thread after `ms`. */
  post(ms: number, task: () => void): void {
    if (this.isAlive) this.device.scheduler.after(ms, () => this.enter(task));
  }

  freeze(): void {
    this.#isFrozen = true;
  }

  resume(): void {
    this.#isFrozen = false;
    for (const task of this.#held.splice(0)) this.device.scheduler.after(0, task);
  }

  /** Returns a function that takes `listener` back. */
  onEnd(listener: () => void): () => void {
    this.#onEnd.add(listener);
    return () => this.#onEnd.delete(listener);
  }

  end(): void {
    if (!this.isAlive) return;
    this.isAlive = false;
    for (const listener of this.#onEnd) listener();
  }

  now(): number {
    return this.device.uptime - this.#startedAt;
  }

  wallClock(): number {
    return this.device.wallClock;
  }

  setTimeout(fn: () => void, ms: number): TimerHandle {
    const handle = ++this.#lastTimer;
    // A browser turns the delay into a 32-bit integer. At least 1 ms passes, so that no loop of timers stops the time.
    const earliest = this.now() + Math.max(1, ms | 0);
    const step = this.timerStepMs;
    const dueAt = step > 0 ? Math.ceil(earliest / step) * step : earliest;
    const fire = (): void => {
      if (!this.#timers.has(handle)) return;
      // The clock of a device may stand still while it sleeps.
      const leftMs = dueAt - this.now();
      if (leftMs > roundingMs) return this.post(leftMs, fire);
      this.#timers.delete(handle);
      fn();
    };
    this.#timers.add(handle);
    // A timer that was cleared costs nothing.
    const onDue = () => this.#timers.has(handle) && this.enter(fire);
    if (this.isAlive) this.device.scheduler.after(dueAt - this.now(), onDue);
    return handle;
  }

  clear(handle: TimerHandle): void {
    this.#timers.delete(handle);
  }

  #whenRunning(task: () => void): void {
    if (!this.isAlive) return;
    const page = this.#parent ?? this;
    if (this.device.isAsleep) this.device.onWake(() => this.#whenRunning(task));
    else if (page.#isFrozen) page.#held.push(() => this.#whenRunning(task));
    else task();
  }

  #spend(ms: number): void {
    this.#busyUntil = Math.max(this.#busyUntil, this.device.scheduler.now) + ms;
  }

  get #busyMs(): number {
    return Math.max(0, this.#busyUntil - this.device.scheduler.now);
  }

  #drain(): void {
    if (this.#isDraining || this.#waiting.length + this.#continuations.length === 0) return;
    this.#isDraining = true;
    this.device.scheduler.after(this.#busyMs, () => this.#whenRunning(() => this.#runNext()));
  }

  #runNext(): void {
    this.#isDraining = false;
    // The last task may have computed more meanwhile.
    if (this.#busyMs <= roundingMs) (this.#continuations.shift() ?? this.#waiting.shift())?.();
    this.#drain();
  }
}
