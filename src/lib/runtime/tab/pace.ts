/**
 * Measures how late this tab runs, with two regular timers. One is in a worker and shows how late messages reach the
 * page. The other is the page's own, which browsers slow down when the page is hidden.
 */
import type { Clock, TimerHandle } from './clock.ts';

export interface Pace {
  /** The longest recent delay of messages to the page, in ms. */
  readonly lagMs: number;
  /** The longest recent delay of the page's own timers. No replica waits for these. */
  readonly pageLagMs: number;
}

/** Interval of the timers. */
const ringMs = 250;
/** Only delays of this recent time count. */
const lookBackMs = 3_000;
/** A delay up to this is normal. */
const onTimeMs = 50;
/** A longer delay means that the tab was suspended, not slow. */
export const sleptMsMin = 2_000;

/** The longest recent delay. */
export class Lateness {
  #late: { readonly at: number; readonly ms: number }[] = [];

  /** @param ms delay of the timer that fired at `at`. */
  note(at: number, ms: number): void {
    this.#late = this.#late.filter((one) => at - one.at <= lookBackMs && one.ms > ms);
    this.#late.push({ at, ms: Math.max(0, ms) });
  }

  worst(now: number): number {
    return Math.max(
      0,
      ...this.#late.filter(({ at }) => now - at <= lookBackMs).map(({ ms }) => ms),
    );
  }
}

interface Ringing {
  readonly clock: Clock;
  readonly late: Lateness;
  dueAt: number;
  timer: TimerHandle | null;
}

export class PaceMeter {
  readonly #worker: Ringing;
  readonly #page: Ringing;
  readonly #slept: (ms: number) => void;
  readonly #now: () => number;
  #livedMs = 0;

  /** `slept` gets the time that the tab was suspended, when it runs again. */
  constructor(clocks: { worker: Clock; page: Clock }, slept: (ms: number) => void) {
    const ringing = (clock: Clock) => ({ clock, late: new Lateness(), dueAt: 0, timer: null });
    this.#worker = ringing(clocks.worker);
    this.#page = ringing(clocks.page);
    this.#slept = slept;
    this.#now = () => clocks.worker.now();
    this.#again(this.#worker);
    this.#again(this.#page);
  }

  /** In whole milliseconds. Includes timers that are due and have not fired yet. */
  get pace(): Pace {
    const now = this.#now();
    const lag = ({ late, dueAt }: Ringing): number =>
      Math.round(Math.max(late.worst(now), now - dueAt, 0));
    return { lagMs: lag(this.#worker), pageLagMs: lag(this.#page) };
  }

  /** How long the tab has run. A delayed interval counts only with its planned length. */
  get livedMs(): number {
    const sinceRing = this.#now() - this.#worker.dueAt + ringMs;
    return this.#livedMs + Math.min(sinceRing, ringMs + onTimeMs);
  }

  close(): void {
    for (const { clock, timer } of [this.#worker, this.#page])
      if (timer !== null) clock.clear(timer);
  }

  #again(ringing: Ringing): void {
    ringing.dueAt = this.#now() + ringMs;
    ringing.timer = ringing.clock.setTimeout(() => this.#rang(ringing), ringMs);
  }

  #rang(ringing: Ringing): void {
    const now = this.#now();
    const ms = now - ringing.dueAt;
    if (ringing === this.#worker) this.#livedMs = this.livedMs;
    const isSleep = ringing === this.#worker && ms >= sleptMsMin;
    if (!isSleep) ringing.late.note(now, ms);
    this.#again(ringing);
    if (isSleep) this.#slept(Math.round(ms));
  }
}
