/**
 * The write cache of a lying disk, which acknowledges writes but keeps them only in memory, and its summary for
 * screens.
 */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import type { Json, Write } from '#protocols/shared/contract/replica.ts';
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import { applyWrites } from './storage.ts';

export const unstoredWritesSchema = v.strictObject({
  /** How many acknowledged writes exist only in memory. After a crash: how many were lost. */
  writes: v.pipe(integerSchema, v.minValue(1)),
  /** The log is really stored up to this index. The replica only says that it has stored the later entries. */
  storedIndex: integerSchema,
});
export type UnstoredWrites = Readonly<v.InferOutput<typeof unstoredWritesSchema>>;

type Range = Extract<Write, { type: 'deleteRange' }>;

/** The write cache of a lying disk. It keeps only the net effect of writes, so it never outgrows the durable state. */
export class DiskCache {
  /** How many times `add` was called. */
  count = 0;
  readonly #records = new Map<string, Json>();
  /** The deleted key ranges, merged so that no two overlap or touch. */
  #deleted: Range[] = [];

  add(writes: readonly Write[]): void {
    this.count++;
    applyWrites(this.#records, writes);
    for (const write of writes) if (write.type === 'deleteRange') this.#delete(write);
  }

  /** A compacted list of writes that has the same effect as applying all cached writes in order. */
  get writes(): Write[] {
    const puts = [...this.#records].map(([key, value]): Write => ({ type: 'put', key, value }));
    return [...this.#deleted, ...puts];
  }

  #delete({ from, to }: Range): void {
    if (from >= to) return;
    const apart: Range[] = [];
    for (const range of this.#deleted) {
      if (range.to < from || to < range.from) {
        apart.push(range);
        continue;
      }
      if (range.from < from) from = range.from;
      if (range.to > to) to = range.to;
    }
    this.#deleted = [...apart, { type: 'deleteRange', from, to }];
  }
}

export type LogSummary = Pick<ReplicaSummary, 'log' | 'lastIndex'>;

/** The last index at which the current log, `now`, still matches `stored`. A leader may have replaced entries since. */
export function storedLogIndexOf(stored: LogSummary, now: LogSummary): number {
  const oldest = stored.log[0]?.index ?? Infinity;
  const firstNew = now.log.find(
    ({ index, term }) =>
      index >= oldest && !stored.log.some((old) => old.index === index && old.term === term),
  );
  return Math.max(0, Math.min(stored.lastIndex, (firstNew?.index ?? Infinity) - 1));
}
