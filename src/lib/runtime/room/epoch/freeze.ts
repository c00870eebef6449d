/**
 * Tracks whether the room is frozen for this tab. An ordered freeze expires {@link freezeMsMax} after the order or the
 * last manual step. It applies only while a facilitator is present, who could end it. The room is also frozen while it
 * is split into groups.
 */
import type { Clock, TimerHandle } from '#runtime/platform/clock.ts';
import { freezeMsMax, type RoomConfig } from '../config/room-config.ts';

export class RoomFreeze {
  readonly #clock: Clock;
  readonly #changed: (frozen: boolean) => void;
  #ordered: number | null = null;
  #byHand = false;
  #timer: TimerHandle | null = null;
  #until: number | null = null;
  #isSuspended = false;
  #isSplit = false;
  /** The last value passed to `changed`. */
  #lastNotified = false;

  /** `changed` is called at every change, whether ordered or because the freeze has lapsed. */
  constructor(clock: Clock, changed: (frozen: boolean) => void) {
    this.#clock = clock;
    this.#changed = changed;
  }

  get frozen(): boolean {
    return this.#isSplit || this.until !== null;
  }

  /** Whether the room is frozen in manual mode, where people deliver messages and fire timers one at a time. */
  get isByHand(): boolean {
    return this.until !== null && this.#byHand;
  }

  /** When the freeze lapses, in ms since 1970 by this device's clock; `null`: no freeze is ordered. */
  get until(): number | null {
    return this.#isSuspended ? null : this.#until;
  }

  /** Follows the newest room config. Orders about other things do not prolong a freeze. */
  apply({ frozen: since, byHand, split }: Pick<RoomConfig, 'frozen' | 'byHand' | 'split'>): void {
    this.#byHand = byHand;
    this.#isSplit = split !== null;
    if (since === this.#ordered) return this.#notifyIfChanged();
    this.#ordered = since;
    this.#become(since === null ? null : this.#clock.wallClock() + freezeMsMax);
  }

  /** Restarts the freeze's timeout, after somebody has taken a manual step. */
  prolong(): void {
    if (this.isByHand) this.#become(this.#clock.wallClock() + freezeMsMax);
  }

  /** Lifts the freeze while all facilitators are gone. */
  suspend(): void {
    this.#isSuspended = true;
    this.#notifyIfChanged();
  }

  /** Restores the freeze when a facilitator is back, unless it has expired. */
  resume(): void {
    this.#isSuspended = false;
    this.#notifyIfChanged();
  }

  #become(until: number | null): void {
    if (this.#timer !== null) this.#clock.clear(this.#timer);
    const lapse = (): void => this.#become(null);
    this.#timer = until === null ? null : this.#clock.setTimeout(lapse, freezeMsMax);
    this.#until = until;
    this.#notifyIfChanged();
  }

  #notifyIfChanged(): void {
    if (this.frozen === this.#lastNotified) return;
    this.#lastNotified = this.frozen;
    this.#changed(this.frozen);
  }
}
