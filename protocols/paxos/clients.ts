/**
 * The requests that wait for a slot, and the order in which they get one. Members take turns (SP11). Where replicas
 * compete for slots, the fastest would win them all, so the winners also propose for the losers (SP10). None of this is
 * in the papers.
 */
import type { ClientRequest } from '#protocols/shared/contract/service/client.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { QuotaId } from '#protocols/shared/contract/service/rights.ts';
import { evictOldest } from '#protocols/shared/kit/collections/bounded-map.ts';
import {
  broadcastBytesMax,
  sendingTicks,
  unsignedWireBytes,
} from '#protocols/shared/kit/requests/bandwidth.ts';
import { listBytesMax, requestBytes } from '#protocols/shared/kit/requests/batches.ts';
import { hasRoomInPool } from '#protocols/shared/kit/requests/request-pool.ts';
import { requestKey } from '#protocols/shared/kit/requests/signed-batch.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { refuseRequests } from '#protocols/shared/log/requests.ts';
import type { Message, Value } from './messages.ts';
import {
  armTimer,
  asLeader,
  cancelTimer,
  contactOf,
  isFastSlot,
  otherVoters,
  send,
  timers,
  type Paxos,
  type PaxosState,
  type RequestQueue,
} from './state.ts';

type Requests = readonly ClientRequest[];

/** The approximate size of a value on the wire. */
export const wireBytesOf = ({ requests }: Value): number =>
  requests.reduce((sum, request) => sum + unsignedWireBytes(request), 0);

// ── Requests wait in queues (SP11) ──────────────────────────────────────────────────────────────────────────────────

/** Queues the requests that clients have sent to the replica `contact`, and refuses those over the queue limits. */
export function acceptRequests(paxos: Paxos, contact: ReplicaId, requests: Requests): void {
  const { state } = paxos;
  if (requests.length === 0) return;
  if (state.stopReason !== null) return refuseRequests(paxos, contact, requests, 'stopped-voting');
  // Only non-leaders filter out client retries: a leader drains its queues before retries can pile up.
  const newRequests = asLeader(state) ? requests : unqueuedRequests(state, contact, requests);
  const refused = enqueueRequests(paxos, contact, newRequests);
  refuseRequests(paxos, contact, refused, 'overloaded');
  if (contact === state.self) trackUnanswered(state, requests, refused);
}

/** Tracks unanswered requests. Above the limit the oldest are dropped, and their clients retry (K11). */
function trackUnanswered(
  { unansweredRequests }: PaxosState,
  requests: Requests,
  refused: Requests,
): void {
  for (const request of requests) unansweredRequests.set(requestKey(request), request);
  for (const request of refused) unansweredRequests.delete(requestKey(request));
  if (unansweredRequests.size <= limits.requestsWaitingMax) return;
  evictOldest(unansweredRequests, limits.requestsWaitingMax / 2);
}

/** Whether this replica has requests that it must bring into a slot. */
export function hasWaitingRequests(state: PaxosState): boolean {
  return state.requestQueues.size > 0 || state.pendingValues.has(state.self);
}

function queueKey(contact: ReplicaId, quota: QuotaId): string {
  return `${contact} ${quota}`;
}

function queuesOf(state: PaxosState, contact: ReplicaId): [key: string, queue: RequestQueue][] {
  return [...state.requestQueues].filter(([, queue]) => queue.contact === contact);
}

/** Adds each request to the queue of its quota. Returns the requests that exceed the queue limits (K11). */
export function enqueueRequests(
  { state, context }: Paxos,
  contact: ReplicaId,
  requests: Requests,
): Requests {
  let queuedCount = 0;
  for (const [, queue] of queuesOf(state, contact)) queuedCount += queue.requests.length;
  const refused: ClientRequest[] = [];
  for (const request of requests) {
    const quota = context.service.quotaOf(request.client);
    const key = queueKey(contact, quota);
    const queue = state.requestQueues.get(key) ?? { contact, requests: [] };
    if (!hasRoomInPool(quota, queue.requests.length, queuedCount)) {
      refused.push(request);
      continue;
    }
    queue.requests.push(request);
    state.requestQueues.set(key, queue);
    queuedCount++;
  }
  return refused;
}

/** Returns the `requests` that are neither queued for `contact` nor in this replica's pending value. */
export function unqueuedRequests(
  state: PaxosState,
  contact: ReplicaId,
  requests: Requests,
): Requests {
  const waiting = queuesOf(state, contact).flatMap(([, queue]) => queue.requests);
  const pending = state.pendingValues.get(state.self);
  if (pending && contactOf(state, pending) === contact) waiting.push(...pending.requests);
  const queuedKeys = new Set(waiting.map(requestKey));
  return requests.filter((request) => !queuedKeys.has(requestKey(request)));
}

/**
 * Drops the waiting copies of requests that have just executed, so that retries take no further slots (SP11, K27). Each
 * contact answers its own clients when it executes the slot.
 */
