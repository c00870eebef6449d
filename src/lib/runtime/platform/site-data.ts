/**
 * Small values that a page stores in its browser, outside the disks of its seats. A browser may refuse them at any
 * moment: because of a setting or a private window, when space runs out, or when its owner clears the site's data.
 * Refused values last as long as the page. Only this file uses `localStorage` and `sessionStorage`, because where they
 * are refused, even naming them throws.
 */
import type { KeyValueStorage } from './platform.ts';

class FallbackStorage implements KeyValueStorage {
  readonly #storage: () => Storage;
  /** An in-memory fallback for the values that the browser refused to store. */
  readonly #refused = new Map<string, string>();

  constructor(storage: () => Storage) {
    this.#storage = storage;
  }

  get(key: string): string | null {
    return this.#refused.get(key) ?? this.#tryStorage((storage) => storage.getItem(key));
  }

  set(key: string, value: string): boolean {
    this.#refused.delete(key);
    const taken = this.#tryStorage((storage) => (storage.setItem(key, value), true));
    if (!taken) this.#refused.set(key, value);
    return taken ?? false;
  }

  drop(key: string): void {
    this.#refused.delete(key);
    this.#tryStorage((storage) => storage.removeItem(key));
  }

  keys(): string[] {
    return [
      ...this.#refused.keys(),
      ...(this.#tryStorage((storage) => Object.keys(storage)) ?? []),
    ];
  }

  #tryStorage<T>(operation: (storage: Storage) => T): T | null {
    try {
      return operation(this.#storage());
    } catch {
      return null;
    }
  }
}

/** Values of this browser, shared by all its tabs. */
export const browserStorage = new FallbackStorage(() => localStorage);

/** Values of this tab. They survive a reload, and a duplicated tab starts with a copy. */
export const tabStorage = new FallbackStorage(() => sessionStorage);

/** A channel between this browser's tabs; `null` if the browser refuses it. */
export function openBroadcastChannel(name: string): BroadcastChannel | null {
  try {
    return new BroadcastChannel(name);
  } catch {
    return null;
  }
}
