/** The pool: clients' requests, which every replica keeps until they are executed (C17, C18, H8). */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ClientMessage, SignedRequest } from '#protocols/shared/contract/service/client.ts';
import type { RequestOutcome } from '#protocols/shared/contract/service/sessions.ts';
import { firstBatch, type Batch } from '#protocols/shared/kit/requests/signed-batch.ts';
import { type HotStuff, note, otherVoters } from './state.ts';
import type { Node } from './certificates.ts';
import {
  hasClientSignature,
  forwardRequests,
  resendWaitingRequests,
} from '#protocols/shared/kit/requests/signed-requests.ts';

/**
 * Keeps the requests of its own clients, and forwards new ones to all, since any later leader may have to propose them.
 * Our addition: in the paper, a client sends to all replicas itself (H8).
 */
export function onRequest(hotStuff: HotStuff, messages: readonly ClientMessage[]): void {
  const requests = messages.filter(hasClientSignature);
  if (requests.length < messages.length) {
    const count = messages.length - requests.length;
    note(hotStuff, { note: 'requestsRefused', reason: 'unsigned', count });
  }
  if (hotStuff.state.stopped !== null) return refuseRequests(hotStuff, requests, 'stopped-voting');
  forwardRequests(hotStuff, otherVoters(hotStuff.state), enqueueRequests(hotStuff, requests));
}

/** Answers executed requests again, and queues the rest. Returns those that were not queued before. */
function enqueueRequests(hotStuff: HotStuff, requests: readonly SignedRequest[]): SignedRequest[] {
  const { context, state } = hotStuff;
  const newRequests: SignedRequest[] = [];
  const overflow: SignedRequest[] = [];
  for (const request of requests) {
    const outcome = context.service.outcomeOf(request);
    if (outcome !== null) {
      replyToClient(hotStuff, request, outcome);
      continue;
    }
    if (state.requests.has(request)) continue;
    if (state.requests.hasRoomFor(request, context.service)) {
      state.requests.add(request, context.service);
      newRequests.push(request);
    } else {
      overflow.push(request);
    }
  }
  refuseRequests(hotStuff, overflow, 'overloaded');
  return newRequests;
}

/**
 * Queues forwarded requests, and those of a proposed block, since the block may be abandoned (C18). Requests that have
 * executed get no reply here, since their clients did not ask this replica.
 */
export function addPendingRequests({ state, context }: HotStuff, batch: Batch): void {
  const { requests } = state;
  for (const request of batch) {
    if (requests.has(request) || context.service.outcomeOf(request) !== null) continue;
    if (requests.hasRoomFor(request, context.service)) requests.add(request, context.service);
  }
}

/** Sends the next waiting requests again, by default to everybody. */
export function resendRequests(
  hotStuff: HotStuff,
  to: readonly ReplicaId[] = otherVoters(hotStuff.state),
): void {
  resendWaitingRequests(hotStuff, to, hotStuff.state.requests.roundRobin());
}

/** Whether any request waits. Drops those that have executed, or that their client gave up. */
export function hasPendingRequests({ state, context }: HotStuff): boolean {
  return !state.requests.unanswered(context.service).next().done;
}

/** The batch for a block on `parent`: waiting requests that are in no uncommitted block below it (C17). */
export function nextBatchOn(parent: Node, { state, context }: HotStuff): Batch {
  const proposedBatches: Batch[] = [];
  for (let node: Node | null = parent; node?.block; node = node.parent) {
    if (node.height <= state.lastCommitted.height) break;
    proposedBatches.push(node.block.batch);
  }
  return firstBatch(
    state.requests.unanswered(context.service, { excluded: proposedBatches }),
    state.setting.voters.length - 1,
  );
}

/**
 * Replies to a client, which accepts f + 1 equal replies (H8). The reply names no leader, since that leader may crash
 * before the next request. The client's own replica forwards requests to all.
 */
export function replyToClient(
  { effects }: HotStuff,
  { client, seq }: SignedRequest,
  { index, result }: RequestOutcome,
): void {
  const reply = { type: 'done', seq, index, result, leader: null } as const;
  effects.push({ type: 'reply', to: client, reply });
}

function refuseRequests(
  hotStuff: HotStuff,
  requests: readonly SignedRequest[],
  reason: 'overloaded' | 'stopped-voting',
): void {
  if (requests.length === 0) return;
  note(hotStuff, { note: 'requestsRefused', reason, count: requests.length });
  for (const { client, seq } of requests) {
    const reply = { type: 'refused', seq, reason, leader: null } as const;
    hotStuff.effects.push({ type: 'reply', to: client, reply });
  }
}
