import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { ClusterEvent } from '#runtime/cluster/cluster-events.ts';

/** Whether a tab has come late, judged by its first epoch and the first steps of that epoch's seats. */
export class LateArrival {
  isLate = false;
  /** `null` once the first steps have come. A latecomer's own replica is no seat, and knows no commit yet. */
  #seats: readonly MemberId[] | null = [];

  add(event: ClusterEvent): void {
    if (this.#seats && event.type === 'epoch') {
      this.#seats = event.genesis.roster.map(({ id }) => id);
      this.isLate ||= event.genesis.epoch > 1;
    } else if (event.type === 'steps' && this.#seats?.includes(event.from)) {
      this.#seats = null;
      const { summary, incarnation, events } = event.batch;
      // A quick cluster commits before the first batch leaves, which then has all steps since the start.
      const isFirst = incarnation === 1 && events[0]?.cause.type === 'start';
      this.isLate ||= !isFirst && Boolean(summary?.commitIndex);
    }
  }
}
