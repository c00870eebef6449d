/** Notices that another thread has fallen silent. It runs outside that thread, and its owner ends the thread. */
import { Stopwatch, type TimeSource } from './time-budget.ts';

const checkEveryMs = 100;

/** Calls `run` every `ms`. Returns a function that stops this. */
type Repeat = (ms: number, run: () => void) => () => void;

const byInterval: Repeat = (ms, run) => {
  const timer = setInterval(run, ms);
  return () => clearInterval(timer);
};

export class Watchdog {
  readonly #silenceMsMax: number;
  readonly #onSilence: () => void;
  readonly #silence: Stopwatch;
  readonly #repeat: Repeat;
  #stop: (() => void) | null = null;

  /**
   * @param silenceMsMax measured by a {@link Stopwatch}, so a device that slept does not blame the thread
   * @param onSilence called once; then the watchdog is disarmed
   */
  constructor(silenceMsMax: number, onSilence: () => void, now?: TimeSource, repeat = byInterval) {
    this.#repeat = repeat;
    this.#silenceMsMax = silenceMsMax;
    this.#onSilence = onSilence;
    this.#silence = new Stopwatch(now);
  }

  /** The thread owes a message from now on. Call it at each sign of life. */
  arm(): void {
    this.#silence.reset();
    this.#stop ??= this.#repeat(checkEveryMs, () => this.#check());
  }

  /** The thread owes nothing. */
  disarm(): void {
    this.#stop?.();
    this.#stop = null;
  }

  #check(): void {
    if (this.#silence.read() <= this.#silenceMsMax) return;
    this.disarm();
    this.#onSilence();
  }
}
