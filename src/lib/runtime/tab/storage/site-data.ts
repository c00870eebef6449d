/**
 * Small values that a page stores in its browser, outside the disks of its seats. A browser may refuse them at any
 * moment: because of a setting or a private window, when space runs out, or when its owner clears the site's data.
 * Refused values last as long as the page. Only this file uses `localStorage` and `sessionStorage`, because where they
 * are refused, even naming them throws.
 */
import type { KeyValueStorage } from '#runtime/platform/platform.ts';

class StoredNotes implements KeyValueStorage {
  readonly #storage: () => Storage;
  /** Values that the browser refused. */
  readonly #refused = new Map<string, string>();

  constructor(storage: () => Storage) {
    this.#storage = storage;
  }

  get(key: string): string | null {
    return this.#refused.get(key) ?? this.#ask((storage) => storage.getItem(key));
  }

  set(key: string, value: string): boolean {
    this.#refused.delete(key);
    const taken = this.#ask((storage) => (storage.setItem(key, value), true));
    if (!taken) this.#refused.set(key, value);
    return taken ?? false;
  }

  drop(key: string): void {
    this.#refused.delete(key);
    this.#ask((storage) => storage.removeItem(key));
  }

  keys(): string[] {
    return [...this.#refused.keys(), ...(this.#ask((storage) => Object.keys(storage)) ?? [])];
  }

  #ask<T>(question: (storage: Storage) => T): T | null {
    try {
      return question(this.#storage());
    } catch {
      return null;
    }
  }
}

/** Values of this browser, shared by all its tabs. */
export const browserStorage = new StoredNotes(() => localStorage);

/** Values of this tab. They survive a reload, and a duplicated tab starts with a copy. */
export const tabStorage = new StoredNotes(() => sessionStorage);

/** A channel between this browser's tabs; `null` if the browser refuses it. */
export function openChannel(name: string): BroadcastChannel | null {
  try {
    return new BroadcastChannel(name);
  } catch {
    return null;
  }
}
