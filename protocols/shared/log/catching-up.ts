/**
 * State transfer, on the receiver's side: a replica copies a peer's log in parts of bounded size. It buffers the parts,
 * and changes its own log only when the copy is complete. So the label of the log (VR's last normal view, Zab's current
 * epoch) is never newer than the log. The protocol wraps `PartRequest` and `CatchUpPart` in its own messages.
 */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { Write } from '#protocols/shared/contract/replica.ts';
import { firstAnswerSize, prefixWithin, jsonSizeOf } from '#protocols/shared/kit/answer-sizes.ts';
import { replaceLogFrom } from './durable.ts';
import { type FetchWindow, initialWindow, resizeWindow, sizeToAsk } from './fetch-window.ts';
import {
  compactionLimit,
  mayServeEntries,
  type TransferSource,
  serveChunk,
  type PartRequest,
} from './transfers.ts';
import {
  bytesOfEntries,
  entriesFrom,
  entryAt,
  lastIndexOf,
  latestConfiguration,
  type LogEntry,
} from './log.ts';
import { entriesSchema } from './messages.ts';
import { appendChunk, type ChunkBuffer, type Chunk, chunkFieldSchemas } from './chunks.ts';
import { compact, replaceWithSnapshot } from './snapshots.ts';
import type { LogCore, LogState } from './state.ts';

/** Entries of a log, or a chunk of the snapshot that has replaced them. */
export interface CatchUpPart {
  /** The index before `entries`, or the last index of the snapshot. */
  readonly after: number;
  readonly entries: readonly LogEntry[];
  /** The snapshot chunk, if this part carries one in place of entries. */
  readonly piece: SnapshotChunk | null;
  /** The end of the sender's log, and its commit index. */
  readonly last: number;
  readonly commit: number;
}

interface SnapshotChunk extends Chunk {
  /** The term of the snapshot's last entry. */
  readonly term: number;
}

/** The log of another replica, as far as it has arrived. */
export interface LogCopy {
  readonly from: ReplicaId;
  /** `entries` follow this index. Up to it, the replica's own log or `snapshot` equals the log of `from`. */
  baseIndex: number;
  entries: LogEntry[];
  snapshot: (ChunkBuffer & { readonly term: number }) | null;
  /** New entries that `from` has sent during the transfer, by index. They move to `entries` once no gap is left. */
  readonly bufferedEntries: Map<number, LogEntry>;
  /** The copy is complete at this index: the end of the log when its first part was sent. */
  targetIndex: number | null;
  /** The highest commit index that a part has named. */
  commitIndex: number;
  /** Flow control for the copy's requests. The protocol records a timeout in it before it retries. */
  readonly window: FetchWindow;
}

export const partRequestSchema = v.strictObject({
  after: integerSchema,
  snapshot: integerSchema,
  offset: integerSchema,
  size: integerSchema,
});

export const partSchema: v.GenericSchema<unknown, CatchUpPart> = v.strictObject({
  after: integerSchema,
  entries: entriesSchema,
  piece: v.nullable(v.strictObject({ term: integerSchema, ...chunkFieldSchemas })),
  last: integerSchema,
  commit: integerSchema,
});

/** Starts a copy of the log of `from`. Both logs must match up to `baseIndex`, as they do up to the commit index. */
export function beginCopy(from: ReplicaId, baseIndex: number): LogCopy {
  return {
    from,
    baseIndex,
    entries: [],
    snapshot: null,
    bufferedEntries: new Map(),
    targetIndex: null,
    commitIndex: 0,
    window: initialWindow(),
  };
}

/** A request for the first part after index `after`, made on behalf of a replica that has not asked yet. */
export function firstPartRequest(after: number): PartRequest {
  return { after, snapshot: 0, offset: 0, size: firstAnswerSize };
}

/** The part that `copy` needs next. */
export function nextPartRequest(copy: LogCopy): PartRequest {
  const size = sizeToAsk(copy.window);
  if (copy.snapshot && !copy.snapshot.done) {
    // The replica's own position is gone from the sender's log, so any index below the base asks for the snapshot.
    return { after: 0, snapshot: copy.baseIndex, offset: copy.snapshot.data.length, size };
  }
  return { after: lastCopiedIndex(copy), snapshot: 0, offset: 0, size };
}

/** The last log index that `copy` has received so far. */
export function lastCopiedIndex(copy: LogCopy): number {
  return copy.baseIndex + copy.entries.length;
}

/** Whether the snapshot of `copy` is still incomplete. No entries can be added until it is complete. */
function lacksChunks(copy: LogCopy): boolean {
  return copy.snapshot !== null && !copy.snapshot.done;
}

/** The entries after the index `after`, which is at least the base of the log, as far as they fit into `size`. */
export function logPartAfter(
  { log, commitIndex }: LogState,
  after: number,
  size = firstAnswerSize,
): CatchUpPart {
  const entries = prefixWithin(entriesFrom(log, after + 1), size);
  return { after, entries, piece: null, last: lastIndexOf(log), commit: commitIndex };
}

