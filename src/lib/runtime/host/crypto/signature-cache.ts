/** Caches good signatures, so that a statement that comes alone and then inside others is verified only once. */
import { BoundedMap } from '#protocols/shared/kit/collections/bounded-map.ts';

export interface SignatureCacheBounds {
  /** The most public keys in the cache. A new key evicts the oldest. */
  readonly keysMax: number;
  /** Cached signatures per key, so that a liar with many signatures displaces only its own. */
  readonly signaturesMax: number;
  /** Longer texts are not cached: they are rare, and a liar could fill the memory with them. */
  readonly charactersMax: number;
}

export class SignatureCache {
  readonly #bounds: SignatureCacheBounds;
  /** The signed texts, by public key and then by signature. A cache hit requires the whole text to match. */
  readonly #byKey: BoundedMap<string, BoundedMap<string, string>>;

  constructor(bounds: SignatureCacheBounds) {
    this.#bounds = bounds;
    this.#byKey = new BoundedMap(bounds.keysMax);
  }

  get size(): number {
    return [...this.#byKey.values()].reduce((sum, { size }) => sum + size, 0);
  }

  has(key: string, signature: string, text: string): boolean {
    return this.#byKey.get(key)?.get(signature) === text;
  }

  add(key: string, signature: string, text: string): void {
    const { signaturesMax, charactersMax } = this.#bounds;
    if (text.length > charactersMax) return;
    const ofKey = this.#byKey.get(key) ?? new BoundedMap<string, string>(signaturesMax);
    this.#byKey.set(key, ofKey);
    ofKey.set(signature, text);
  }
}
