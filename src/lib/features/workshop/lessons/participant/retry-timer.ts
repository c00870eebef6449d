/** Simulates an application that times out, and retries its command as a new request. */

/** A timeout for the latest attempt to send one command. */
export class RetryTimer {
  #due: { leftMs: number; readonly retry: () => void } | null = null;

  /**
   * Starts the timeout of a new attempt, and cancels the previous one. Calls `retry` after `timeoutMs`.
   * @returns a function to call when this attempt is answered. It does nothing once a later attempt has begun
   */
  watch(timeoutMs: number, retry: () => void): () => void {
    const due = { leftMs: timeoutMs, retry };
    this.#due = due;
    return () => {
      if (this.#due === due) this.stop();
    };
  }

  stop(): void {
    this.#due = null;
  }

  /** Advances the timer by `ms`, and calls the retry callback if the timeout has expired. */
  tick(ms: number): void {
    const due = this.#due;
    if (!due) return;
    due.leftMs -= ms;
    if (due.leftMs > 0) return;
    this.stop();
    due.retry();
  }
}
