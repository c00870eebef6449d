/** What Raft keeps on the disk besides log and snapshot: `term` and `vote`. */
import * as v from 'valibot';
import { integerSchema, replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { DurableState, Write } from '#protocols/shared/contract/replica.ts';
import { corruptionError } from '#protocols/shared/kit/corruption.ts';
import { loadLog } from '#protocols/shared/log/durable.ts';
import type { Raft } from './state.ts';

const votedForSchema = v.nullable(replicaIdSchema);

/** Term and vote are always written together: otherwise a replica could vote twice in a term. */
export function hardStateWrites(currentTerm: number, votedFor: ReplicaId | null): Write[] {
  return [
    { type: 'put', key: 'term', value: currentTerm },
    { type: 'put', key: 'vote', value: votedFor },
  ];
}

/** Reads back term, vote, snapshot and log. Returns a description of any corruption, or `null`. */
export function recover(raft: Raft, durable: DurableState): string | null {
  const currentTerm = durable.get('term') ?? 0;
  const votedFor = durable.get('vote') ?? null;
  if (!v.is(integerSchema, currentTerm)) return corruptionError('term');
  if (!v.is(votedForSchema, votedFor)) return corruptionError('vote');
  const error = loadLog(raft, durable, currentTerm);
  if (error !== null) return error;
  raft.state.currentTerm = currentTerm;
  raft.state.votedFor = votedFor;
  return null;
}
