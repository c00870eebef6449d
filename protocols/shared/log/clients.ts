/**
 * The entry points for clients' requests and queries. A replica keeps both until they are answered, and forwards them to
 * each new leader at once. So no client has to wait for its own timeout after an election.
 */
import {
  type ClientMessage,
  type ClientRequest,
  isQuery,
} from '#protocols/shared/contract/service/client.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ProxyMessage } from './messages.ts';
import {
  retryReadIndices,
  onQueries,
  onReadIndex,
  onReadIndexResponse,
  updateReads,
} from './reads.ts';
import {
  onForwardReplies,
  onForwardRequests,
  forwardOrOrder,
  requeueOwnRequests,
  acceptRequests,
} from './requests.ts';
import type { LogCore, LogState } from './state.ts';

/**
 * Receives the queries and requests of this replica's own clients. In Raft §8 clients send everything to the leader;
 * here any replica is their *contact*, and returns the answer (R41).
 */
export function onRequest(core: LogCore, messages: readonly ClientMessage[]): void {
  onQueries(core, messages.filter(isQuery));
  acceptRequests(core, core.state.self, messages.filter(isRequest));
}

function isRequest(message: ClientMessage): message is ClientRequest {
  return !isQuery(message);
}

/** Dispatches a message that another replica sends on behalf of clients. Our addition to Raft §8 (R38, R41). */
export function onProxyMessage(core: LogCore, from: ReplicaId, message: ProxyMessage): void {
  switch (message.type) {
    case 'ForwardRequests':
      return onForwardRequests(core, from, message.requests);
    case 'ForwardReplies':
      return onForwardReplies(core, message);
    case 'ReadIndex':
      return onReadIndex(core, from, message);
    case 'ReadIndexResponse':
      return onReadIndexResponse(core, from, message);
  }
}

/** Called after every step. Advances the requests and queries that wait for a leader, in the pool, or for a read index. */
export function advanceClientRequests(core: LogCore): void {
  const { state } = core;
  if (hasLeaderChanged(state)) {
    const { leaderId: leader, currentTerm: term } = state;
    state.forwardedTo = leader === null ? null : { leader, term };
    requeueOwnRequests(core);
    retryReadIndices(core);
  }
  forwardOrOrder(core);
  updateReads(core);
}

/** Whether the leader or its term has changed. A re-elected leader may have dropped the forwarded requests. */
function hasLeaderChanged({ forwardedTo, leaderId, currentTerm }: LogState): boolean {
  if (forwardedTo === null) return leaderId !== null;
  return forwardedTo.leader !== leaderId || forwardedTo.term !== currentTerm;
}
