/** Bounds a collection by evicting its oldest entries. */

/**
 * Which entry is the oldest. Reading never changes the order.
 * - `insertion`: the one whose key was added first. A key that is set again keeps its place, as in a `Map`.
 * - `write`: the one that was set longest ago. A key that is set again becomes the newest.
 */
export type EvictionOrder = 'insertion' | 'write';

/** A `Map` that evicts its oldest entry when `set` takes it above its limit. It iterates from the oldest to the newest. */
export class BoundedMap<K, V> extends Map<K, V> {
  readonly #sizeMax: number;
  readonly #evictionOrder: EvictionOrder;

  /** @param sizeMax the number of entries that it keeps, at least 1 */
  constructor(sizeMax: number, order: EvictionOrder = 'insertion') {
    super();
    this.#sizeMax = sizeMax;
    this.#evictionOrder = order;
  }

  override set(key: K, value: V): this {
    if (this.#evictionOrder === 'write') this.delete(key);
    super.set(key, value);
    evictOldest(this, this.#sizeMax);
    return this;
  }
}

/**
 * Deletes the first entries of a `Map` or a `Set` until at most `sizeMax` are left. Returns them, oldest first, as
 * `entries()` gives them.
 *
 * Prefer {@link BoundedMap}. This is for a set, for the state of a core, which is plain data, and for a caller that must
 * clean up after an evicted entry.
 */
export function evictOldest<K, V>(
  collection: { readonly size: number; entries(): Iterable<[K, V]>; delete(key: K): boolean },
  sizeMax: number,
): [key: K, value: V][] {
  const evicted: [K, V][] = [];
  if (collection.size <= sizeMax) return evicted;
  for (const entry of collection.entries()) {
    collection.delete(entry[0]);
    evicted.push(entry);
    if (collection.size <= sizeMax) break;
  }
  return evicted;
}
