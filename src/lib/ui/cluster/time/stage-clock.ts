/** The clock that drives a stage's animations: real time when live, or a playback clock with adjustable speed. */

export interface StageClock {
  /** The time that this clock showed at `since`, in ms. */
  readonly at: number;
  /** The `performance.now()` at which this clock was set. */
  readonly since: number;
  /** The clock's speed: 1 is real time, and 0 is stopped. */
  readonly rate: number;
}

export const liveStageClock: StageClock = { at: 0, since: 0, rate: 1 };

/** What `clock` shows when the page's clock shows `now`. */
export const readStageClock = ({ at, since, rate }: StageClock, now = performance.now()): number =>
  at + (now - since) * rate;
