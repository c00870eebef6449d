/**
 * A machine's disk. A write takes time. A crash during a write loses it, tears it, or comes just too late. A torn write
 * leaves some records, but its checksum is wrong, so the whole write is dropped, as in the journal of a tab.
 */
import type { DurableState, Json, Write } from '#protocols/shared/contract/replica.ts';
import type { ScriptWorld } from '#protocols/shared/checking/schedule.ts';
import type { LoadedStorage } from '#runtime/host/faulty-storage.ts';
import { applyWrites, type PersistOutcome } from '#runtime/host/storage.ts';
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
  /** The state that it reports. */
  #claimed = new Map<string, Json>();
  /** The state after a crash, if the disk lies; otherwise the same map. */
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

  /** Takes writes that were durable before the world began. */
  load(writes: readonly Write[]): void {
    applyWrites(this.#claimed, writes);
  }

  /** Allows one write at a time; the host never starts a second. */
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
