/** The simulator's implementation of `Environment`, for one incarnation of one replica. */
import type { Ticks, Write } from '#protocols/shared/contract/replica.ts';
import type { Environment, Outgoing } from '#runtime/host/environment.ts';
import type { LoadedStorage } from '#runtime/host/faulty-storage.ts';
import type { PersistOutcome } from '#runtime/host/storage.ts';
import type { TraceEvent } from '#runtime/host/trace.ts';
import type { SkewedClock } from './clock.ts';
import type { EventQueue } from './queue.ts';
import type { Random } from './random.ts';

export interface MachineSurroundings {
  readonly queue: EventQueue;
  readonly clock: SkewedClock;
  readonly storage: LoadedStorage;
  /** For the timers. */
  readonly random: Pick<Random, 'next'>;
  /** Draws the next flip. */
  readonly flip: () => number;
  /** The delay of everything on this machine (F13). */
  readonly lateness: () => Ticks;
  readonly send: (outgoing: Outgoing<unknown>) => void;
  readonly trace: ((event: TraceEvent<unknown, unknown>) => void) | null;
}

export class SimulatorEnvironment implements Environment<unknown, unknown> {
  readonly trace?: (event: TraceEvent<unknown, unknown>) => void;
  readonly #world: MachineSurroundings;
  readonly #onAlarm: () => void;
  #alive = true;
  /** Time of the alarm on the machine's clock. */
  #alarmAt: Ticks | null = null;
  /** When the queue checks the alarm next. Most alarms are postponed before they fire, so they get no queue entry. */
  #looksAt: Ticks | null = null;

  constructor(world: MachineSurroundings, onAlarm: () => void) {
    if (world.trace) this.trace = world.trace;
    this.#world = world;
    this.#onAlarm = onAlarm;
  }

  /** The machine crashed: cancels everything of this incarnation. */
  end(): void {
    this.#alive = false;
  }

  /** The machine's clock changed, so the alarm fires at another world time. */
  clockChanged(): void {
    this.#looksAt = null;
    this.setAlarm(this.#alarmAt);
  }

  now(): Ticks {
    return this.#world.clock.at(this.#world.queue.now);
  }

  /** World time, so that the traces of all machines use one clock. */
  wallClock(): number {
    return this.#world.queue.now;
  }

  random(use?: 'flip'): number {
    return use === 'flip' ? this.#world.flip() : this.#world.random.next();
  }

  setAlarm(at: Ticks | null): void {
    this.#alarmAt = at;
    if (at === null) return;
    const { queue, clock, lateness } = this.#world;
    const time = Math.max(queue.now, clock.worldTime(at)) + lateness();
    if (this.#looksAt !== null && this.#looksAt <= time) return;
    this.#looksAt = time;
    queue.at(time, () => this.#look(time));
  }

  send(outgoing: Outgoing<unknown>): void {
    this.#world.send(outgoing);
  }

  persist(writes: readonly Write[], done: (outcome: PersistOutcome) => void): void {
    this.#world.storage.persist(writes, done);
  }

  halted(why: string): void {
    throw new Error(`the host halted although a simulated disk never fails: ${why}`);
  }

  #look(time: Ticks): boolean {
    if (!this.#alive || time !== this.#looksAt) return false;
    this.#looksAt = null;
    if (this.#alarmAt === null) return false;
    if (this.now() < this.#alarmAt) {
      this.setAlarm(this.#alarmAt);
      return false;
    }
    this.#alarmAt = null;
    this.#onAlarm();
    return true;
  }
}
