/** Requests that a client has sent and that are still unanswered. */
import { ReplyCollector } from './answers.ts';
import {
  isQuery,
  type ClientMessage,
  type ClientQuery,
} from '#protocols/shared/contract/service/client.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';

export interface PendingRequest<R extends ClientMessage = ClientMessage> {
  /** The request. Retries send it unchanged, so that every replica can deduplicate it. */
  readonly request: R;
  sentTo: ReplicaId;
  /** The replicas that did not answer this request. The client tries all others before it tries one of these again. */
  readonly triedReplicas: Set<ReplicaId>;
  /** The number of timer periods since the request was last sent. */
  periodsSinceSent: number;
  /** How often the request was sent again. */
  retryCount: number;
  /** Whether a leader hint redirected the request since the last timeout. Stops two stale hints from causing a loop. */
  wasRedirected: boolean;
  /** Whether the request was sent to all replicas. */
  isBroadcast: boolean;
  answers: ReplyCollector;
  /** The retries that remain while the client waits for a grant; `null` until the common quota refuses the request. */
  retriesLeft: number | null;
}

export function newPendingRequest<R extends ClientMessage>(
  request: R,
  sentTo: ReplicaId,
): PendingRequest<R> {
  return {
    request,
    sentTo,
    triedReplicas: new Set(),
    periodsSinceSent: 0,
    retryCount: 0,
    wasRedirected: false,
    isBroadcast: false,
    answers: new ReplyCollector(),
    retriesLeft: null,
  };
}

/** Whether the request is a query that goes to all replicas at once and is not sent again. */
export function isQuorumRead(request: ClientMessage): request is ClientQuery {
  return isQuery(request) && request.read === 'quorum';
}

/** Adds `pending` to the list of requests for `to`. */
export function addToOutbox(
  lists: Map<ReplicaId, PendingRequest[]>,
  to: ReplicaId,
  pending: PendingRequest,
): void {
  const list = lists.get(to);
  if (list) list.push(pending);
  else lists.set(to, [pending]);
}
