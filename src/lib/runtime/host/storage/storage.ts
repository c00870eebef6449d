/**
 * Storage for a replica's durable state. Every implementation must keep these rules (tests/runtime/host/storage/storage-contract.ts):
 *
 * - `load` is called first, and once. An earlier `persist` is refused.
 * - Callbacks of `persist` come in the order of the calls, and never during a call.
 * - After a crash, a write is either complete or absent. After a refused write, all later ones are refused. So the disk
 *   always has the state after some prefix of the calls, and this prefix includes all acknowledged writes.
 */
import type { DurableState, Json, Write } from '#protocols/shared/contract/replica.ts';

/** The result of a write. `error` is a sentence that can be shown to the user. */
export type PersistOutcome = { readonly ok: true } | { readonly ok: false; readonly error: string };

export type LoadOutcome =
  | { readonly ok: true; readonly durable: DurableState }
  /**
   * `damaged`: the stored data is lost or changed. Never use the rest of it: a replica that forgot a vote could vote
   * twice. Its owner has to return with a new key.
   */
  | { readonly ok: false; readonly error: string; readonly damaged: boolean };

export interface Storage {
  /** The state after the last write, sorted by key in code unit order. */
  load(): Promise<LoadOutcome>;
  /**
   * `done` gets `ok` only once the writes would survive a crash of this process (and of the machine, if so configured).
   */
  persist(writes: readonly Write[], done: (outcome: PersistOutcome) => void): void;
  /** Later calls are refused; pending ones still get their answer. */
  close(): void;
}

/** Applies `writes` to `state` in order. A write to a range scans all keys. */
export function applyWrites(state: Map<string, Json>, writes: readonly Write[]): void {
  for (const write of writes) {
    if (write.type === 'put') {
      state.set(write.key, write.value);
      continue;
    }
    for (const key of state.keys()) {
      if (write.from <= key && key < write.to) state.delete(key);
    }
  }
}

/** The same records, sorted by key in code unit order. */
export function recordsInKeyOrder(state: ReadonlyMap<string, Json>): Map<string, Json> {
  return new Map([...state].sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** The data of a {@link MemoryStorage}, which survives a crash of the replica: pass it to the next one. */
export type MemoryDisk = Map<string, Json>;

/** Keeps the state in memory only. */
export class MemoryStorage implements Storage {
  readonly #disk: MemoryDisk;
  readonly #later: (run: () => void) => void;
  #state: 'new' | 'loaded' | 'closed' = 'new';

  /** @param later schedules a callback to run asynchronously, in order. Its delay is the latency of a write. */
  constructor(disk: MemoryDisk = new Map(), later: (run: () => void) => void = queueMicrotask) {
    this.#disk = disk;
    this.#later = later;
  }

  load(): Promise<LoadOutcome> {
    if (this.#state !== 'new') return Promise.resolve(loadRefusalOf(this.#state));
    this.#state = 'loaded';
    return Promise.resolve({ ok: true, durable: recordsInKeyOrder(this.#disk) });
  }

  persist(writes: readonly Write[], done: (outcome: PersistOutcome) => void): void {
    if (this.#state !== 'loaded') {
      const error = persistRefusalOf(this.#state);
      this.#later(() => done({ ok: false, error }));
      return;
    }
    // A copy through JSON shares no objects, like data that was read back from a disk.
    const copy = JSON.parse(JSON.stringify(writes)) as Write[];
    this.#later(() => {
      applyWrites(this.#disk, copy);
      done({ ok: true });
    });
  }

  close(): void {
    this.#state = 'closed';
  }
}

/** The answer of `load` when it is not the first call. */
export function loadRefusalOf(state: 'loaded' | 'closed'): LoadOutcome {
  const error =
    state === 'closed' ? 'This disk was closed.' : 'This disk was already read: open it again.';
  return { ok: false, error, damaged: false };
}

/** The answer of `persist` before `load` and after `close`. */
export function persistRefusalOf(state: 'new' | 'closed'): string {
  return state === 'closed'
    ? 'This disk was closed: nothing was written.'
    : 'This disk was not read yet: nothing was written.';
}
