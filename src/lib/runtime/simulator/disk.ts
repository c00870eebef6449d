/**
 * A machine's disk. A write takes time. A crash during a write loses it, tears it, or comes just too late. A torn write
 * leaves some records, but its checksum is wrong, so the whole write is dropped, as in the journal of a tab.
 */
import type { DurableState, Json, Write } from '#protocols/shared/contract/replica.ts';
import type { ScriptWorld } from '#protocols/shared/checking/schedule.ts';
import type { LoadedStorage } from '#runtime/host/faulty-storage.ts';
import { applyWrites, type PersistOutcome } from '#runtime/host/storage.ts';
import type { FaultCounts } from './faults/counts.ts';
import type { EventQueue } from './queue.ts';
import type { Random } from './random.ts';

/** The effect of a crash on a pending write. */
export type WriteFate = 'lost' | 'torn' | 'kept';

export class SimulatedDisk implements LoadedStorage {
  /** Extra delay of a slow machine. */
  extraTicks = 0;
  readonly #options: ScriptWorld['disk'];
  readonly #queue: EventQueue;
  readonly #random: Random;
  readonly #counts: FaultCounts;
  /** The state that it reports. */
  #claimed = new Map<string, Json>();
  /** The state after a crash, if the disk lies; otherwise the same map. */
  #platter = this.#claimed;
  #underWay: readonly Write[] | null = null;
  #unsynced: (readonly Write[])[] = [];
  #life = 0;

  constructor(
    options: ScriptWorld['disk'],
    world: { readonly queue: EventQueue; readonly counts: FaultCounts; readonly random: Random },
  ) {
    this.#options = options;
    this.#queue = world.queue;
    this.#counts = world.counts;
    this.#random = world.random;
    if (options.lieTicks > 0) this.#platter = new Map();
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
    if (this.#underWay) throw new Error('the host writes again before the disk has answered');
    this.#underWay = writes;
    const life = this.#life;
    const { delayMin, delayMean } = this.#options;
    const ticks = delayMin + this.#random.exponential(delayMean) + this.extraTicks;
    this.#queue.after(ticks, () => {
      if (life !== this.#life) return false;
      this.#underWay = null;
      applyWrites(this.#claimed, writes);
      if (this.#platter !== this.#claimed) this.#syncLater(writes);
      done({ ok: true });
      return true;
    });
  }

  crash(fate: WriteFate): void {
    this.#life++;
    const writes = this.#underWay;
    this.#underWay = null;
    const lies = this.#platter !== this.#claimed;
    if (writes && fate === 'kept' && !lies) applyWrites(this.#platter, writes);
    else if (writes) this.#counts.F15++;
    if (!lies) return;
    this.#counts.lies += this.#unsynced.length;
    this.#unsynced = [];
    this.#claimed = new Map(this.#platter);
  }

  #syncLater(writes: readonly Write[]): void {
    this.#unsynced.push(writes);
    const life = this.#life;
    this.#queue.after(this.#options.lieTicks, () => {
      if (life !== this.#life) return false;
      this.#unsynced.shift();
      applyWrites(this.#platter, writes);
      return true;
    });
  }
}
