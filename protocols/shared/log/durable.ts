/**
 * The log on the disk: one record for each entry, named by its index, and the newest snapshot: `snapshot` is its
 * header, and `snapshot/<16 digits>` hold its text in chunks.
 */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { DurableState, Json, Write } from '#protocols/shared/contract/replica.ts';
import { evictOldest } from '#protocols/shared/kit/collections/bounded-map.ts';
import { corruptionError } from '#protocols/shared/kit/corruption.ts';
import { requestKey } from '#protocols/shared/kit/requests/signed-batch.ts';
import { slicesOf } from '#protocols/shared/kit/encoding/slices.ts';
import { applySnapshot } from './execution.ts';
import {
  appendTo,
  configurationSchema,
  emptyLog,
  entryAt,
  lastIndexOf,
  latestConfiguration,
  type Log,
  type LogEntry,
  type LogPosition,
  resetLog,
  termAt,
  truncateFrom,
} from './log.ts';
import { logEntrySchema, logPositionSchema } from './messages.ts';
import type { LogCore, LogState, Snapshot } from './state.ts';

const logPrefix = 'log/';
const snapshotPrefix = 'snapshot/';
const paddedLogPrefixes = paddedPrefixes(logPrefix);
const paddedChunkPrefixes = paddedPrefixes(snapshotPrefix);
/** The size of one record of a snapshot: writes should stay small, and a journal's record below 64 KiB. */
const recordCharactersMax = 8_192;
const snapshotHeaderSchema = v.strictObject({
  position: logPositionSchema,
  configuration: configurationSchema,
  /** Where the log on the disk begins: at the snapshot's position, or before it. */
  base: logPositionSchema,
  /** The number of chunks. */
  pieces: integerSchema,
});

/** `log/0000000000000012`: 16 digits are enough for every index, and the keys sort in the order of the log. */
export function logKey(index: number): string {
  return numberedKey(paddedLogPrefixes, index);
}

/** `prefix` with as many zeros as a number of 0, 1, 2 … digits needs to fill 16 places. */
export function paddedPrefixes(prefix: string): readonly string[] {
  return Array.from({ length: 17 }, (_, digits) => prefix + '0'.repeat(16 - digits));
}

/** The key with the number `index` in 16 digits, for `prefixes` from `paddedPrefixes`. */
export function numberedKey(prefixes: readonly string[], index: number): string {
  const text = String(index);
  return (prefixes[text.length] as string) + text;
}

/** The writes that store `entries` from index `first` on. */
export function entryWrites(first: number, entries: readonly LogEntry[]): Write[] {
  // The schema ensures that an entry is JSON, but its interfaces lack the index signature of `Json`.
  return entries.map((entry, i) => ({
    type: 'put',
    key: logKey(first + i),
    value: entry as unknown as Json,
  }));
}

/** Removes the entries `from` to `to`, both included. */
export function truncationWrite(from: number, to: number): Write {
  return { type: 'deleteRange', from: logKey(from), to: logKey(to + 1) };
}

/**
 * Replaces the previous snapshot, and the entries `from` to `to`, both included, by `snapshot`. The rest of the log
 * begins above `base`. Must be one `persist`, so that a crash loses neither the old data nor the new.
 */
export function snapshotWrites(
  snapshot: Snapshot,
  { base, from, to }: { readonly base: LogPosition; readonly from: number; readonly to: number },
): Write[] {
  const { lastIncludedIndex: index, lastIncludedTerm: term, configuration } = snapshot;
  const chunks = slicesOf(snapshot.data, recordCharactersMax);
  const header = { position: { index, term }, configuration, base, pieces: chunks.length };
  return [
    { type: 'deleteRange', from: snapshotPrefix, to: `${snapshotPrefix}~` },
    { type: 'put', key: 'snapshot', value: header as unknown as Json },
    ...chunks.map((value, i): Write => {
      return { type: 'put', key: numberedKey(paddedChunkPrefixes, i), value };
    }),
    truncationWrite(from, to),
  ];
}

/** The write that keeps a replica stopped across restarts, after it has seen its fault model violated. */
export function stopReasonWrite(reason: string): Write {
  return { type: 'put', key: 'stopped', value: reason };
}

/** The position of the snapshot in `durable`, which this replica wrote. */
export function snapshotPositionOf(durable: DurableState): LogPosition | undefined {
  const header = durable.get('snapshot') as v.InferOutput<typeof snapshotHeaderSchema> | undefined;
  return header?.position;
}

