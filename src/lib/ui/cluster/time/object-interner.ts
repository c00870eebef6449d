/**
 * Replaces equal parts of many values by one object. A picture of a room is mostly equal to the one before it, and
 * replicas hold the same entries, so a long history costs little memory.
 */
import { isPlainData, mapParts } from '#ui/base/kit/map-parts.ts';

/** The size of each of the cache's two generations. The older one is dropped when the newer one is full. */
const generationMax = 4_096;

interface Shared {
  readonly id: number;
  readonly value: object;
}

export class ObjectInterner {
  /** The interned objects of both generations, keyed by a serialisation of their fields. */
  #newer = new Map<string, Shared>();
  #older = new Map<string, Shared>();
  /** Objects that were seen before, so that unchanged parts need no work. */
  readonly #cache = new WeakMap<object, Shared>();
  #nextId = 1;

  /** Returns an equal value that reuses the parts of earlier values. Its plain data must be immutable. */
  share<T extends object>(value: T): T {
    return this.#of(value).value as T;
  }

  #of(value: object): Shared {
    const cache = this.#cache.get(value);
    if (cache) return cache;
    // An instance of a class equals only itself.
    if (!isPlainData(value)) {
      const unique = { id: this.#nextId++, value };
      this.#cache.set(value, unique);
      return unique;
    }
    let text = Array.isArray(value) ? '[' : `{${Object.keys(value).join()}}`;
    const same = mapParts(value, (part) => {
      if (typeof part === 'object' && part !== null) {
        const shared = this.#of(part);
        text += `#${shared.id},`;
        return shared.value;
      }
      // The length keeps a string from passing for several fields.
      text += typeof part === 'string' ? `"${part.length}:${part}` : `${String(part)},`;
      return part;
    });
    const shared = this.#find(text) ?? { id: this.#nextId++, value: same };
    this.#store(text, shared);
    this.#cache.set(value, shared);
    this.#cache.set(shared.value, shared);
    return shared;
  }

  #find(text: string): Shared | undefined {
    return this.#newer.get(text) ?? this.#older.get(text);
  }

  #store(text: string, shared: Shared): void {
    this.#newer.set(text, shared);
    if (this.#newer.size < generationMax) return;
    this.#older = this.#newer;
    this.#newer = new Map();
  }
}
