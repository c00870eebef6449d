/** Remembers what the cores have committed, to know of a fork without any trace, report or code of a screen. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { canonicalJson } from '#protocols/shared/kit/encoding/canonical.ts';
import { lunchKey } from '#protocols/shared/contract/service/lunch.ts';
import type { InspectedReplica } from '#runtime/tab/replica/replica-process.ts';

/** A replica, and what it had at one position. */
type Version = readonly [MemberId, string];

export class CoreHistories {
  /** By cluster and position. */
  readonly #versions = new Map<string, Map<string, Version[]>>();

  /** By cluster: all who have led it. */
  readonly #leaders = new Map<string, Set<MemberId>>();

  /** The clusters in which a core has stopped voting. */
  readonly stopped = new Set<string>();

  add({ id, cluster, summary, executedAt, read }: InspectedReplica): void {
    if (summary.assumptionBroken) this.stopped.add(cluster);
    if (summary.role === 'leader')
      this.#leaders.set(cluster, new Set(this.#leaders.get(cluster)).add(id));
    const positions = this.#versions.get(cluster) ?? new Map<string, Version[]>();
    this.#versions.set(cluster, positions);
    const note = (position: string, text: string): void => {
      const known = positions.get(position) ?? [];
      if (!known.some(([who, its]) => who === id && its === text))
        positions.set(position, [...known, [id, text]]);
    };
    for (const { index, batch } of summary.log) {
      const isCommitted = index > summary.snapshotIndex && index <= summary.commitIndex;
      if (isCommitted && batch.label === undefined)
        note(`entry ${index}`, canonicalJson(batch.command ?? null));
    }
    if (executedAt > 0) note(`store ${executedAt}`, read(lunchKey) ?? '');
  }

  leadersOf(cluster: string): readonly MemberId[] {
    return [...(this.#leaders.get(cluster) ?? [])];
  }

  /** Whether two versions of one position exist. With `among`, only these replicas count. */
  hasForked(cluster: string, among?: readonly MemberId[]): boolean {
    return [...(this.#versions.get(cluster)?.values() ?? [])].some((versions) => {
      const counted = versions.filter(([id]) => among?.includes(id) ?? true);
      return new Set(counted.map(([, text]) => text)).size > 1;
    });
  }
}
