/** The rules of the layer. Each protocol's `rules.ts` exports them too, so that a test can replace one. */
import type { ClientRequest } from '#protocols/shared/contract/service/client.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { Service } from '#protocols/shared/contract/service/service.ts';
import type { RequestOutcome } from '#protocols/shared/contract/service/sessions.ts';
import { lastIndexOf, type Log } from './log.ts';
import type { LogState } from './state.ts';
export { entryWrites } from './durable.ts';

export type LogRules = typeof import('./rules.ts');

/** A request that was already executed is answered again, but not executed again (R22). */
export function execute(service: Service, request: ClientRequest, index: number): RequestOutcome {
  return service.execute(request, index);
}

/** How many more requests a leader accepts before the uncommitted tail is full (R21). */
export function roomForRequests({ log, commitIndex }: LogState): number {
  return Math.max(0, limits.uncommittedEntriesMax - (lastIndexOf(log) - commitIndex));
}

/** Dissertation §5.1.3: a snapshot is worth writing once it replaces enough entries. */
export function isSnapshotDue({ lastApplied, snapshot }: LogState): boolean {
  return lastApplied - (snapshot?.lastIncludedIndex ?? 0) >= limits.entriesPerSnapshot;
}

/** The last index that the log may drop after a snapshot: it keeps a few entries for followers slightly behind. */
export function baseAfterSnapshot(log: Log, lastIncludedIndex: number): number {
  return Math.max(log.baseIndex, lastIncludedIndex - limits.entriesBehindSnapshot);
}
