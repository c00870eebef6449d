/** Plays the cluster of the first page while somebody watches it. While paused, it has no timer and no animation. */
import { timeOn, type StageClock } from '#ui/cluster/time/clock.ts';
import type { Cluster, ClusterView } from './cluster.ts';

/** Ticks in a millisecond. The timing profile is `lecture`, but a new leader takes only some five seconds. */
const rate = 1.5;
/** The cluster pauses after so long without input, in ms. */
const attentionMs = 60_000;
/** Events that are closer than this, in ms, are drawn together. */
const stepMsMin = 50;
/** If the page has stalled for longer, the cluster does not catch up. */
const stepTicksMax = 3_000;

export class ClusterPlayer {
  view = $state.raw() as ClusterView;
  clock = $state.raw() as StageClock;
  readonly isResting = $derived(this.clock.rate === 0);
  readonly #cluster: Cluster;
  #isSeen = false;
  #inputAt = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;

  /** It is paused until {@link setSeen} says otherwise. */
  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    this.view = cluster.view;
    this.#setClock(0);
  }

  /** Whether the picture is in the window of a visible tab. */
  setSeen(isSeen: boolean): void {
    this.#isSeen = isSeen;
    if (isSeen) this.noteInput();
    else this.#rest();
  }

  /** The person has moved the mouse, pressed a key, or touched the page. */
  readonly noteInput = (): void => {
    this.#inputAt = performance.now();
    if (!this.isResting || !this.#isSeen) return;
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
    if (performance.now() - this.#inputAt >= attentionMs) return this.#rest();
    this.#advance();
    this.view = this.#cluster.view;
    const waitMs = (this.#cluster.next - this.#cluster.now) / rate;
    this.#timer = setTimeout(() => this.#step(), Math.max(stepMsMin, waitMs));
  }

  #advance(): void {
    const due = Math.floor(timeOn(this.clock));
    const limit = this.#cluster.now + stepTicksMax;
    this.#cluster.advance(Math.min(due, limit));
    if (due > limit) this.#setClock(rate);
  }

  #rest(): void {
    clearTimeout(this.#timer);
    this.#setClock(0);
  }

  #setClock(rate: number): void {
    this.clock = { at: this.#cluster.now, since: performance.now(), rate };
  }
}
