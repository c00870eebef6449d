/**
 * The one way to keep a person's work in the browser. A change applies to what is stored now, and other tabs follow.
 * If the browser refuses a write, the page says so at once. The refused text then waits in the tab's storage, which has
 * its own quota and survives a reload, until a later write succeeds.
 */
import { untrack } from 'svelte';
import { SvelteMap } from 'svelte/reactivity';
import * as v from 'valibot';
import { browserStorage, tabStorage, unsavedWork } from '#runtime/platform/site-data.ts';
import type { RefusedWork } from '#runtime/platform/unsaved-work.ts';

export interface WorkKind<T> {
  /** Completes the sentence “This browser does not save …”. */
  readonly label: string;
  /** With `looseObject`, the fields of a newer Synod outlast a change. */
  readonly schema: v.GenericSchema<unknown, T>;
  /** The value while nothing readable is stored. */
  readonly blank: T;
  /** Whether the work belongs to one tab. Otherwise all tabs share it. */
  readonly isOfTab?: boolean;
  /** Joins two values that two tabs have made from `base`, unaware of each other. Without it, `newer` wins. */
  readonly merge?: (newer: T, older: T, base: T) => T;
  readonly saveFile?: ((value: T) => void) | undefined;
}

/** In the tab's storage: the stored text from which a refused one was made. It is empty if there was none. */
const basePrefix = 'synod-base/';
/** Stored texts that this Synod could not read in full, and had to replace. */
const unreadablePrefix = 'synod-unreadable/';
const probeKey = 'synod-probe';
const probeLength = 1_000;

/** State without a rune, because the build imports this file without Svelte's compiler. */
const state = new SvelteMap([['revision', 0]]);

/** Grows whenever any work may have changed. A screen that has read it is drawn again then. */
const readRevision = (): number => state.get('revision') ?? 0;

/** Makes the screens read their work again. */
export const refreshWork = (): void =>
  void untrack(() => state.set('revision', readRevision() + 1));

unsavedWork.listen(refreshWork);

/** Follows a write of another tab. */
export function onStorageEvent({ key, newValue }: Pick<StorageEvent, 'key' | 'newValue'>): void {
  if (key === probeKey) return;
  // *Forget me* also makes room, but nothing must be stored because of that.
  if (newValue !== null) unsavedWork.retry();
  refreshWork();
}

/** The work that the browser has refused. Reactive. */
export function refusedWork(): readonly RefusedWork[] {
  readRevision();
  return unsavedWork.all;
}

/** Whether all work is stored, and the browser takes more. A screen promises nothing without it. Reactive. */
export function isWorkKept(): boolean {
  if (refusedWork().length > 0) return false;
  const hasRoom = browserStorage.trySet(probeKey, ' '.repeat(probeLength));
  browserStorage.drop(probeKey);
  return hasRoom;
}

/** The keys of all work that begin with `prefix`, stored or refused. Reactive. */
export function workKeys(prefix: string): readonly string[] {
  readRevision();
  const keys = new Set([...browserStorage.keys(), ...tabStorage.keys()]);
  return [...keys].filter((key) => key.startsWith(prefix));
}

/** Deletes the refused work that waits in this tab. */
export function forgetRefusedWork(): void {
  for (const key of workKeys(basePrefix)) dropRefused(key.slice(basePrefix.length));
  unsavedWork.clear();
  refreshWork();
}

/** The schema of a list in which a damaged item leaves the others alone. */
export function readableItems<T>(item: v.GenericSchema<unknown, T>): v.GenericSchema<unknown, T[]> {
  return v.pipe(
    v.fallback(v.array(v.fallback(v.nullable(item), null)), []),
    v.transform((items) => items.filter((one) => one !== null)),
  );
}

export class StoredWork<T> {
  readonly #key: string;
  readonly #kind: WorkKind<T>;
  /** What this object has last read or written, and so what its screen shows. */
  #shown: { readonly revision: number; readonly text: string | null; readonly value: T } | null =
    null;

