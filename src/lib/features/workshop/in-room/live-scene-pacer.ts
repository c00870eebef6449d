/**
 * Rate-limits the live scene, which the presenter sends to each member (about 1 kB compressed). A timeline or a false
 * report can change it at every tick. A larger room gets it less often, because the presenter shares its Wi-Fi with the
 * seats.
 */
import type { ClusterScene } from '#runtime/hall/cluster-scene.ts';

/** The pause between live scenes, in ms per member. It allows 50 messages a second: every tick for ten members. */
const pauseMsPerMember = 20;

export class LiveScenePacer {
  /** The scene to send to the members. */
  scene: ClusterScene | null = null;
  #takenAt = -Infinity;

  /** Accepts `scene` if the pause is over. The first scene of a step, and the final `null`, are accepted at once. */
  offer(scene: ClusterScene | null, members: number, nowMs: number): void {
    if (scene && this.scene && nowMs - this.#takenAt < (members - 1) * pauseMsPerMember) return;
    this.scene = scene;
    this.#takenAt = nowMs;
  }

  /** Drops the scene, which is out of date once the workshop has changed. */
  forget(): void {
    this.scene = null;
  }
}
