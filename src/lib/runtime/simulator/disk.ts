/**
 * A machine's disk. A write takes time, and a crash meanwhile loses it, tears it, or lets it complete. A torn write
 * fails its checksum, so all its records are dropped, as in the journal of a tab.
 */
import type { DurableState, Json, Write } from '#protocols/shared/contract/replica.ts';
import type { ScriptWorld } from '#protocols/shared/checking/schedule.ts';
import type { LoadedStorage } from '#runtime/host/storage/faulty-storage.ts';
import { applyWrites, type PersistOutcome } from '#runtime/host/storage/storage.ts';
import type { FaultCounts } from './faults/counts.ts';
import type { EventQueue } from './event-queue.ts';
import type { SeededRandom } from './random.ts';

/** The effect of a crash on a pending write. */
export type PendingWriteOutcome = 'lost' | 'torn' | 'kept';

export class SimulatedDisk implements LoadedStorage {
  /** Extra delay of a slow machine. */
  extraTicks = 0;
  readonly #options: ScriptWorld['disk'];
  readonly #queue: EventQueue;
  readonly #random: SeededRandom;
  readonly #counts: FaultCounts;
  /** The records that the disk has acknowledged. */
  #claimed = new Map<string, Json>();
  /** The records that survive a crash. It is the same map as `#claimed`, unless the disk lies about fsync. */
  #durable = this.#claimed;
  #pending: readonly Write[] | null = null;
  #unsynced: (readonly Write[])[] = [];
  #incarnation = 0;

  constructor(
    options: ScriptWorld['disk'],
    world: {
      readonly queue: EventQueue;
      readonly counts: FaultCounts;
      readonly random: SeededRandom;
    },
  ) {
    this.#options = options;
    this.#queue = world.queue;
    this.#counts = world.counts;
    this.#random = world.random;
    if (options.lieTicks > 0) this.#durable = new Map();
  }

  get records(): DurableState {
    return this.#claimed;
  }

  /** Preloads writes that were durable before the simulation began. */
  load(writes: readonly Write[]): void {
    applyWrites(this.#claimed, writes);
  }

  /** Stores the writes after a random delay. Only one call may be pending; the host never starts a second. */
  persist(writes: readonly Write[], done: (outcome: PersistOutcome) => void): void {
    if (this.#pending) throw new Error('the host writes again before the disk has answered');
    this.#pending = writes;
    const incarnation = this.#incarnation;
    const { delayMin, delayMean } = this.#options;
    const ticks = delayMin + this.#random.exponential(delayMean) + this.extraTicks;
    this.#queue.after(ticks, () => {
      if (incarnation !== this.#incarnation) return false;
      this.#pending = null;
      applyWrites(this.#claimed, writes);
      if (this.#durable !== this.#claimed) this.#syncLater(writes);
      done({ ok: true });
      return true;
    });
  }

  crash(fate: PendingWriteOutcome): void {
    this.#incarnation++;
    const writes = this.#pending;
    this.#pending = null;
    const lies = this.#durable !== this.#claimed;
    if (writes && fate === 'kept' && !lies) applyWrites(this.#durable, writes);
    else if (writes) this.#counts.F15++;
    if (!lies) return;
    this.#counts.lies += this.#unsynced.length;
    this.#unsynced = [];
    this.#claimed = new Map(this.#durable);
  }

  #syncLater(writes: readonly Write[]): void {
    this.#unsynced.push(writes);
    const incarnation = this.#incarnation;
    this.#queue.after(this.#options.lieTicks, () => {
      if (incarnation !== this.#incarnation) return false;
      this.#unsynced.shift();
      applyWrites(this.#durable, writes);
      return true;
    });
  }
}
