/** What the tests of all protocols on the layer share. */
import type { World } from '../checking/schedule.ts';
import type { Log } from './log.ts';
import type { LogRules } from './rules.ts';
import type { LogState } from './state.ts';

/** `rules`, but a snapshot is taken after every `every` entries and leaves `kept` of them in the log. 0: `rules`. */
export function compacting<R extends LogRules>(rules: R, { every, kept }: World['snapshots']): R {
  if (every === 0) return rules;
  return {
    ...rules,
    isSnapshotDue: ({ lastApplied, snapshot }: LogState) =>
      lastApplied - (snapshot?.lastIncludedIndex ?? 0) >= every,
    baseAfterSnapshot: (log: Log, index: number) => Math.max(log.baseIndex, index - kept),
  };
}
