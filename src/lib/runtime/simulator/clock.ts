/** A machine's own clock. It starts at a random time, drifts, and may leap forward (F14). */
import type { Ticks } from '#protocols/shared/contract/replica.ts';

const millionth = 1_000_000;

/** The drift, in millionths, with which a clock stands still for hours. */
export const stoppedClockDrift = -millionth;

export class SkewedClock {
  /** The clock's reading at simulation time `#since`. */
  #base: Ticks;
  #since: Ticks = 0;
  #rate = millionth;

  constructor(base: Ticks) {
    this.#base = base;
  }

  /** The clock's reading at simulation time `now`. */
  at(now: Ticks): Ticks {
    return this.#base + Math.floor(((now - this.#since) * this.#rate) / millionth);
  }

  /** The simulation time at which this clock first shows `ticks` or more. */
  worldTime(ticks: Ticks): Ticks {
    return this.#since + Math.ceil(((ticks - this.#base) * millionth) / this.#rate);
  }

  /** From simulation time `now` on, the clock runs faster by `millionths` parts per million. */
  drift(now: Ticks, millionths: number): void {
    this.#base = this.at(now);
    this.#since = now;
    this.#rate = Math.max(1, millionth + millionths);
  }

  jump(ticks: Ticks): void {
    this.#base += ticks;
  }
}
