/** Caches good signatures, so that a statement that comes alone and then inside others is verified only once. */

export interface RecentBounds {
  /** Cached keys; a new one replaces the oldest. */
  readonly keysMax: number;
  /** Cached signatures per key, so that a liar with many signatures displaces only its own. */
  readonly signaturesMax: number;
  /** Longer texts are not cached: they are rare, and a liar could fill the memory with them. */
  readonly charactersMax: number;
}

export class RecentSignatures {
  readonly #bounds: RecentBounds;
  /** The full signed text by key and signature: a known signature with another text proves nothing. */
  readonly #byKey = new Map<string, Map<string, string>>();

  constructor(bounds: RecentBounds) {
    this.#bounds = bounds;
  }

  get size(): number {
    return [...this.#byKey.values()].reduce((sum, { size }) => sum + size, 0);
  }

  has(key: string, signature: string, text: string): boolean {
    return this.#byKey.get(key)?.get(signature) === text;
  }

  add(key: string, signature: string, text: string): void {
    const { keysMax, signaturesMax, charactersMax } = this.#bounds;
    if (text.length > charactersMax) return;
    let ofKey = this.#byKey.get(key);
    if (!ofKey) {
      if (this.#byKey.size >= keysMax) forgetOldest(this.#byKey);
      this.#byKey.set(key, (ofKey = new Map()));
    }
    if (ofKey.size >= signaturesMax) forgetOldest(ofKey);
    ofKey.set(signature, text);
  }
}

function forgetOldest(map: Map<string, unknown>): void {
  const [oldest] = map.keys();
  if (oldest !== undefined) map.delete(oldest);
}
