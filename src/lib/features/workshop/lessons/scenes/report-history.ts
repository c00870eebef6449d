/** The earlier reports of the players of one cluster. Pictures show from them what was lost, and what happened when. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaReport } from '../messages.ts';

export interface PastReport {
  /** The time since the first press of the running step; 0 for all earlier reports. */
  readonly atMs: number;
  readonly replica: ReplicaReport;
  /** Whether this is the last report of an earlier step. */
  readonly endsStep: boolean;
}

/** The most reports kept for one player in one step. At this limit, every second report is dropped. */
const reportsMax = 128;

export class ReportHistory {
  /** The time since the first press of the running step. */
  stepMs = 0;
  readonly #ofEarlierSteps = new Map<MemberId, readonly PastReport[]>();
  readonly #ofThisStep = new Map<MemberId, readonly PastReport[]>();

  /** Oldest first: the last report of each earlier step, and then those of this one. */
  of(id: MemberId): readonly PastReport[] {
    return [...(this.#ofEarlierSteps.get(id) ?? []), ...(this.#ofThisStep.get(id) ?? [])];
  }

  /** Records a report that differs from the last one of `id`. */
  add(id: MemberId, replica: ReplicaReport): void {
    const all = this.#ofThisStep.get(id) ?? [];
    const kept = all.length < reportsMax ? all : all.filter((_, i) => i % 2 === 0);
    this.#ofThisStep.set(id, [...kept, { atMs: this.stepMs, replica, endsStep: false }]);
  }

  /** The next step begins, in the same cluster. */
  beginStep(): void {
    for (const [id, reports] of this.#ofThisStep) {
      const last = reports.slice(-1).map(({ replica }) => ({ atMs: 0, replica, endsStep: true }));
      this.#ofEarlierSteps.set(id, [...(this.#ofEarlierSteps.get(id) ?? []), ...last]);
    }
    this.#ofThisStep.clear();
    this.stepMs = 0;
  }
}
