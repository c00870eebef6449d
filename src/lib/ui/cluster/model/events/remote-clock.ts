/** Converts times of another device's clock to this one's. */

/** Messages per span. Only the last two spans count, since devices correct their clocks. */
const samplesPerSpan = 32;

export class RemoteClock {
  /** The smallest difference between arriving and sending, clock offset included: in this span, and in the last. */
  #minDelay = Infinity;
  #minDelayBefore = Infinity;
  #samples = 0;

  /** A message that was sent at `at`, by that clock, arrived at `now`, by this one. */
  learn(at: number, now: number): void {
    this.#minDelay = Math.min(this.#minDelay, now - at);
    if (++this.#samples < samplesPerSpan) return;
    this.#minDelayBefore = this.#minDelay;
    this.#minDelay = Infinity;
    this.#samples = 0;
  }

  /** The time here when it was `at` there. Late by the fastest message's delay: less than a few ms on most links. */
  read(at: number): number {
    return at + Math.min(this.#minDelay, this.#minDelayBefore);
  }
}
