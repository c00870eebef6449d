/** Recognises repetitions in a series of growing numbers. */
export class Deduplicator {
  readonly #seenNumbers = new Set<number>();
  readonly #windowSize: number;

  /** @param windowSize numbers this far below the newest no longer arrive, and are forgotten. */
  constructor(windowSize: number) {
    this.#windowSize = windowSize;
  }

  /** Whether `n` is new. */
  addIfNew(n: number): boolean {
    if (this.#seenNumbers.has(n)) return false;
    this.#seenNumbers.add(n);
    this.#seenNumbers.delete(n - this.#windowSize);
    return true;
  }
}
