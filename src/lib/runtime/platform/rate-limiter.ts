/**
 * A rate limit in units of time (the generic cell rate algorithm). Each use costs the milliseconds that it would take
 * at the allowed rate, and a user may be `burstMs` ahead of the clock.
 */
export class RateLimiter {
  readonly #burstMs: number;
  #paidUntil = -Infinity;

  constructor(burstMs: number) {
    this.#burstMs = burstMs;
  }

  /** Whether one more use is allowed, whatever it costs. */
  isOpen(nowMs: number): boolean {
    return this.#paidUntil - nowMs < this.#burstMs;
  }

  spend(costMs: number, nowMs: number): void {
    this.#paidUntil = Math.max(this.#paidUntil, nowMs) + costMs;
  }

  /** Spends `costMs` and returns `true`, if a use is allowed. */
  trySpend(costMs: number, nowMs: number): boolean {
    if (!this.isOpen(nowMs)) return false;
    this.spend(costMs, nowMs);
    return true;
  }
}
