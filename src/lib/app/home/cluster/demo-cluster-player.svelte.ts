/** Animates the home page's cluster while the user is watching. While paused, it runs no timer or animation. */
import { readStageClock, type StageClock } from '#ui/cluster/time/stage-clock.ts';
import type { DemoCluster, DemoClusterView } from './demo-cluster.ts';

/** The playback speed in ticks per ms. It shortens a leader change at the `lecture` pace to about five seconds. */
const rate = 1.5;
/** The cluster pauses after this many ms without user input. */
const idleTimeoutMs = 60_000;
/** The minimum interval between two redraws, in ms. Events within one interval are drawn together. */
const stepMsMin = 50;
/** The most ticks that one step simulates. After a longer stall of the page, the cluster does not catch up. */
const stepTicksMax = 3_000;

export class DemoClusterPlayer {
  view = $state.raw() as DemoClusterView;
  clock = $state.raw() as StageClock;
  readonly isPaused = $derived(this.clock.rate === 0);
  readonly #cluster: DemoCluster;
  #isVisible = false;
  #inputAt = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;

  /** The player starts paused, until {@link setVisible} is called with `true`. */
  constructor(cluster: DemoCluster) {
    this.#cluster = cluster;
    this.view = cluster.view;
    this.#setClock(0);
  }

  /** Plays while the cluster is in the viewport of a visible tab, and pauses otherwise. */
  setVisible(isVisible: boolean): void {
    this.#isVisible = isVisible;
    if (isVisible) this.noteInput();
    else this.#pause();
  }

  /** Records a mouse, key or touch event: resets the idle timeout, and resumes playback if the cluster is visible. */
  readonly noteInput = (): void => {
    this.#inputAt = performance.now();
    if (!this.isPaused || !this.#isVisible) return;
    this.#setClock(rate);
    this.#step();
  };

  /** Crashes or restarts a machine. */
  toggle(machine: number): void {
    this.noteInput();
    this.#advance();
    this.#cluster.toggle(machine);
    this.view = this.#cluster.view;
  }

  #step(): void {
    if (performance.now() - this.#inputAt >= idleTimeoutMs) return this.#pause();
    this.#advance();
    this.view = this.#cluster.view;
    const waitMs = (this.#cluster.next - this.#cluster.now) / rate;
    this.#timer = setTimeout(() => this.#step(), Math.max(stepMsMin, waitMs));
  }

  #advance(): void {
    const due = Math.floor(readStageClock(this.clock));
    const limit = this.#cluster.now + stepTicksMax;
    this.#cluster.advance(Math.min(due, limit));
    if (due > limit) this.#setClock(rate);
  }

  #pause(): void {
    clearTimeout(this.#timer);
    this.#setClock(0);
  }

  #setClock(rate: number): void {
    this.clock = { at: this.#cluster.now, since: performance.now(), rate };
  }
}