/** Why the replica stopped voting before it crashed, or `null`. */
export function stopReasonIn(durable: DurableState): string | null {
  const stopped = durable.get('stopped') ?? null;
  return stopped === null || typeof stopped === 'string' ? stopped : corruptionError('stopped');
}

/**
 * Truncates the log at index `first`, where it diverges from that of `leader`, and appends `entries`. Returns the writes,
 * which the caller persists.
 */
export function replaceLogFrom(
  { state, rules, effects }: LogCore,
  leader: ReplicaId,
  first: number,
  entries: readonly LogEntry[],
): Write[] {
  const lastIndex = lastIndexOf(state.log);
  const writes = rules.entryWrites(first, entries);
  if (first <= lastIndex) {
    recordTruncatedRequests(state, first);
    truncateFrom(state.log, first);
    writes.unshift(truncationWrite(first, lastIndex));
    effects.push({ type: 'note', note: { note: 'truncated', from: first, to: lastIndex, leader } });
  }
  appendTo(state.log, entries);
  return writes;
}

function recordTruncatedRequests({ log, truncatedRequests }: LogState, first: number): void {
  for (let index = first; index <= lastIndexOf(log); index++) {
    const entry = entryAt(log, index);
    if (entry?.kind === 'command') truncatedRequests.set(requestKey(entry.request), index);
  }
  evictOldest(truncatedRequests, limits.removedRequestsMax);
}

/**
 * At a start: loads what the functions above wrote. No entry may be of a term above `currentTerm`. Returns what is
 * corrupt, or `null`. A replica must not vote with a corrupt disk.
 */
export function loadLog(core: LogCore, durable: DurableState, currentTerm: number): string | null {
  const { state } = core;
  const log = emptyLog(latestConfiguration(state.log).configuration);
  const recovered = recoverSnapshot(durable, log);
  if (!recovered.ok) return corruptionError('snapshot');
  const { snapshot } = recovered;
  let lastTerm = log.baseTerm;
  if (lastTerm > currentTerm) return corruptionError('snapshot');
  for (;;) {
    const index = lastIndexOf(log) + 1;
    const record = durable.get(logKey(index));
    if (record === undefined) break;
    const parsed = v.safeParse(logEntrySchema, record);
    if (!parsed.success) return corruptionError(`entry ${index}`);
    const entry = parsed.output;
    if (entry.term < lastTerm || entry.term > currentTerm)
      return corruptionError(`term of entry ${index}`);
    lastTerm = entry.term;
    appendTo(log, [entry]);
  }
  // If the disk has more log records than the loop has read, the log has a gap.
  let records = 0;
  for (const key of durable.keys()) if (key.startsWith(logPrefix)) records++;
  if (records !== log.entries.length) return corruptionError(`entry ${lastIndexOf(log) + 1}`);
  if (snapshot && termAt(log, snapshot.lastIncludedIndex) !== snapshot.lastIncludedTerm) {
    return corruptionError(`entry ${snapshot.lastIncludedIndex}`);
  }
  if (snapshot) {
    if (!applySnapshot(core, snapshot)) return corruptionError('snapshot');
    resetLog(state.log, { index: log.baseIndex, term: log.baseTerm }, snapshot.configuration);
  }
  appendTo(state.log, log.entries);
  return null;
}

/** Reads the snapshot on the disk, if there is one, and sets the base of `log` to the one on the disk. */
function recoverSnapshot(
  durable: DurableState,
  log: Log,
): { readonly ok: true; readonly snapshot: Snapshot | null } | { readonly ok: false } {
  const record = durable.get('snapshot');
  if (record === undefined) return { ok: true, snapshot: null };
  const parsed = v.safeParse(snapshotHeaderSchema, record);
  if (!parsed.success) return { ok: false };
  const { position, configuration, base, pieces } = parsed.output;
  const texts: string[] = [];
  while (texts.length < pieces) {
    const text = durable.get(numberedKey(paddedChunkPrefixes, texts.length));
    if (typeof text !== 'string') return { ok: false };
    texts.push(text);
  }
  resetLog(log, base, configuration);
  const { index: lastIncludedIndex, term: lastIncludedTerm } = position;
  const data = texts.join('');
  return { ok: true, snapshot: { lastIncludedIndex, lastIncludedTerm, configuration, data } };
}