/** The answer to `request`; `null` if `requester` has used up its quota, and must ask again later. */
export function serveLogPart(
  source: TransferSource,
  requester: ReplicaId,
  request: PartRequest,
): CatchUpPart | null {
  const { log, snapshot, commitIndex: commit } = source.state;
  if (!snapshot || request.after >= log.baseIndex) {
    const part = logPartAfter(source.state, request.after, request.size);
    const { after, entries } = part;
    const span = { after, last: after + entries.length, bytes: () => bytesOfEntries(entries) };
    return mayServeEntries(source, requester, span) ? part : null;
  }
  const newest = { position: snapshot.lastIncludedIndex, snapshot };
  const served = serveChunk(source, requester, request, newest);
  if (!served) return null;
  const chunk = { term: served.snapshot.lastIncludedTerm, ...served.piece };
  return { after: served.position, entries: [], piece: chunk, last: lastIndexOf(log), commit };
}

/** Takes a snapshot if one is due. The log keeps the entries that other replicas are about to copy. */
export function compactIfDue(source: TransferSource): void {
  const { state, rules } = source;
  if (!rules.isSnapshotDue(state)) return;
  const { log, lastApplied, receivers } = state;
  const base = compactionLimit(receivers, rules.baseAfterSnapshot(log, lastApplied), lastApplied);
  compact(source, Math.max(log.baseIndex, base));
}

/** No honest log is longer than this above its snapshot (K11). */
const copiedEntriesMax = 2 * (limits.uncommittedEntriesMax + limits.entriesPerSnapshot);

/**
 * Keeps the entries after the index `after`, which the source of the copy has just ordered. Otherwise the replica would
 * have to ask for them too, one part in each round trip, and people may write faster than that.
 */
export function bufferEntries(
  { bufferedEntries }: LogCopy,
  after: number,
  entries: readonly LogEntry[],
): void {
  if (bufferedEntries.size > copiedEntriesMax) return;
  for (const [i, entry] of entries.entries()) bufferedEntries.set(after + 1 + i, entry);
}

/** Adds what is new in `part`. Returns whether the copy grew or is complete: if not, the part was repeated or early. */
export function addPart(copy: LogCopy, part: CatchUpPart): boolean {
  copy.targetIndex ??= part.last;
  copy.commitIndex = Math.max(copy.commitIndex, part.commit);
  const hasGrown = part.piece ? addChunk(copy, part.after, part.piece) : addEntries(copy, part);
  if (!hasGrown) return isCopyComplete(copy);
  appendBuffered(copy);
  resizeWindow(copy.window, jsonSizeOf(part));
  return true;
}

function addEntries(copy: LogCopy, part: CatchUpPart): boolean {
  if (lacksChunks(copy)) return false;
  if (copy.entries.length > copiedEntriesMax) return false;
  const leavesGap = part.after > lastCopiedIndex(copy);
  if (leavesGap) return false;
  const fresh = part.entries.slice(lastCopiedIndex(copy) - part.after);
  copy.entries.push(...fresh);
  return fresh.length > 0;
}

/** Adds those of the entries kept by `bufferEntries` that now follow without a gap. */
function appendBuffered(copy: LogCopy): void {
  if (lacksChunks(copy)) return;
  for (;;) {
    const next = copy.bufferedEntries.get(lastCopiedIndex(copy) + 1);
    if (!next) return;
    copy.entries.push(next);
  }
}

function addChunk(copy: LogCopy, index: number, chunk: SnapshotChunk): boolean {
  // Refuses an index so large that later entries would exceed the integer limit (K7).
  if (index > limits.integerMax / 2) return false;
  if (chunk.offset === 0 && index > lastCopiedIndex(copy)) {
    copy.baseIndex = index;
    copy.entries = [];
    copy.snapshot = { term: chunk.term, data: '', done: false };
  }
  if (copy.snapshot === null || index !== copy.baseIndex) return false;
  return appendChunk(copy.snapshot, chunk);
}

/** Whether `copy` has all that the sender's log held when its first part was sent. */
export function isCopyComplete(copy: LogCopy): boolean {
  if (copy.targetIndex === null || lacksChunks(copy)) return false;
  return lastCopiedIndex(copy) >= copy.targetIndex;
}

/**
 * Makes the log equal to the complete `copy`: it ends where the copy ends, unless committed entries follow. Returns the
 * writes, which the caller persists together with its label; `null` if the copy's snapshot is corrupt. The caller also
 * raises the commit index.
 */
export function adoptCopy(core: LogCore, copy: LogCopy): Write[] | null {
  const { state } = core;
  const { from, baseIndex, entries, snapshot } = copy;
  let writes: Write[] | null = [];
  if (snapshot && baseIndex > state.commitIndex) {
    const { configuration } = latestConfiguration(state.log);
    const { term: lastIncludedTerm, data } = snapshot;
    writes = replaceWithSnapshot(core, {
      lastIncludedIndex: baseIndex,
      lastIncludedTerm,
      configuration,
      data,
    });
    if (!writes) return null;
    const note = { note: 'snapshotRestored', lastIncludedIndex: baseIndex, from } as const;
    core.effects.push({ type: 'note', note });
  }
  // Entries that the log has already are not written again.
  let lastKept = Math.max(baseIndex, state.commitIndex);
  while (isSameEntry(entryAt(state.log, lastKept + 1), entries[lastKept - baseIndex])) lastKept++;
  return [
    ...writes,
    ...replaceLogFrom(core, from, lastKept + 1, entries.slice(lastKept - baseIndex)),
  ];
}

function isSameEntry(a: LogEntry | undefined, b: LogEntry | undefined): boolean {
  if (!a || !b || a.term !== b.term) return false;
  if (a.kind !== 'command' || b.kind !== 'command') return a.kind === b.kind;
  return a.request.client === b.request.client && a.request.seq === b.request.seq;
}
