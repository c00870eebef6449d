/** Keeps the players' earlier reports on one cluster. Pictures use them to draw timelines and lost entries. */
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

  /** The reports of player `id`, oldest first: the last one of each earlier step, then those of the current step. */
  of(id: MemberId): readonly PastReport[] {
    return [...(this.#ofEarlierSteps.get(id) ?? []), ...(this.#ofThisStep.get(id) ?? [])];
  }

  /** Records a report that differs from the last one of `id`. */
  add(id: MemberId, replica: ReplicaReport): void {
    const all = this.#ofThisStep.get(id) ?? [];
    const kept = all.length < reportsMax ? all : all.filter((_, i) => i % 2 === 0);
    this.#ofThisStep.set(id, [...kept, { atMs: this.stepMs, replica, endsStep: false }]);
  }

  /** Starts the next step in the same cluster. Keeps only each player's last report from the finished step. */
  beginStep(): void {
    for (const [id, reports] of this.#ofThisStep) {
      const last = reports.slice(-1).map(({ replica }) => ({ atMs: 0, replica, endsStep: true }));
      this.#ofEarlierSteps.set(id, [...(this.#ofEarlierSteps.get(id) ?? []), ...last]);
    }
    this.#ofThisStep.clear();
    this.stepMs = 0;
  }
}
