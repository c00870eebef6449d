/** Detects that another thread has stopped sending messages. The watchdog's owner then terminates that thread. */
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
   * @param silenceMsMax the timeout. A {@link Stopwatch} measures it, so a device's sleep does not trigger it
   * @param onSilence called once; then the watchdog is disarmed
   */
  constructor(silenceMsMax: number, onSilence: () => void, now?: TimeSource, repeat = byInterval) {
    this.#repeat = repeat;
    this.#silenceMsMax = silenceMsMax;
    this.#onSilence = onSilence;
    this.#silence = new Stopwatch(now);
  }

  /** Starts or restarts the timeout. Call it at each message from the thread. */
  arm(): void {
    this.#silence.reset();
    this.#stop ??= this.#repeat(checkEveryMs, () => this.#check());
  }

  /** Cancels the timeout: no message from the thread is expected. */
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
