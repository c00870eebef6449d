/** What screens show of a replica that runs a file, and of its messages. */
import {
  type EntrySummary,
  logTailMax,
  type MessageSummary,
  type ReplicaSummary,
  summarizeBatch,
  writerOf,
} from '#protocols/shared/contract/display/summary.ts';
import type { OwnEntry, OwnMessage } from './messages.ts';
import { storedEntryAt, readStoredField, storedLogLength } from './records.ts';
import { type OwnState, decodeRequest } from './state.ts';

/** Caches summaries: the simulator asks often, and parsing a command is slow. An entry never changes its index. */
const summaryCache = new WeakMap<OwnEntry, EntrySummary>();

function summarizeEntry(entry: OwnEntry, index: number): EntrySummary {
  const cached = summaryCache.get(entry);
  if (cached) return cached;
  const request = decodeRequest(entry.command);
  const requests = request ? [request] : [];
  const summary: EntrySummary = {
    index,
    term: entry.term,
    kind: request ? 'command' : 'noop',
    batch: summarizeBatch(requests),
    ...writerOf(requests),
  };
  summaryCache.set(entry, summary);
  return summary;
}

export function summarize(state: Readonly<OwnState>): ReplicaSummary {
  const { voters, role, term, leader, votedFor, votes, committedCommands, diskRecords } = state;
  const lastIndex = storedLogLength(diskRecords);
  const log: EntrySummary[] = [];
  for (let index = Math.max(1, lastIndex - logTailMax + 1); index <= lastIndex; index++) {
    log.push(summarizeEntry(storedEntryAt(diskRecords, index) as OwnEntry, index));
  }
  // A vote from before a crash is known only if the file stores it under the paper's name, `votedFor`.
  const stored = readStoredField(diskRecords, 'votedFor');
  return {
    role,
    term,
    leader,
    votedFor: votedFor ?? (typeof stored === 'number' ? (voters[stored - 1] ?? null) : null),
    votes,
    commitIndex: committedCommands.length,
    lastIndex,
    log,
    match: {},
    snapshotIndex: 0,
    configuration: { voters, votersOld: [], learners: [] },
    assumptionBroken: null,
  };
}

export function summarizeMessage(message: OwnMessage): MessageSummary {
  const { type: name, term } = message;
  if (message.type === 'RequestVote') return { name, term, shape: 'request', heavy: false };
  if (message.type === 'Append')
    return { name, term, shape: 'request', heavy: message.entries.length > 0 };
  const isGranted = message.type === 'Vote' ? message.granted : message.success;
  return { name, term, shape: isGranted ? 'granted' : 'refused', heavy: false };
}
