/** Clients' requests: the primary queues them, a backup forwards them and waits for them too (P1 to P3). */
import {
  type ClientMessage,
  type ClientQuery,
  isQuery,
  type SignedRequest,
} from '../contract/client.ts';
import { limits } from '../contract/limits.ts';
import type { Outcome } from '../contract/sessions.ts';
import { executedWrite } from './durable.ts';
import { type Batch, firstBatch, requestKey } from '../kit/signed-batch.ts';
import { committedOutcome, leads, type Pbft, type WaitingRead } from './state.ts';
import { primaryOf } from './setting.ts';

/** Handles requests from this replica's own clients. */
export function onRequest(pbft: Pbft, messages: readonly ClientMessage[]): void {
  const requests = messages.filter(isSigned);
  const { state } = pbft;
  onQueries(pbft, messages.filter(isQuery));
  if (state.stopped !== null) return refuse(pbft, requests, 'stopped-voting');
  const fresh = enqueue(pbft, requests);
  if (!leads(state)) forward(pbft, fresh);
}

/** Requests that another replica forwarded: this replica waits for them, but does not forward them again. */
export function onForwarded(pbft: Pbft, requests: readonly SignedRequest[]): void {
  if (pbft.state.stopped === null) enqueue(pbft, requests);
}

function isSigned(message: ClientMessage): message is SignedRequest {
  return !isQuery(message) && 'proof' in message;
}

/** P2, P3: answers executed requests again and keeps the rest waiting. Returns those that wait. */
function enqueue(pbft: Pbft, requests: readonly SignedRequest[]): SignedRequest[] {
  const { context, rules, state } = pbft;
  const fresh: SignedRequest[] = [];
  const tooMany: SignedRequest[] = [];
  for (const request of requests) {
    const outcome = context.service.outcomeOf(request);
    if (outcome !== null) answer(pbft, request, outcome);
    if (outcome !== null && !rules.isTentative(outcome, state)) continue;
    if (!waitFor(pbft, request)) tooMany.push(request);
    else fresh.push(request);
  }
  if (tooMany.length > 0) refuse(pbft, tooMany, 'overloaded');
  return fresh;
}

/** Keeps a request until it executes; the primary also queues it. `false` if too many wait already. */
function waitFor(pbft: Pbft, request: SignedRequest): boolean {
  const { requests, queue } = pbft.state;
  const key = requestKey(request);
  if (requests.has(key)) return true;
  if (requests.size >= limits.requestsWaitingMax) return false;
  requests.set(key, request);
  if (leads(pbft.state)) queue.set(key, request);
  return true;
}

/** P14: this replica also waits for the requests of a proposed batch, whoever sent them to the primary. */
export function waitForBatch(pbft: Pbft, batch: Batch): void {
  const { requests, queue } = pbft.state;
  for (const request of batch) {
    const key = requestKey(request);
    queue.delete(key);
    if (requests.size >= limits.requestsWaitingMax) return;
    if (committedOutcome(pbft, request) === null) requests.set(key, request);
  }
}

/** P3: a backup forwards requests to the primary. */
export function forward({ state, effects }: Pbft, requests: readonly SignedRequest[]): void {
  const primary = primaryOf(state.view, state.setting);
  if (primary === state.self || !state.active) return;
  let rest = requests;
  while (rest.length > 0) {
    const batch = firstBatch(rest);
    effects.push({ type: 'send', to: [primary], message: { type: 'REQUEST', requests: batch } });
    rest = rest.slice(batch.length);
  }
}

/** §4.2: every replica answers the client directly. */
export function answer(
  { state, rules, effects }: Pbft,
  { client, seq }: SignedRequest,
  outcome: Outcome,
): void {
  const { index, result } = outcome;
  const leader = primaryOf(state.view, state.setting);
  const tentative = rules.isTentative(outcome, state) ? { tentative: state.view } : {};
  const reply = { type: 'done', seq, index, result, leader, ...tentative } as const;
  effects.push({ type: 'reply', to: client, reply });
}

function refuse(
  pbft: Pbft,
  requests: readonly SignedRequest[],
  reason: 'overloaded' | 'stopped-voting',
): void {
  const { state, effects } = pbft;
  const count = requests.length;
  effects.push({ type: 'note', note: { note: 'requestsRefused', reason, count } });
  const leader = primaryOf(state.view, state.setting);
  for (const { client, seq } of requests) {
    effects.push({ type: 'reply', to: client, reply: { type: 'refused', seq, reason, leader } });
  }
}

// Read-only requests (TOCS 2002, §5.1.3): they are not ordered; every replica answers from its committed state.

/** Handles reads from this replica's own clients. A client without an answer has the read ordered after a while. */
function onQueries(pbft: Pbft, queries: readonly ClientQuery[]): void {
  const { state, rules } = pbft;
  if (queries.length === 0 || state.stopped !== null || !state.setting.readOnly) return;
  const { reads } = state;
  const from = rules.readableFrom(state);
  for (const query of queries) {
    const key = `${query.client} ${query.query}`;
    reads.delete(key);
    reads.set(key, { query, from });
  }
  for (const key of reads.keys()) {
    if (reads.size <= limits.queriesWaitingMax) break;
    reads.delete(key);
  }
  answerReads(pbft);
}

/** Called after each slot, before the next one is executed tentatively. */
export function answerReads(pbft: Pbft): void {
  const { state, rules } = pbft;
  for (const [key, read] of state.reads) {
    if (!rules.mayAnswerRead(read, state)) continue;
    state.reads.delete(key);
    answerRead(pbft, read);
  }
}

function answerRead({ state, context, effects }: Pbft, { query }: WaitingRead): void {
  const { index, view, setting } = state;
  const result = context.service.query(query.key);
  const leader = primaryOf(view, setting);
  const reply = { query: query.query, served: 'quorum', index, result, leader } as const;
  effects.push({ type: 'reply', to: query.client, reply: { type: 'read', ...reply } });
}

/** After a restart this replica must have executed as much again before it answers a read. */
export function noteExecuted({ state, effects }: Pbft): void {
  if (!state.setting.readOnly) return;
  effects.push({ type: 'persist', writes: [executedWrite(state.executed)] });
}
