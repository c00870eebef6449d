/** What every protocol with signed requests does with them: it forwards them, and applies them once they are decided. */
import {
  isQuery,
  type ClientMessage,
  type SignedRequest,
} from '#protocols/shared/contract/service/client.ts';
import type { epochEnded, NoteOf, repeated } from '#protocols/shared/contract/display/events.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Effect } from '#protocols/shared/contract/replica.ts';
import { isDuplicateRequest, type Service } from '#protocols/shared/contract/service/service.ts';
import type { RequestOutcome } from '#protocols/shared/contract/service/sessions.ts';
import { writerOf } from '#protocols/shared/contract/display/summary.ts';
import { firstBatch, type Batch } from './signed-batch.ts';

/** Whether a client's message is a request that carries its signature. The host has checked that signature. */
export function hasClientSignature(message: ClientMessage): message is SignedRequest {
  return !isQuery(message) && 'proof' in message;
}

/** The part of a replica that is needed to forward requests. */
interface ForwardingReplica {
  readonly effects: {
    push(effect: Effect<{ readonly type: 'REQUEST'; readonly requests: Batch }, never>): unknown;
  };
}

/** Sends requests to other replicas, in as many messages as they need. */
export function forwardRequests(
  replica: ForwardingReplica,
  to: readonly ReplicaId[],
  requests: Batch,
): void {
  let rest = requests;
  while (rest.length > 0) {
    const batch = firstBatch(rest);
    replica.effects.push({ type: 'send', to, message: { type: 'REQUEST', requests: batch } });
    rest = rest.slice(batch.length);
  }
}

/**
 * Sends the first of the waiting requests again: a replica that missed them does not know that there is work. All
 * replicas may do this at the same time, so each sends only a little (K25).
 */
export function resendWaitingRequests(
  replica: ForwardingReplica,
  others: readonly ReplicaId[],
  waiting: Iterable<SignedRequest>,
): void {
  forwardRequests(replica, others, firstBatch(waiting, (others.length + 1) * others.length));
}

type AppliedNote = NoteOf<{ repeated: typeof repeated; epochEnded: typeof epochEnded }>;

/** The parts of a replica that are needed to apply a request. */
interface ExecutingReplica {
  /** `executedCount` is the number of commands executed so far. */
  readonly state: { executedCount: number };
  readonly context: { readonly service: Service };
  readonly effects: { push(effect: Effect<never, AppliedNote>): unknown };
}

/**
 * Gives a decided request the next index, and reports its result to the host and the screens. The caller answers the
 * client.
 *
 * @param execute executes the request at that index, or returns the outcome that it has already
 */
export function applyRequest(
  replica: ExecutingReplica,
  request: SignedRequest,
  execute: (index: number) => RequestOutcome,
): RequestOutcome {
  const { state, effects } = replica;
  const { service } = replica.context;
  const wasStopped = service.isStopped;
  const index = ++state.executedCount;
  const outcome = execute(index);
  effects.push({
    type: 'apply',
    index,
    command: request.command,
    result: outcome.result,
    ...writerOf([request]),
  });
  if (isDuplicateRequest(outcome, index)) {
    effects.push({ type: 'note', note: { note: 'repeated', index, first: outcome.index } });
  }
  if (service.isStopped && !wasStopped) {
    effects.push({ type: 'note', note: { note: 'epochEnded', index, digest: service.digest() } });
  }
  return outcome;
}
