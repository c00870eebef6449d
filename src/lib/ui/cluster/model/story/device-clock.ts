/** Converts times of another device's clock to this one's. */

/** Messages per span. Only the last two spans count, since devices correct their clocks. */
const wordsPerSpan = 32;

export class DeviceClock {
  /** The smallest difference between arriving and sending, clock offset included: in this span, and in the last. */
  #quickest = Infinity;
  #quickestBefore = Infinity;
  #words = 0;

  /** A message that was sent at `at`, by that clock, arrived at `now`, by this one. */
  learn(at: number, now: number): void {
    this.#quickest = Math.min(this.#quickest, now - at);
    if (++this.#words < wordsPerSpan) return;
    this.#quickestBefore = this.#quickest;
    this.#quickest = Infinity;
    this.#words = 0;
  }

  /** The time here when it was `at` there. Late by the fastest message's delay: less than a few ms on most links. */
  read(at: number): number {
    return at + Math.min(this.#quickest, this.#quickestBefore);
  }
}
