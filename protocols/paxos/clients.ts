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
  othersOf,
  send,
  timers,
  type Paxos,
  type PaxosState,
  type Queue,
} from './state.ts';

type Requests = readonly ClientRequest[];

// ── Requests wait in queues (SP11) ──────────────────────────────────────────────────────────────────────────────────

/** Queues the requests that clients have sent to the replica `contact`, and refuses those that find no room. */
export function acceptRequests(paxos: Paxos, contact: ReplicaId, requests: Requests): void {
  const { state } = paxos;
  if (requests.length === 0) return;
  if (state.stopped !== null) return refuseRequests(paxos, contact, requests, 'stopped-voting');
  // A leader soon proposes all that waits. Elsewhere the retries of clients would pile up.
  const fresh = asLeader(state) ? requests : notYetWaiting(state, contact, requests);
  const refused = enqueue(paxos, contact, fresh);
  refuseRequests(paxos, contact, refused, 'overloaded');
  if (contact === state.self) rememberUnanswered(state, requests, refused);
}

/** K11: above the limit it forgets the oldest requests. Their clients repeat them. */
function rememberUnanswered(
  { unanswered }: PaxosState,
  requests: Requests,
  refused: Requests,
): void {
  for (const request of requests) unanswered.set(requestKey(request), request);
  for (const request of refused) unanswered.delete(requestKey(request));
  if (unanswered.size <= limits.requestsWaitingMax) return;
  evictOldest(unanswered, limits.requestsWaitingMax / 2);
}

/** Whether this replica has requests that it must bring into a slot. */
export function hasWaiting(state: PaxosState): boolean {
  return state.queues.size > 0 || state.wanted.has(state.self);
}

function queueKey(contact: ReplicaId, quota: QuotaId): string {
  return `${contact} ${quota}`;
}

function queuesOf(state: PaxosState, contact: ReplicaId): [key: string, queue: Queue][] {
  return [...state.queues].filter(([, queue]) => queue.contact === contact);
}

/** Adds the requests to the queues of their quotas. Returns those that find no room (K11). */
export function enqueue(
  { state, context }: Paxos,
  contact: ReplicaId,
  requests: Requests,
): Requests {
  let count = 0;
  for (const [, queue] of queuesOf(state, contact)) count += queue.requests.length;
  const refused: ClientRequest[] = [];
  for (const request of requests) {
    const quota = context.service.quotaOf(request.client);
    const key = queueKey(contact, quota);
    const queue = state.queues.get(key) ?? { contact, requests: [] };
    if (!hasRoomInPool(quota, queue.requests.length, count)) {
      refused.push(request);
      continue;
    }
    queue.requests.push(request);
    state.queues.set(key, queue);
    count++;
  }
  return refused;
}

/** Those of `requests` that are neither in a queue of `contact` nor in the value for which this replica competes. */
export function notYetWaiting(state: PaxosState, contact: ReplicaId, requests: Requests): Requests {
  const waiting = queuesOf(state, contact).flatMap(([, queue]) => queue.requests);
  const wanted = state.wanted.get(state.self);
  if (wanted && contactOf(state, wanted) === contact) waiting.push(...wanted.requests);
  const keys = new Set(waiting.map(requestKey));
  return requests.filter((request) => !keys.has(requestKey(request)));
}

/** SP11: `request` has executed through another replica. A second slot for it would only delay the others. */
export function withdraw({ state, context }: Paxos, request: ClientRequest): void {
  const key = queueKey(state.self, context.service.quotaOf(request.client));
  const requests = state.queues.get(key)?.requests ?? [];
  const place = requests.findIndex(
    (one) => one.seq === request.seq && one.client === request.client,
  );
  if (place < 0) return;
  requests.splice(place, 1);
  if (requests.length === 0) state.queues.delete(key);
}

/** Removes the next value from all that waits at this replica. Something must wait. */
export function dequeue(state: PaxosState): Value {
  const own = state.wanted.get(state.self);
  state.wanted.delete(state.self);
  return own ?? cutValue(state);
}

/** SP11: the first queue fills a value, with other queues of its contact. Each of them then goes to the end. */
function cutValue(state: PaxosState): Value {
  const [first] = state.queues.values();
  if (!first) throw new Error('no request waits');
  const requests: ClientRequest[] = [];
  let bytes = 0;
  for (const [key, queue] of queuesOf(state, first.contact)) {
    const before = requests.length;
    for (const request of queue.requests) {
      const size = requestBytes(request);
      if (requests.length >= limits.requestsPerMessageMax || bytes + size > listBytesMax) break;
      requests.push(request);
      bytes += size;
    }
    if (requests.length === before) continue;
    queue.requests.splice(0, requests.length - before);
    state.queues.delete(key);
    if (queue.requests.length > 0) state.queues.set(key, queue);
  }
  return { taker: state.voters.indexOf(first.contact), requests };
}

// ── Values compete for slots (SP10) ─────────────────────────────────────────────────────────────────────────────────

/** Fixes the value for which this replica competes next, unless it has one. Something must wait. */
export function wantNextValue(state: PaxosState): void {
  if (!state.wanted.has(state.self)) state.wanted.set(state.self, cutValue(state));
}

/** SP10: a replica proposes the value that it has known longest, whoever wants it. */
export function firstWanted({ wanted }: PaxosState): Value | undefined {
  return wanted.values().next().value;
}

/** `value` has a slot, so nobody wants it any more. */
export function removeWanted(paxos: Paxos, value: Value): void {
  const { state } = paxos;
  for (const [by, wanted] of state.wanted) {
    if (!isSame(wanted, value)) continue;
    state.wanted.delete(by);
    if (by === state.self) cancelTimer(paxos, timers.help);
  }
}

/** SP10: its own `value` has lost `slot`. It asks again only when the first question may be lost. */
export function askForHelp(paxos: Paxos, slot: number, value: Value): void {
  const { state, context } = paxos;
  if (state.running.has(timers.help)) return;
  armTimer(paxos, timers.help, context.timing.electionTicksMin);
  send(paxos, othersOf(state), { type: 'Help', slot, value });
}

/**
 * Remembers a value that has lost a slot, to propose it before its own next one (SP10). Our addition.
 *
 * A replica without requests does not compete, which would only add duels. It does so if it is asked a second time:
 * then the asker may have no link to the replicas that win.
 */
export function onHelp(paxos: Paxos, from: ReplicaId, help: Message<'Help'>): void {
  const { state } = paxos;
  const { wanted, self } = state;
  const { slot, value } = help;
  const isOrderedByLeader = state.setting.isLed && !isFastSlot(state, slot);
  if (isOrderedByLeader) return;
  if (hasWonAfter(state, slot, value)) return;
  const isAskedAgain = isSame(wanted.get(from), value);
  if (isAskedAgain && !wanted.has(self)) wanted.set(self, value);
  wanted.set(from, value);
}

/** It looks only at recent slots. If it misses one, the value wins twice, and executes once (SP9). */
function hasWonAfter({ decided, decidedUpTo }: PaxosState, slot: number, value: Value): boolean {
  const oldest = Math.max(slot, decidedUpTo - limits.slotsBehindSnapshot);
  for (let later = decidedUpTo; later > oldest; later--) {
    if (isSame(decided.get(later)?.value, value)) return true;
  }
  return false;
}
