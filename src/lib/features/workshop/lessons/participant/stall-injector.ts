/** Implements the action `stallMs`, which simulates an overloaded leader with the controls *Pause* and *Wake*. */
import type { LessonReplica } from './lesson-replica.ts';

/** A replica leads for this long before it stalls, so that people see who leads, and a step can end. In ms. */
const leadMs = 3_000;

export class StallInjector {
  /** The number of completed pauses. */
  count = 0;
  readonly #replica: LessonReplica;
  #ledMs = 0;
  /** How long the current pause has lasted; `null` if this injector has not paused the replica. */
  #pausedMs: number | null = null;

  constructor(replica: LessonReplica) {
    this.#replica = replica;
  }

  /**
   * Advances the time by `ms`, and pauses or wakes the replica when due.
   * @param stallMs the length of a pause; `null` ends a running one, and begins no other
   */
  tick(stallMs: number | null, ms: number): void {
    if (this.#pausedMs !== null) {
      this.#pausedMs += ms;
      if (stallMs !== null && this.#pausedMs < stallMs) return;
      this.#replica.perform({ type: 'wake' });
      this.#pausedMs = null;
      if (stallMs !== null) this.count++;
      return;
    }
    const state = stallMs === null ? null : this.#replica.state();
    const leads = state?.condition === 'running' && state.summary.role === 'leader';
    this.#ledMs = leads ? this.#ledMs + ms : 0;
    if (this.#ledMs < leadMs) return;
    this.#replica.perform({ type: 'pause' });
    this.#pausedMs = 0;
    this.#ledMs = 0;
  }
}
