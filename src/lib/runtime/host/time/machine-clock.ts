/** The clock of one replica. It follows the machine's clock, stops during a freeze, and detects lost time. */
import type { Ticks } from '#protocols/shared/contract/replica.ts';

export class MachineClock {
  readonly #machineNow: () => Ticks;
  #pausedAt: Ticks | null = null;
  #frozenAt: Ticks | null = null;
  /** Ticks that passed during freezes. They do not count on this clock. */
  #skipped: Ticks = 0;
  #lostTicks: Ticks | null = null;

  constructor(machineNow: () => Ticks) {
    this.#machineNow = machineNow;
  }

  /** Ticks on the replica's own clock. */
  now(): Ticks {
    return (this.#frozenAt ?? this.#machineNow()) - this.#skipped;
  }

  /** The machine's time at which this clock will show `ticks`, if there is no freeze until then. */
  machineTime(ticks: Ticks): Ticks {
    return ticks + this.#skipped;
  }

  get isPaused(): boolean {
    return this.#pausedAt !== null;
  }

  get isStopped(): boolean {
    return this.isPaused || this.#frozenAt !== null;
  }

  pause(): void {
    this.#pausedAt ??= this.#machineNow();
  }

  /** Ends a pause, and records its length as lost time, which `takeLost` reports once. */
  wake(): void {
    if (this.#pausedAt !== null) this.#lostTicks = this.#machineNow() - this.#pausedAt;
    this.#pausedAt = null;
  }

  freeze(): void {
    this.#frozenAt ??= this.#machineNow();
  }

  /** Ends a freeze. The clock continues from where it stopped. */
  unfreeze(): void {
    if (this.#frozenAt !== null) this.#skipped += this.#machineNow() - this.#frozenAt;
    this.#frozenAt = null;
  }

  /** How long ago `alarmAt` (machine time) was; 0 if it is still to come, or if the clock stands still. */
  lateTicks(alarmAt: Ticks | null): Ticks {
    return alarmAt === null || this.isStopped ? 0 : Math.max(0, this.#machineNow() - alarmAt);
  }

  /** Records that the machine was suspended for `ticks`, which `takeLost` reports once. */
  lose(ticks: Ticks): void {
    this.#lostTicks = Math.max(ticks, this.#lostTicks ?? 0);
  }

  get hasLost(): boolean {
    return this.#lostTicks !== null;
  }

  /** Returns and clears the time lost in the last pause or suspension; `null` if there is none to report. */
  takeLost(): Ticks | null {
    const lost = this.#lostTicks;
    this.#lostTicks = null;
    return lost;
  }
}
