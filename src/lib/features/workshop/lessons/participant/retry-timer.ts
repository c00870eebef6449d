/** An application that gives up waiting for an answer, and makes a new request for the same command. */

/** Watches the newest attempt of one command. */
export class RetryTimer {
  #due: { leftMs: number; readonly retry: () => void } | null = null;

  /**
   * Calls `retry` after `timeoutMs`. Replaces the attempt that it watched before.
   *
   * @returns the function to call when this attempt is answered. For an earlier attempt it does nothing: nobody waits
   *   for that answer any more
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

  /** @param ms the time since the last call */
  tick(ms: number): void {
    const due = this.#due;
    if (!due) return;
    due.leftMs -= ms;
    if (due.leftMs > 0) return;
    this.stop();
    due.retry();
  }
}
