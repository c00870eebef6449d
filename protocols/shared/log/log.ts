/** The log in memory, and the configurations in it. Only Raft changes its configuration within an epoch. */
import * as v from 'valibot';
import { type ClientRequest, replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { listBytesMax, requestBytes } from '#protocols/shared/kit/requests/batches.ts';

/**
 * `C_new`, or, while `votersOld` is not empty, the joint configuration `C_old,new` (§4.3): its decisions need a
 * majority of `votersOld` and a majority of `voters`.
 */
export interface Configuration {
  /** The voters of `C_new`; at least one. */
  readonly voters: readonly ReplicaId[];
  readonly votersOld: readonly ReplicaId[];
  /** Replicas that get every entry but have no vote (§4.2.1). One that is also in `votersOld` is being demoted. */
  readonly learners: readonly ReplicaId[];
  /** The planned change, until its newcomers have caught up as learners. Any later leader continues it (R32). */
  readonly next?: NextMembers;
}

export interface NextMembers {
  readonly voters: readonly ReplicaId[];
  readonly learners: readonly ReplicaId[];
  /** Newcomers that became learners only for this change. They are removed if it is abandoned. */
  readonly added: readonly ReplicaId[];
}

const idsSchema = v.pipe(
  v.custom<unknown[]>((x) => Array.isArray(x) && x.length <= limits.votersMax),
  v.array(replicaIdSchema),
  v.check((ids) => new Set(ids).size === ids.length, 'named twice'),
);

export const configurationSchema = v.pipe(
  v.strictObject({
    voters: idsSchema,
    votersOld: idsSchema,
    learners: idsSchema,
    next: v.exactOptional(
      v.strictObject({ voters: idsSchema, learners: idsSchema, added: idsSchema }),
    ),
  }),
  v.check(({ voters }) => voters.length > 0, 'nobody votes'),
);

/** A configuration and the index of the entry that names it, or of the snapshot it came with. */
export interface IndexedConfiguration {
  readonly index: number;
  readonly configuration: Configuration;
}

/** The last configuration at or below `index`; `indexed` must be sorted. */
export function configurationAt(
  indexed: readonly IndexedConfiguration[],
  index: number,
): IndexedConfiguration {
  const found = indexed.findLast((entry) => entry.index <= index) ?? indexed[0];
  if (!found) throw new Error('a log without a configuration');
  return found;
}

// The replicated log: an array of the entries above a base index. A snapshot replaces everything up to the base.
// Indices start at 1; index 0 stands for the empty log, with term 0.

/** A command, with the term of the leader that accepted it. */
export type LogEntry =
  | { readonly kind: 'command'; readonly term: number; readonly request: ClientRequest }
  /** The empty entry that a new leader appends first, so that all earlier entries can be committed (R11, §8). */
  | { readonly kind: 'noop'; readonly term: number }
  /** A membership change. It takes effect as soon as it is in a log, committed or not (R27). */
  | { readonly kind: 'config'; readonly term: number; readonly configuration: Configuration };

/** Index and term of an entry. By Log Matching (Fig. 3) this pair identifies the whole log up to there. */
export interface LogPosition {
  readonly index: number;
  readonly term: number;
}

export interface Log {
  /** Entries up to here are applied, in the snapshot, and no longer in the array; 0 before the first snapshot. */
  baseIndex: number;
  /** The term of the entry at `baseIndex`. */
  baseTerm: number;
  /** `entries[0]` has index `baseIndex + 1`. Terms never decrease along the array. */
  readonly entries: LogEntry[];
  /** In order of index: the configuration in force at the base, then one for each `config` entry above. Never empty. */
  readonly configurations: IndexedConfiguration[];
}

/** `initial` is in force until an entry or a snapshot names another configuration. */
export function emptyLog(initial: Configuration): Log {
  const configurations = [{ index: 0, configuration: initial }];
  return { baseIndex: 0, baseTerm: 0, entries: [], configurations };
}

/** Adds `entries` at the end. */
export function appendTo(log: Log, entries: readonly LogEntry[]): void {
  for (const entry of entries) {
    log.entries.push(entry);
    if (entry.kind !== 'config') continue;
    log.configurations.push({ index: lastIndexOf(log), configuration: entry.configuration });
  }
}

export function lastIndexOf(log: Log): number {
  return log.baseIndex + log.entries.length;
}

export function lastPositionOf(log: Log): LogPosition {
  const index = lastIndexOf(log);
  return { index, term: termAt(log, index) ?? log.baseTerm };
}

/** The entry at `index`, if the array holds it. */
export function entryAt(log: Log, index: number): LogEntry | undefined {
  return log.entries[index - log.baseIndex - 1];
}

/** The term of the entry at `index`; `undefined` above the last entry and below the base. */
export function termAt(log: Log, index: number): number | undefined {
  if (index === log.baseIndex) return log.baseTerm;
  return log.entries[index - log.baseIndex - 1]?.term;
}

/** Removes every entry from `index` on with its configuration: the one before is in force again (R27). */
export function truncateFrom(log: Log, index: number): void {
  log.entries.length = Math.max(0, index - log.baseIndex - 1);
  const { configurations } = log;
  while (configurations.length > 1 && (configurations.at(-1)?.index ?? 0) >= index) {
    configurations.pop();
  }
}

/** Removes every entry up to `index`, which must be in the log. */
export function compactTo(log: Log, index: number): void {
  const term = termAt(log, index);
  if (term === undefined) throw new Error(`no entry ${index} to compact to`);
  log.entries.splice(0, index - log.baseIndex);
  log.baseIndex = index;
  log.baseTerm = term;
  const before = log.configurations.filter((indexed) => indexed.index <= index).length;
  if (before > 1) log.configurations.splice(0, before - 1);
}

/** Empties the log. It begins again above `base`, where `configuration` is in force. */
export function resetLog(log: Log, base: LogPosition, configuration: Configuration): void {
  log.entries.length = 0;
  log.baseIndex = base.index;
  log.baseTerm = base.term;
  log.configurations.splice(0, Infinity, { index: base.index, configuration });
}

/** The latest configuration in the log, committed or not (R27). Called after every step, so it must be fast. */
export function latestConfiguration({ configurations }: Log): IndexedConfiguration {
  const latest = configurations[configurations.length - 1];
  if (!latest) throw new Error('a log without a configuration');
  return latest;
}

/** The entries from `index` on that one message may carry: bounded in count and in bytes. */
export function entriesFrom(log: Log, index: number): readonly LogEntry[] {
  const start = index - log.baseIndex - 1;
  const end = Math.min(log.entries.length, start + limits.entriesPerAppendMax);
  let bytes = 0;
  let stop = start;
  for (; stop < end; stop++) {
    const entry = log.entries[stop];
    bytes += entry ? entryBytes(entry) : 0;
    if (bytes > listBytesMax) break;
  }
  return log.entries.slice(start, stop);
}

/** An upper bound for the bytes of `entries` as JSON text. */
export function bytesOfEntries(entries: readonly LogEntry[]): number {
  return entries.reduce((sum, entry) => sum + entryBytes(entry), 0);
}

/** An upper bound for the bytes of `entry` as JSON text: an id takes 35 in a list. */
function entryBytes(entry: LogEntry): number {
  switch (entry.kind) {
    case 'command':
      return requestBytes(entry.request);
    case 'config': {
      const { voters, votersOld, learners, next } = entry.configuration;
      const plannedLists = next ? [next.voters, next.learners, next.added] : [];
      return 192 + 35 * [voters, votersOld, learners, ...plannedLists].flat().length;
    }
    case 'noop':
      return 64;
  }
}

/**
 * The last position at or below `index` whose term is at most `term`. Terms never decrease, so a binary search finds it
 * quickly, even for a hostile `index` and `term`.
 */
export function lastPositionAtMost(log: Log, index: number, term: number): LogPosition {
  let low = log.baseIndex;
  let high = Math.max(low, Math.min(index, lastIndexOf(log)));
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    if ((termAt(log, middle) ?? 0) <= term) low = middle;
    else high = middle - 1;
  }
  return { index: low, term: termAt(log, low) ?? log.baseTerm };
}
