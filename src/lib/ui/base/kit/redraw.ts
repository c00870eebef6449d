/** Decides when a screen is redrawn: a few times a second, less often on a slow device, and never while hidden. */
import type { PagePlatform } from '#runtime/platform/platform.ts';
import { repeat, type Clock, type TimerHandle } from '#runtime/tab/clock.ts';

/**
 * A page draws when the clock passes a multiple of this, in ms. Heartbeats come more often than people can see, and
 * what changes by itself, such as the arcs of timers, then needs no frame of its own.
 */
const stepMs = 250;
/** Milliseconds from `now` to the first of these moments after `restMs`. */
export const untilStep = (now: number, restMs = 0): number => {
  const rest = Math.max(0, restMs);
  return rest + stepMs - ((now + rest) % stepMs);
};

/**
 * The pause between drawings is this many times the cost of the last one, including its wait for the processor. So slow
 * and busy devices draw less often, and replicas do not wait.
 */
const share = 8;
/** The longest such pause, in ms. */
const pauseMsMax = 1_000;

/** A screen without changes for `afterMs` is idle: it is drawn only every `everyMs`, to move its time bar. */
const resting = { afterMs: 30_000, everyMs: 8_000 } as const;

type Page = Pick<PagePlatform, 'clock' | 'isHidden' | 'onTabEvent'>;

export class Redraw {
  readonly #draw: () => void;
  readonly #page: Page;
  readonly #clock: Clock;
  readonly #stops: readonly (() => void)[];
  #due: TimerHandle | null = null;
  /** When the next drawing is due, or the last one was. */
  #dueAt = 0;
  #drawnAt = 0;
  /** How long the last one took, with its delay, in ms. */
  #cost = 0;
  #shown = true;
  #newsAt: number;

  /**
   * Calls `draw` when asked to, and every `everyMs`, since some texts say how long ago something was. While the screen
   * is hidden or idle, it calls `recordHistory` instead.
   *
   * @param keep returns whether the picture changes with time, so that the screen is not idle
   */
  constructor(page: Page, draw: () => void, keep: () => boolean, everyMs: number) {
    this.#draw = draw;
    this.#page = page;
    this.#clock = page.clock;
    this.#newsAt = page.clock.now();
    const stopDrawing = repeat(page.clock, everyMs, () => {
      const now = this.#clock.now();
      const rests = now - this.#newsAt > resting.afterMs && now % resting.everyMs >= everyMs;
      if (this.#isSeen && !rests) this.#plan();
      else if (keep()) this.soon();
    });
    this.#stops = [stopDrawing, page.onTabEvent(({ type }) => type === 'visible' && this.soon())];
  }

  get #isSeen(): boolean {
    return this.#shown && !this.#page.isHidden();
  }

  /** Draws once, not too soon after the last time. */
  readonly soon = (): void => {
    this.#newsAt = this.#clock.now();
    this.#plan();
  };

  #plan(): void {
    if (this.#due !== null || !this.#isSeen) return;
    const now = this.#clock.now();
    const earliest = Math.max(now, this.#drawnAt + Math.min(pauseMsMax, share * this.#cost));
    this.#dueAt = earliest + untilStep(earliest);
    this.#due = this.#clock.setTimeout(() => this.now(), this.#dueAt - now);
  }

  /** Draws at once, so that people see the effect of what they do. */
  now(): void {
    if (this.#due !== null) this.#clock.clear(this.#due);
    this.#drawnAt = this.#clock.now();
    // If the drawing ran early, its waiting time is zero.
    const since = this.#due === null ? this.#drawnAt : Math.min(this.#dueAt, this.#drawnAt);
    this.#due = null;
    this.#draw();
    this.#cost = this.#clock.now() - since;
  }

  /** Shows or hides this screen: a page shows one at a time. */
  show(shown: boolean): void {
    this.#shown = shown;
    this.soon();
  }

  close(): void {
    for (const stop of this.#stops) stop();
    if (this.#due !== null) this.#clock.clear(this.#due);
  }
}
