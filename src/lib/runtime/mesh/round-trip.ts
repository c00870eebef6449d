/** Measures the round-trip time of a link. Every ping tests liveness, but only some are timed. */
import type { Clock } from '#runtime/platform/clock.ts';
import { meshLimits } from './limits.ts';

const samplesMax = 3;

export class RoundTripMeter {
  #ping: { readonly id: number; readonly at: number } | null = null;
  #asked = 0;
  #askedAt = -Infinity;
  /** The newest ping that was answered. */
  #answered = 0;
  /** When the link was made, or last measured. */
  #measuredAt: number;
  /** The latest round-trip times, the newest last. */
  #samples: readonly number[] = [];
  readonly #clock: Clock;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#measuredAt = clock.now();
  }

  /** The latest round-trip time; `null` before the first answer. */
  get ms(): number | null {
    return this.#samples.at(-1) ?? null;
  }

  /** The shortest of the latest round trips, so that one lost packet does not count; `null` before the second answer. */
  get usualMs(): number | null {
    return this.#samples.length < 2 ? null : Math.min(...this.#samples);
  }

  /** Whether the next ping would be timed, and {@link usualMs} needs it. */
  get needsSample(): boolean {
    return this.usualMs === null && !this.isMeasuring;
  }

  /** How long the timed ping has waited for its pong; 0 if there is none. */
  get pingAgeMs(): number {
    return this.#ping ? this.#clock.now() - this.#ping.at : 0;
  }

  /** Whether it is time to measure again, in a room of this size. */
  isDue(size: 'small' | 'large'): boolean {
    const { roundTripEveryMs, heartbeatMs, slowRoundTripMs } = meshLimits;
    const { ms } = this;
    // The first measurement waits too: when a room starts, its links have more important things to send.
    const everyMs =
      ms === null ? heartbeatMs.small : roundTripEveryMs[ms > slowRoundTripMs ? 'small' : size];
    return this.#clock.now() - this.#measuredAt >= everyMs && !this.isMeasuring;
  }

  /** Notes that a ping is sent. Returns its number. */
  ask(): number {
    const id = ++this.#asked >>> 0;
    this.#askedAt = this.#clock.now();
    this.#ping ??= { id, at: this.#askedAt };
    return id;
  }

  hasAnswered(id: number): boolean {
    return this.#answered >= id;
  }

  /** Records a pong. It updates the round-trip time only if it answers the ping that is being timed. */
  answer(id: number): void {
    this.#answered = Math.max(this.#answered, id);
    // Pongs come in order, so the timed one is lost.
    if (this.#ping && this.#ping.id < id && id <= this.#asked) this.#ping = null;
    if (this.#ping?.id !== id) return;
    this.#measuredAt = this.#clock.now();
    this.#samples = [...this.#samples, this.#measuredAt - this.#ping.at].slice(-samplesMax);
    this.#ping = null;
  }

  /** Whether a timed ping still awaits its pong. After a long wait another ping is due, which shows if that one is lost. */
  get isMeasuring(): boolean {
    return this.#ping !== null && this.#clock.now() - this.#askedAt <= meshLimits.downAfterMs;
  }
}
