/** Signed requests of clients: a replica keeps them until they execute, and answers them (P1 to P3). */
import type { ClientMessage, SignedRequest } from '#protocols/shared/contract/service/client.ts';
import type { RequestOutcome } from '#protocols/shared/contract/service/sessions.ts';
import { committedOutcome, type SlotsCore } from './state.ts';
import { hasClientSignature } from '#protocols/shared/kit/requests/signed-requests.ts';

/** Handles the signed requests of this replica's own clients. Returns those that still await execution. */
export function acceptClientRequests(
  core: SlotsCore,
  messages: readonly ClientMessage[],
): SignedRequest[] {
  const requests = messages.filter(hasClientSignature);
  if (core.state.stopReason === null) return enqueueRequests(core, requests);
  refuseRequests(core, requests, 'stopped-voting');
  return [];
}

/**
 * Waits for the requests that another replica has forwarded, and does not forward them again (PBFT §4.1; P3). It sends
 * no answer for old ones, since their clients did not ask (K11).
 */
export function onForwardedRequests(core: SlotsCore, requests: readonly SignedRequest[]): void {
  for (const request of requests) {
    if (committedOutcome(core, request) === null) addToPool(core, request);
  }
}

/** Answers executed requests again and keeps the rest waiting (P2, P3). Returns those that wait. */
function enqueueRequests(core: SlotsCore, requests: readonly SignedRequest[]): SignedRequest[] {
  const { context } = core;
  const fresh: SignedRequest[] = [];
  const overQuota: SignedRequest[] = [];
  for (const request of requests) {
    const outcome = context.service.outcomeOf(request);
    if (outcome !== null) replyToClient(core, request, outcome);
    if (committedOutcome(core, request) !== null) continue;
    const isKept = addToPool(core, request);
    if (isKept) fresh.push(request);
    else overQuota.push(request);
  }
  refuseRequests(core, overQuota, 'overloaded');
  return fresh;
}

/** Keeps a request until it executes. `false` if its member's quota is full. */
function addToPool(core: SlotsCore, request: SignedRequest): boolean {
  const { requests } = core.state;
  const { service } = core.context;
  if (requests.has(request)) return true;
  if (!requests.hasRoomFor(request, service)) return false;
  requests.add(request, service);
  core.ordering.onWaiting?.(request);
  return true;
}

/** Every replica answers the client directly (§4.2). */
export function replyToClient(
  core: SlotsCore,
  request: SignedRequest,
  outcome: RequestOutcome,
): void {
  const { ordering, effects } = core;
  const { client, seq } = request;
  const { index, result } = outcome;
  const leader = ordering.leader();
  const view = ordering.tentativeViewOf?.(outcome) ?? null;
  const tentative = view === null ? {} : { tentative: view };
  const reply = { type: 'done', seq, index, result, leader, ...tentative } as const;
  effects.push({ type: 'reply', to: client, reply });
}

function refuseRequests(
  core: SlotsCore,
  requests: readonly SignedRequest[],
  reason: 'overloaded' | 'stopped-voting',
): void {
  const { ordering, effects } = core;
  const count = requests.length;
  if (count === 0) return;
  effects.push({ type: 'note', note: { note: 'requestsRefused', reason, count } });
  const leader = ordering.leader();
  for (const { client, seq } of requests) {
    effects.push({ type: 'reply', to: client, reply: { type: 'refused', seq, reason, leader } });
  }
}
