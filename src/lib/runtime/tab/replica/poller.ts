/** Repeats a task often while it has work, and lets it rest otherwise: each wake-up of an idle worker costs battery. */
import type { Clock, TimerHandle } from '#runtime/platform/clock.ts';

export class Poller {
  readonly #clock: Clock;
  readonly #everyMs: number;
  readonly #task: () => number;
  #timer: TimerHandle | null = null;
  #isResting = true;

  /**
   * Polling begins with the first {@link wake}.
   * @param task returns how many ms it can sleep, unless {@link wake} is called
   */
  constructor(clock: Clock, everyMs: number, task: () => number) {
    this.#clock = clock;
    this.#everyMs = everyMs;
    this.#task = task;
  }

  /** Signals that there may be new work, so that the task runs within `everyMs`. */
  wake(): void {
    if (this.#isResting) this.#plan(0);
  }

  #plan(restMs: number): void {
    if (this.#timer !== null) this.#clock.clear(this.#timer);
    this.#isResting = restMs > this.#everyMs;
    this.#timer = this.#clock.setTimeout(
      () => this.#run(),
      Math.max(this.#everyMs, Math.ceil(restMs)),
    );
  }

  #run(): void {
    let restMs = 0;
    try {
      restMs = this.#task();
    } finally {
      this.#plan(restMs);
    }
  }
}
