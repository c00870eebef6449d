/**
 * Small values that a page stores in its browser, outside the disks of its seats. A browser may refuse them at any
 * moment: because of a setting or a private window, when space runs out, or when its owner clears the site's data.
 * A refused value lasts as long as the page, or until another tab stores a newer one. Only this file uses `localStorage`
 * and `sessionStorage`, because where they are refused, even naming them throws.
 */
import type { KeyValueStorage } from './platform.ts';
import { UnsavedWork } from './unsaved-work.ts';

class FallbackStorage implements KeyValueStorage {
  readonly #storage: () => Storage;
  /** The values that the browser refused to store, each with the stored value that it was to replace. */
  readonly #refused = new Map<string, { value: string; replaced: string | null }>();

  constructor(storage: () => Storage) {
    this.#storage = storage;
  }

  get(key: string): string | null {
    const stored = this.#stored(key);
    if (stored !== null && stored !== this.#refused.get(key)?.replaced) this.#refused.delete(key);
    return this.#refused.get(key)?.value ?? stored;
  }

  set(key: string, value: string): boolean {
    const isTaken = this.trySet(key, value);
    if (!isTaken) this.#refused.set(key, { value, replaced: this.#stored(key) });
    return isTaken;
  }

  /** Like {@link set}, but a refusal changes nothing. */
  trySet(key: string, value: string): boolean {
    const isTaken = this.#tryStorage((storage) => (storage.setItem(key, value), true)) ?? false;
    if (isTaken) this.#refused.delete(key);
    return isTaken;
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

  #stored(key: string): string | null {
    return this.#tryStorage((storage) => storage.getItem(key));
  }

  #tryStorage<T>(operation: (storage: Storage) => T): T | null {
    try {
      return operation(this.#storage());
    } catch {
      return null;
    }
  }
}

/** Also remembers the values that this page has used: WebKit loses `sessionStorage` with its storage process. */
class TabStorage extends FallbackStorage {
  readonly used = new Map<string, string>();

  override get(key: string): string | null {
    const value = super.get(key);
    if (value !== null) this.used.set(key, value);
    return value;
  }

  override set(key: string, value: string): boolean {
    this.used.set(key, value);
    return super.set(key, value);
  }

  override drop(key: string): void {
    this.used.delete(key);
    super.drop(key);
  }
}

/** Values of this browser, shared by all its tabs. */
export const browserStorage = new FallbackStorage(() => localStorage);

/** Values of this tab. They survive a reload, and a duplicated tab starts with a copy. */
export const tabStorage = new TabStorage(() => sessionStorage);

export const unsavedWork = new UnsavedWork();

/** Marks a window's name that holds the values of {@link tabStorage}. The name outlasts a reload without any storage. */
const namePrefix = 'synod-tab?';

export function isReloaded(): boolean {
  const [load] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  return load?.type === 'reload';
}

export function reloadWithTabStorage(): void {
  window.name = namePrefix + new URLSearchParams([...tabStorage.used]).toString();
  location.reload();
}

/** Takes the values that {@link reloadWithTabStorage} has left. Call it before anything reads them. */
export function restoreTabStorage(): void {
  const { name } = window;
  if (!name.startsWith(namePrefix)) return;
  window.name = '';
  // Another site can choose the name of a window that it opens, but cannot reload that window.
  if (!isReloaded()) return;
  for (const [key, value] of new URLSearchParams(name.slice(namePrefix.length)))
    tabStorage.set(key, value);
}

/** A channel between this browser's tabs; `null` if the browser refuses it. */
export function openBroadcastChannel(name: string): BroadcastChannel | null {
  try {
    return new BroadcastChannel(name);
  } catch {
    return null;
  }
}