export function dropExecutedCopies(paxos: Paxos, executed: Requests): void {
  const { requestQueues, pendingValues } = paxos.state;
  if (requestQueues.size + pendingValues.size === 0) return;
  const keys = new Set(executed.map(requestKey));
  const isCopy = (request: ClientRequest): boolean => keys.has(requestKey(request));
  for (const [key, { contact, requests }] of requestQueues) {
    const rest = requests.filter((request) => !isCopy(request));
    if (rest.length > 0) requestQueues.set(key, { contact, requests: rest });
    else requestQueues.delete(key);
  }
  for (const [owner, value] of pendingValues) {
    const rest = value.requests.filter((request) => !isCopy(request));
    if (rest.length > 0) pendingValues.set(owner, { ...value, requests: rest });
    else removePendingValue(paxos, value);
  }
}

/** Removes and returns the next value to propose. At least one request must be pending. */
export function takeNextValue(state: PaxosState): Value {
  const ownValue = state.pendingValues.get(state.self);
  state.pendingValues.delete(state.self);
  return ownValue ?? takeBatch(state, state.voters.length);
}

/**
 * Batches the queued requests of one contact replica into a value. The queues are served round robin (SP11).
 *
 * @param copies how often the value will be sent. Together they fit one broadcast, or it has one request (K25)
 */
function takeBatch(state: PaxosState, copies: number): Value {
  const [firstQueue] = state.requestQueues.values();
  if (!firstQueue) throw new Error('no request waits');
  const requests: ClientRequest[] = [];
  let bytes = 0;
  let broadcastBytes = 0;
  for (const [key, queue] of queuesOf(state, firstQueue.contact)) {
    const countBefore = requests.length;
    for (const request of queue.requests) {
      const size = requestBytes(request);
      if (requests.length >= limits.requestsPerMessageMax || bytes + size > listBytesMax) break;
      const cost = copies * unsignedWireBytes(request);
      if (requests.length > 0 && broadcastBytes + cost > broadcastBytesMax) break;
      requests.push(request);
      bytes += size;
      broadcastBytes += cost;
    }
    if (requests.length === countBefore) continue;
    queue.requests.splice(0, requests.length - countBefore);
    state.requestQueues.delete(key);
    if (queue.requests.length > 0) state.requestQueues.set(key, queue);
  }
  return { taker: state.voters.indexOf(firstQueue.contact), requests };
}

// ── Values compete for slots (SP10) ─────────────────────────────────────────────────────────────────────────────────

/** Batches queued requests into this replica's pending value, unless it has one. At least one request must be pending. */
export function batchNextValue(state: PaxosState): void {
  const { pendingValues, self, voters, setting } = state;
  if (pendingValues.has(self)) return;
  // On the fast path, every vote carries the value to all.
  const copies = setting.fastStepCount > 0 ? voters.length ** 2 : voters.length;
  pendingValues.set(self, takeBatch(state, copies));
}

/** The oldest pending value, this replica's or another's. Proposing it first prevents starvation (SP10). */
export function oldestPendingValue({ pendingValues }: PaxosState): Value | undefined {
  return pendingValues.values().next().value;
}

/** Removes a decided `value` from the pending values. */
export function removePendingValue(paxos: Paxos, value: Value): void {
  const { state } = paxos;
  for (const [owner, pending] of state.pendingValues) {
    if (!isSame(pending, value)) continue;
    state.pendingValues.delete(owner);
    if (owner === state.self) cancelTimer(paxos, timers.help);
  }
}

/**
 * Asks all others to propose `value`, which has lost `slot`; at most once per election timeout (SP10). All replicas may
 * be asking, so after a long value it waits until one phone could have sent all their copies (K27).
 */
export function askPeersToPropose(paxos: Paxos, slot: number, value: Value): void {
  const { state, context } = paxos;
  if (state.activeTimers.has(timers.help)) return;
  const ticks = Math.ceil(sendingTicks(state.voters.length ** 2 * wireBytesOf(value)));
  armTimer(paxos, timers.help, Math.max(context.timing.electionTicksMin, ticks));
  send(paxos, otherVoters(state), { type: 'Help', slot, value });
}

/**
 * Stores a peer's value that lost a slot, to propose it before this replica's next value (SP10). Our addition.
 * An idle replica would only add contention, so it proposes the value only when asked a second time:
 * the requester may then have no link to the replicas that win.
 */
export function onHelp(paxos: Paxos, from: ReplicaId, help: Message<'Help'>): void {
  const { state } = paxos;
  const { pendingValues, self } = state;
  const { slot, value } = help;
  const isOrderedByLeader = state.setting.hasLeader && !isFastSlot(state, slot);
  if (isOrderedByLeader) return;
  if (isDecidedAfter(state, slot, value)) return;
  const isAskedAgain = isSame(pendingValues.get(from), value);
  if (isAskedAgain && !pendingValues.has(self)) pendingValues.set(self, value);
  pendingValues.set(from, value);
}

/** Whether `value` was recently decided after `slot`. A miss is harmless, since duplicates execute only once (SP9). */
function isDecidedAfter(
  { decisions, decidedUpTo }: PaxosState,
  slot: number,
  value: Value,
): boolean {
  const oldestSlot = Math.max(slot, decidedUpTo - limits.slotsBehindSnapshot);
  for (let later = decidedUpTo; later > oldestSlot; later--) {
    if (isSame(decisions.get(later)?.value, value)) return true;
  }
  return false;
}
