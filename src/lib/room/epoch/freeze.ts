/** Whether the room is frozen for this tab: as ordered, until {@link freezeMsMax} after the order or the last step. */
import type { Clock, TimerHandle } from '../../tab/clock.ts';
import { freezeMsMax, type Charter } from '../charter.ts';

export class Freeze {
  readonly #clock: Clock;
  readonly #changed: (frozen: boolean) => void;
  #ordered: number | null = null;
  #byHand = false;
  #timer: TimerHandle | null = null;
  #until: number | null = null;

  /** `changed` is called at every change, whether ordered or because the freeze has lapsed. */
  constructor(clock: Clock, changed: (frozen: boolean) => void) {
    this.#clock = clock;
    this.#changed = changed;
  }

  get frozen(): boolean {
    return this.#until !== null;
  }

  /** Whether people may let single messages and timers pass. */
  get isByHand(): boolean {
    return this.frozen && this.#byHand;
  }

  /** When the freeze lapses, in ms since 1970 by this device's clock; `null`: the room is not frozen. */
  get until(): number | null {
    return this.#until;
  }

  /** Follows the newest charter. Orders about other things do not prolong a freeze. */
  order({ frozen: since, byHand }: Pick<Charter, 'frozen' | 'byHand'>): void {
    this.#byHand = byHand;
    if (since === this.#ordered) return;
    this.#ordered = since;
    this.#become(since === null ? null : Date.now() + freezeMsMax);
  }

  /** Somebody took a step by hand. */
  prolong(): void {
    if (this.isByHand) this.#become(Date.now() + freezeMsMax);
  }

  #become(until: number | null): void {
    if (this.#timer !== null) this.#clock.clear(this.#timer);
    const lapse = (): void => this.#become(null);
    this.#timer = until === null ? null : this.#clock.setTimeout(lapse, freezeMsMax);
    const wasFrozen = this.frozen;
    this.#until = until;
    if (this.frozen !== wasFrozen) this.#changed(this.frozen);
  }
}
