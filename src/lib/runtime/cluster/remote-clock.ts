/** Converts times of another device's clock to this one's. */

/** The samples in one window. Only the last two windows count, because devices adjust their clocks. */
const samplesPerSpan = 32;

export class RemoteClock {
  /** The minimum of arrival time minus send time (delay plus clock offset), in this window and the previous one. */
  #minDelay = Infinity;
  #minDelayBefore = Infinity;
  #samples = 0;

  /** Adds a sample: a message was sent at remote time `at`, and arrived at local time `now`. */
  learn(at: number, now: number): void {
    this.#minDelay = Math.min(this.#minDelay, now - at);
    if (++this.#samples < samplesPerSpan) return;
    this.#minDelayBefore = this.#minDelay;
    this.#minDelay = Infinity;
    this.#samples = 0;
  }

  /** Converts the remote time `at` to local time. The result is late by the minimum latency, usually a few ms. */
  read(at: number): number {
    return at + Math.min(this.#minDelay, this.#minDelayBefore);
  }
}
