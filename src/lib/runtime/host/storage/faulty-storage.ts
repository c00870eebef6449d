/**
 * Wraps the real disk to make it slow, or to make it lie: acknowledge writes that are only cached in memory. It works
 * the same for every protocol, in a tab and in the simulator. A crash of the replica really loses the cache.
 * Writes complete in order, each under the fault that was set when it was issued. When the disk stops lying, it flushes
 * the cache in one atomic write, before any later write. So the real disk always holds a prefix of the writes.
 */
import type { DiskFault } from '#protocols/shared/contract/disk-fault.ts';
import type { DurableState, Write } from '#protocols/shared/contract/replica.ts';
import { DiskCache, storedLogIndexOf, type LogSummary, type UnstoredWrites } from './disk-cache.ts';
import { applyWrites, type PersistOutcome, type Storage } from './storage.ts';

/** A disk that has been loaded. */
export type LoadedStorage = Pick<Storage, 'persist'>;

export interface FaultyStorageOptions {
  readonly real: LoadedStorage;
  /** Calls `run` asynchronously after `ms` of real time. An injected clock drift does not change a disk's speed. */
  readonly after: (ms: number, run: () => void) => void;
  /** The replica's log now. */
  readonly log: () => LogSummary;
  /** Called before the first cached write is acknowledged, and when the real disk has all cached writes. */
  readonly onCacheChange?: () => void;
}

type Job =
  | {
      readonly type: 'write';
      readonly writes: readonly Write[];
      readonly fault: DiskFault;
      readonly done: (outcome: PersistOutcome) => void;
    }
  | { readonly type: 'flush' };

export class FaultyStorage implements LoadedStorage {
  readonly #options: FaultyStorageOptions;
  #fault: DiskFault = null;
  #cache = new DiskCache();
  /** The queue of writes and flushes. The first job is in progress. */
  readonly #jobs: Job[] = [];
  /** Ends the delay of the slow write that is under way, if there is one. */
  #endDelay: (() => void) | null = null;
  /** The real disk's first error. All later writes fail with it, even if the disk is set to lie. */
  #refusal: PersistOutcome | null = null;
  /** The replica's log at the time when the disk began to lie. */
  #stored: LogSummary = { log: [], lastIndex: 0 };

  constructor(options: FaultyStorageOptions) {
    this.#options = options;
  }

  /** Whether a write is under way. */
  get isBusy(): boolean {
    return this.#jobs.length > 0;
  }

  /** How many acknowledged writes exist only in memory. */
  get cachedWrites(): number {
    return this.#cache.count;
  }

  /** The acknowledged writes that a crash would lose now; `null` if there are none. */
  get unstored(): UnstoredWrites | null {
    const writes = this.#cache.count;
    if (writes === 0) return null;
    return { writes, storedIndex: storedLogIndexOf(this.#stored, this.#options.log()) };
  }

  /** The state that the replica believes is durable: the real disk's state, `real`, plus the cached writes. */
  claimed(real: DurableState): DurableState {
    if (this.#cache.count === 0) return real;
    const records = new Map(real);
    applyWrites(records, this.#cache.writes);
    return records;
  }

  /** Call it once the replica has loaded its log. A lying disk records that log as the part that is really stored. */
  started(): void {
    if (this.#fault?.type === 'lying') this.#noteStored();
  }

  setFault(fault: DiskFault): void {
    const wasLying = this.#fault?.type === 'lying';
    this.#fault = fault;
    if (fault?.type === 'lying' && !wasLying) this.#noteStored();
    if (fault?.type !== 'lying' && wasLying) this.#add({ type: 'flush' });
    if (fault?.type !== 'slow') this.#endDelay?.();
  }

  persist(writes: readonly Write[], done: (outcome: PersistOutcome) => void): void {
    this.#add({ type: 'write', writes, fault: this.#fault, done });
  }

  #noteStored(): void {
    const { log, lastIndex } = this.#options.log();
    this.#stored = { log: [...log], lastIndex };
  }

  #add(job: Job): void {
    if (this.#jobs.push(job) === 1) this.#begin(job);
  }

  #begin(job: Job): void {
    const refusal = this.#refusal;
    if (refusal) return this.#options.after(0, () => this.#finish(refusal));
    if (job.type === 'flush') return this.#flush();
    const { writes, fault } = job;
    const write = () => this.#options.real.persist(writes, (outcome) => this.#finish(outcome));
    if (fault === null) write();
    else if (fault.type === 'slow') this.#delay(fault.writeMs, write);
    else this.#writeToCache(writes);
  }

  #delay(ms: number, then: () => void): void {
    const end = (): void => {
      if (this.#endDelay !== end) return;
      this.#endDelay = null;
      then();
    };
    this.#endDelay = end;
    this.#options.after(ms, end);
  }

  #writeToCache(writes: readonly Write[]): void {
    this.#cache.add(writes);
    if (this.#cache.count === 1) this.#options.onCacheChange?.();
    this.#options.after(0, () => this.#finish({ ok: true }));
  }

  #flush(): void {
    if (this.#cache.count === 0) return this.#finish({ ok: true });
    this.#options.real.persist(this.#cache.writes, (outcome) => {
      if (outcome.ok) {
        this.#cache = new DiskCache();
        this.#options.onCacheChange?.();
      }
      this.#finish(outcome);
    });
  }

  #finish(outcome: PersistOutcome): void {
    if (!outcome.ok) this.#refusal = outcome;
    const job = this.#jobs.shift();
    const [next] = this.#jobs;
    if (next) this.#begin(next);
    if (job?.type === 'write') job.done(outcome);
  }
}
