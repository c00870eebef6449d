/** The simulator's implementation of `HostEnvironment`, for one incarnation of one replica. */
import type { Ticks, Write } from '#protocols/shared/contract/replica.ts';
import type { HostEnvironment, OutgoingMessages } from '#runtime/host/environment.ts';
import type { LoadedStorage } from '#runtime/host/storage/faulty-storage.ts';
import type { PersistOutcome } from '#runtime/host/storage/storage.ts';
import type { TraceEvent } from '#runtime/host/trace/trace.ts';
import type { SkewedClock } from './clock.ts';
import type { EventQueue } from './event-queue.ts';
import type { SeededRandom } from './random.ts';

export interface SimulatorEnvironmentContext {
  readonly queue: EventQueue;
  readonly clock: SkewedClock;
  readonly storage: LoadedStorage;
  /** The randomness for the durations of timers. */
  readonly random: Pick<SeededRandom, 'next'>;
  /** Draws the next coin flip of a randomized protocol. */
  readonly flip: () => number;
  /** The extra delay that a slow machine adds to everything it does (F13). */
  readonly lateness: () => Ticks;
  readonly send: (outgoing: OutgoingMessages<unknown>) => void;
  readonly trace: ((event: TraceEvent<unknown, unknown>) => void) | null;
}

export class SimulatorEnvironment implements HostEnvironment<unknown, unknown> {
  readonly trace?: (event: TraceEvent<unknown, unknown>) => void;
  readonly #world: SimulatorEnvironmentContext;
  readonly #onAlarm: () => void;
  #alive = true;
  /** Time of the alarm on the machine's clock. */
  #alarmAt: Ticks | null = null;
  /**
   * When the event queue next checks the alarm. Most alarms are postponed before they fire, and postponing one adds no
   * queue entry.
   */
  #nextPollAt: Ticks | null = null;

  constructor(world: SimulatorEnvironmentContext, onAlarm: () => void) {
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
    this.#nextPollAt = null;
    this.setAlarm(this.#alarmAt);
  }

  now(): Ticks {
    return this.#world.clock.at(this.#world.queue.now);
  }

  /** Returns the global simulation time, so that the traces of all machines use one clock. */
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
    if (this.#nextPollAt !== null && this.#nextPollAt <= time) return;
    this.#nextPollAt = time;
    queue.at(time, () => this.#poll(time));
  }

  send(outgoing: OutgoingMessages<unknown>): void {
    this.#world.send(outgoing);
  }

  persist(writes: readonly Write[], done: (outcome: PersistOutcome) => void): void {
    this.#world.storage.persist(writes, done);
  }

  halted(why: string): void {
    throw new Error(`the host halted although a simulated disk never fails: ${why}`);
  }

  #poll(time: Ticks): boolean {
    if (!this.#alive || time !== this.#nextPollAt) return false;
    this.#nextPollAt = null;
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
