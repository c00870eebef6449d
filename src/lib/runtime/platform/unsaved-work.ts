/** Lists the work of a page that the browser has refused to store. Every screen shows this list. */

export interface WorkDescription {
  /** Completes the sentence “This browser does not save …”. */
  readonly label: string;
  /** Downloads the work. Absent if this kind of work has no file. */
  readonly saveFile?: (() => void) | undefined;
  /** A sentence that says where to save the work, if that takes more than one press. */
  readonly advice?: string;
}

/** A room's chronicle, its recordings and its signed statements. */
export const runWork: WorkDescription = {
  label: 'the run',
  advice: 'To keep the run, save it under “Recording” in the room’s menu.',
};

export interface RefusedWork extends WorkDescription {
  /** Tries the write again. Absent if its writer does so by itself. */
  readonly retry?: () => void;
  /** Whether the browser asks before the tab closes. Not for a room's work, because a room may reload its page. */
  readonly asksBeforeClosing?: boolean;
}

export class UnsavedWork {
  readonly #byKey = new Map<string, RefusedWork>();
  readonly #listeners = new Set<() => void>();

  get all(): readonly RefusedWork[] {
    return [...this.#byKey.values()];
  }

  has(key: string): boolean {
    return this.#byKey.has(key);
  }

  /** Records the outcome of a write to `key`: the refused work, or `null` if it is stored. */
  report(key: string, refused: RefusedWork | null): void {
    const wasRefused = this.has(key);
    if (refused) this.#byKey.set(key, refused);
    else this.#byKey.delete(key);
    if (wasRefused !== this.has(key)) for (const listener of this.#listeners) listener();
  }

  clear(): void {
    for (const key of this.#byKey.keys()) this.report(key, null);
  }

  retry(): void {
    for (const work of this.all) work.retry?.();
  }

  /** Calls `listener` when work enters or leaves the list. */
  listen(listener: () => void): void {
    this.#listeners.add(listener);
  }
}
