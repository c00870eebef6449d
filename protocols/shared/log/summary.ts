/** The log and the layer's messages as a screen shows them. */
import {
  type EntrySummary,
  logTailMax,
  type MessageSummary,
  writerOf,
  summarizeBatch,
  type BatchSummary,
} from '#protocols/shared/contract/display/summary.ts';
import { lastIndexOf, latestConfiguration, type Log, type LogEntry } from './log.ts';
import type { ProxyMessage } from './messages.ts';
import type { LogState } from './state.ts';

/** The fields of a `ReplicaSummary` that the layer knows. */
export function summarizeLog({ currentTerm, leaderId, commitIndex, log, snapshot }: LogState) {
  const { voters, votersOld, learners } = latestConfiguration(log).configuration;
  return {
    term: currentTerm,
    leader: leaderId,
    commitIndex,
    lastIndex: lastIndexOf(log),
    log: summarizeTail(log),
    snapshotIndex: snapshot?.lastIncludedIndex ?? 0,
    configuration: { voters, votersOld, learners },
  };
}

export function summarizeProxyMessage(message: ProxyMessage): MessageSummary {
  const request = { name: message.type, term: null, shape: 'request', heavy: true } as const;
  switch (message.type) {
    case 'ForwardRequests':
    case 'ReadIndex':
      return request;
    case 'ReadIndexResponse':
      return { ...request, shape: message.success ? 'granted' : 'refused' };
    case 'ForwardReplies':
      return { ...request, shape: message.replies.some(isRefused) ? 'refused' : 'granted' };
  }
}

function isRefused({ reply }: { readonly reply: { readonly type: string } }): boolean {
  return reply.type === 'refused';
}

function summarizeTail(log: Log): EntrySummary[] {
  const first = Math.max(0, log.entries.length - logTailMax);
  return log.entries
    .slice(first)
    .map((entry, i) => summarizeEntry(entry, log.baseIndex + first + i + 1));
}

export function summarizeEntry(entry: LogEntry, index: number): EntrySummary {
  const requests = entry.kind === 'command' ? [entry.request] : [];
  return {
    index,
    term: entry.term,
    kind: entry.kind,
    batch: batchOf(entry),
    ...writerOf(requests),
  };
}

function batchOf(entry: LogEntry): BatchSummary {
  switch (entry.kind) {
    case 'command':
      return summarizeBatch([entry.request]);
    case 'config': {
      const { voters, votersOld, learners } = entry.configuration;
      const old = votersOld.length > 0 ? `${votersOld.length} → ` : '';
      return { label: `${old}${voters.length} voters, ${learners.length} learners` };
    }
    case 'noop':
      return {};
  }
}
