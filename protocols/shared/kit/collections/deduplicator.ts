/** Recognises repetitions in a series of growing numbers. */
export class Deduplicator {
  readonly #seen = new Set<number>();
  readonly #windowSize: number;

  /** @param windowSize numbers this far below the newest no longer arrive, and are forgotten. */
  constructor(windowSize: number) {
    this.#windowSize = windowSize;
  }

  /** Whether `n` is new. */
  admit(n: number): boolean {
    if (this.#seen.has(n)) return false;
    this.#seen.add(n);
    this.#seen.delete(n - this.#windowSize);
    return true;
  }
}
