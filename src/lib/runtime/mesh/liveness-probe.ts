/** Checks whether the network stack at the other end of a silent link still answers. If so, its page is only slow. */
import type { Clock } from '#runtime/platform/clock.ts';
import type { Channel } from './channel.ts';
import { meshLimits } from './limits.ts';

export class LivenessProbe {
  #count: number | null = null;
  #answeredAt = -Infinity;
  #isPolling = false;
  readonly #clock: Clock;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Whether the peer's count of ICE responses has grown within the last {@link meshLimits.livenessFreshMs}. */
  get isAlive(): boolean {
    return this.#clock.now() - this.#answeredAt < meshLimits.livenessFreshMs;
  }

  /** Reads the channel's count of ICE responses. `isAlive` needs two readings, some seconds apart. */
  poll(channel: Channel): void {
    if (this.#isPolling || !channel.iceResponses) return;
    this.#isPolling = true;
    void channel.iceResponses().then((count) => {
      this.#isPolling = false;
      if (count === null) return;
      if (this.#count !== null && count > this.#count) this.#answeredAt = this.#clock.now();
      this.#count = count;
    });
  }
}
