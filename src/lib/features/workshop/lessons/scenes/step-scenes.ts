/** Records the scenes of the running step, so that screens can show it again. */
import { isSame } from '#protocols/shared/kit/same.ts';
import { sceneLimits, type ClusterScene } from '#runtime/hall/cluster-scene.ts';
import type { SceneReplay } from './scene-schema.ts';

/** With more scenes than this, every second one is dropped. */
const recordedMax = 64;

export class StepScenes {
  #recorded: { readonly at: number; readonly scene: ClusterScene }[] = [];
  /** The current time, in ms since the step began. */
  #now = 0;

  /** Advances the time by `ms`, and records `scene`, which is `null` if nothing has changed. */
  tick(ms: number, scene: ClusterScene | null): void {
    this.#now += ms;
    if (this.#recorded.length >= recordedMax)
      this.#recorded = this.#recorded.filter((_, i) => i % 2 === 0);
    if (scene && !isSame(scene, this.#recorded.at(-1)?.scene))
      this.#recorded.push({ at: this.#now, scene });
  }

  /** Picks evenly spaced scenes for a replay, starting with the first. It omits the last, which the result shows. */
  replay(): SceneReplay {
    const before = this.#recorded.length > 1 ? this.#recorded.slice(0, -1) : this.#recorded;
    const count = Math.min(before.length, sceneLimits.earlierMax);
    const chosen = Array.from({ length: count }, (_, i) =>
      Math.round((i * (before.length - 1)) / Math.max(1, count - 1)),
    );
    const earlier = before
      .filter((_, i) => chosen.includes(i))
      .map(({ at, scene }) => ({ seconds: Math.round((this.#now - at) / 1_000), scene }));
    return { earlier, shown: 0 };
  }
}