  constructor(key: string, kind: WorkKind<T>) {
    this.#key = key;
    this.#kind = kind;
    // The page before a reload has left refused work. Svelte allows no write while it builds a screen.
    if (this.#refusedText !== null && !unsavedWork.has(key)) queueMicrotask(() => this.#retry());
  }

  /** Reactive. */
  get value(): T {
    const revision = readRevision();
    if (this.#shown?.revision !== revision) {
      const text = this.#refusedText ?? this.#storedText;
      const value = this.#shown?.text === text ? this.#shown.value : this.#read(text);
      this.#shown = { revision, text, value };
    }
    return this.#shown.value;
  }

  /** Whether the browser has stored {@link value}. Reactive. */
  get isSaved(): boolean {
    readRevision();
    return this.#refusedText === null && !unsavedWork.has(this.#key);
  }

  /** Applies `update` to what is stored now. `null` deletes the work. */
  change(update: (now: T) => T): void {
    untrack(() => {
      const now = this.#now();
      const value = update(now);
      if (value !== now || !this.isSaved) this.#write(value);
    });
  }

  /** Stores `value`, which an editor has made from {@link value}. If this tab has missed a write, the two are merged. */
  replace(value: T): void {
    const shown = this.#shown;
    this.change((now) =>
      shown && textOf(now) !== textOf(shown.value) ? this.#merge(value, now, shown.value) : value,
    );
  }

  get #storedText(): string | null {
    return (this.#kind.isOfTab ? tabStorage : browserStorage).get(this.#key);
  }

  get #refusedText(): string | null {
    return this.#kind.isOfTab ? null : tabStorage.get(this.#key);
  }

  /** The stored value, with the changes of this tab that the browser has refused. */
  #now(): T {
    const stored = this.#storedText;
    const refused = this.#refusedText;
    const base = tabStorage.get(basePrefix + this.#key);
    if (refused === null || stored === null || stored === base)
      return this.#read(refused ?? stored);
    return this.#merge(this.#read(stored), this.#read(refused), this.#read(base));
  }

  #merge(newer: T, older: T, base: T): T {
    return this.#kind.merge?.(newer, older, base) ?? newer;
  }

  #read(text: string | null): T {
    const parsed = v.safeParse(this.#kind.schema, dataOf(text));
    return parsed.success ? parsed.output : this.#kind.blank;
  }

  #retry(): void {
    this.change((now) => now);
  }

  #write(value: T): void {
    const { label, saveFile, isOfTab } = this.#kind;
    const text = textOf(value);
    const isStored = isOfTab ? this.#storeInTab(text) : this.#storeInBrowser(text);
    const refused = {
      label,
      saveFile: saveFile && (() => saveFile(this.#now())),
      retry: () => this.#retry(),
      asksBeforeClosing: saveFile !== undefined,
    };
    unsavedWork.report(this.#key, isStored ? null : refused);
    refreshWork();
    this.#shown = { revision: readRevision(), text, value };
  }

  #storeInTab(text: string | null): boolean {
    if (text !== null) return tabStorage.set(this.#key, text);
    tabStorage.drop(this.#key);
    return true;
  }

  #storeInBrowser(text: string | null): boolean {
    const key = this.#key;
    const stored = this.#storedText;
    if (text === null) browserStorage.drop(key);
    else if (!this.#keepUnreadable(stored) || !browserStorage.trySet(key, text)) {
      tabStorage.set(key, text);
      tabStorage.set(basePrefix + key, stored ?? '');
      return false;
    }
    dropRefused(key);
    return true;
  }

  /** Copies a damaged or newer text to a key of its own. Returns whether it may be overwritten now. */
  #keepUnreadable(text: string | null): boolean {
    if (!text || includes(this.#read(text), dataOf(text))) return true;
    const prefix = `${unreadablePrefix}${this.#key}/`;
    const copies = workKeys(prefix).map((key) => browserStorage.get(key));
    return copies.includes(text) || browserStorage.trySet(prefix + copies.length, text);
  }
}

function dropRefused(key: string): void {
  tabStorage.drop(key);
  tabStorage.drop(basePrefix + key);
}

/** A string is stored as it is, and any other value as JSON. */
function textOf(value: unknown): string | null {
  return value === null || typeof value === 'string' ? value : JSON.stringify(value);
}

function dataOf(text: string | null): unknown {
  try {
    return JSON.parse(text ?? 'null');
  } catch {
    return text;
  }
}

/** Whether `whole` has every field of `part`, with the same value. */
function includes(whole: unknown, part: unknown): boolean {
  if (typeof part !== 'object' || part === null) return whole === part;
  if (typeof whole !== 'object' || whole === null) return false;
  return Object.entries(part).every(([field, value]) => includes(Reflect.get(whole, field), value));
}
