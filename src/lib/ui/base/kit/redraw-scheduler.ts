/** Decides when a screen is redrawn: a few times a second, less often on a slow device, and never while hidden. */
import type { PagePlatform } from '#runtime/platform/platform.ts';
import type { Clock, TimerHandle } from '#runtime/platform/clock.ts';

/**
 * Redraws are aligned to multiples of this interval, in ms. Heartbeats come faster than people can see, and animations
 * such as the arcs of timers can then share the same frames.
 */
const stepMs = 250;
/** Milliseconds from `now` to the first multiple of `stepMs` that is more than `restMs` away. */
export const msUntilNextRedraw = (now: number, restMs = 0): number => {
  const rest = Math.max(0, restMs);
  return rest + stepMs - ((now + rest) % stepMs);
};

/**
 * The interval between redraws is at least this factor times the duration of the last one, including its scheduling
 * delay. So slow or busy devices redraw less often, and leave the CPU to the replicas.
 */
const costFactor = 8;
/** The upper bound of the pause between two drawings, in ms. */
const pauseMsMax = 1_000;
/** A visible screen draws a change after at most this long, in ms. */
export const redrawDelayMsMax = pauseMsMax + stepMs;

/** A screen without changes for `afterMs` is idle: it is drawn only every `everyMs`, to move its time bar. */
const idle = { afterMs: 30_000, everyMs: 8_000 } as const;

type Page = Pick<PagePlatform, 'clock' | 'isHidden' | 'onTabEvent'>;

export class RedrawScheduler {
  readonly #draw: () => void;
  readonly #page: Page;
  readonly #clock: Clock;
  readonly #recordHistory: () => boolean;
  readonly #everyMs: number;
  readonly #stopListening: () => void;
  /** The timer of the next periodic call; `null` once the screen is closed. */
  #refresh: TimerHandle | null = null;
  #due: TimerHandle | null = null;
  /** When the next drawing is due, or the last one was. */
  #dueAt = 0;
  #drawnAt = 0;
  /** How long the last drawing took, including the time by which it started late, in ms. */
  #cost = 0;
  #isShown = true;
  #changedAt: number;

  /**
   * Calls `draw` on request, and also `everyMs` after the last drawing, to refresh texts such as "5 s ago". While the
   * screen is hidden or idle, or has just changed, the periodic call goes to `recordHistory` instead.
   * @param recordHistory returns whether the picture changes with time; if so, the screen is not idle
   */
  constructor(page: Page, draw: () => void, recordHistory: () => boolean, everyMs: number) {
    this.#draw = draw;
    this.#page = page;
    this.#clock = page.clock;
    this.#changedAt = page.clock.now();
    this.#recordHistory = recordHistory;
    this.#everyMs = everyMs;
    this.#refreshIn(everyMs);
    this.#stopListening = page.onTabEvent(({ type }) => type === 'visible' && this.soon());
  }

  #refreshIn(ms: number): void {
    if (this.#refresh !== null) this.#clock.clear(this.#refresh);
    this.#refresh = this.#clock.setTimeout(() => this.#onRefresh(), ms);
  }

  #onRefresh(): void {
    this.#refreshIn(this.#everyMs);
    const now = this.#clock.now();
    const isIdle = now - this.#changedAt > idle.afterMs && now % idle.everyMs >= this.#everyMs;
    // A room that writes by itself changes again soon after the first refresh, so that one draws nothing.
    const isFresh = now - this.#changedAt < this.#everyMs + stepMs;
    if (this.isVisible && !isIdle && !isFresh) this.#schedule();
    else if (this.#recordHistory()) this.soon();
  }

  get isVisible(): boolean {
    return this.#isShown && !this.#page.isHidden();
  }

  /** Schedules one redraw. Calls are coalesced and throttled. */
  readonly soon = (): void => {
    this.#changedAt = this.#clock.now();
    this.#schedule();
  };

  #schedule(): void {
    if (this.#due !== null || !this.isVisible) return;
    const now = this.#clock.now();
    const earliest = Math.max(now, this.#drawnAt + Math.min(pauseMsMax, costFactor * this.#cost));
    this.#dueAt = earliest + msUntilNextRedraw(earliest);
    this.#due = this.#clock.setTimeout(() => this.now(), this.#dueAt - now);
  }

  /** Draws at once, so that people see the effect of what they do. */
  now(): void {
    if (this.#due !== null) this.#clock.clear(this.#due);
    this.#drawnAt = this.#clock.now();
    // Measure the cost from the due time, so that a late start counts. An early redraw is measured from its start.
    const since = this.#due === null ? this.#drawnAt : Math.min(this.#dueAt, this.#drawnAt);
    this.#due = null;
    // The refresh then waits for the next step.
    if (this.#refresh !== null) this.#refreshIn(this.#everyMs - stepMs);
    this.#draw();
    this.#cost = this.#clock.now() - since;
  }

  /** Shows or hides this screen: a page shows one at a time. */
  show(isShown: boolean): void {
    this.#isShown = isShown;
    this.soon();
  }

  close(): void {
    this.#stopListening();
    if (this.#refresh !== null) this.#clock.clear(this.#refresh);
    this.#refresh = null;
    if (this.#due !== null) this.#clock.clear(this.#due);
  }
}
