/** Clients' requests: the primary queues them, a backup forwards them and waits for them too (P1 to P3). */
import {
  type ClientMessage,
  type ClientQuery,
  isQuery,
  type SignedRequest,
} from '#protocols/shared/contract/service/client.ts';
import { ownerOf } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { evictOldest } from '#protocols/shared/kit/collections/bounded-map.ts';
import {
  forwardRequests,
  resendWaitingRequests,
} from '#protocols/shared/kit/requests/signed-requests.ts';
import { acceptClientRequests } from '#protocols/shared/slots/clients.ts';
import { committedOutcome } from '#protocols/shared/slots/state.ts';
import { executedWrite } from './durable.ts';
import type { Batch } from '#protocols/shared/kit/requests/signed-batch.ts';
import {
  batchOf,
  isActivePrimary,
  type Pbft,
  type PbftState,
  type Slot,
  type WaitingRead,
} from './state.ts';
import { primaryOf } from './setting.ts';

/**
 * Keeps the requests that clients have sent here. A backup also forwards them to the primary (§4.1; P2, P3). If a full
 * batch waits, it forwards only those of its own member, and leaves the rest to its status timer. In an overload,
 * clients send each request to all backups, and their copies would hold up the votes on the primary's link (K27).
 */
export function onRequest(pbft: Pbft, messages: readonly ClientMessage[]): void {
  const { state, rules } = pbft;
  onQueries(pbft, messages.filter(isQuery));
  if (isActivePrimary(state)) return void acceptClientRequests(pbft, messages);
  const isOverloaded = (): boolean => rules.isFull(state.requests.roundRobin(), state);
  const wasOverloaded = isOverloaded();
  const waiting = acceptClientRequests(pbft, messages);
  if (!isOverloaded()) return forwardToPrimary(pbft, waiting);
  const own = waiting.filter(({ client }) => ownerOf(client) === state.self);
  forwardToPrimary(pbft, own);
  // The status timer may have backed off, so the first requests of an overload must not wait for it.
  if (!wasOverloaded && own.length < waiting.length) resendToPrimary(pbft);
}

/** Adds the requests of a proposed batch to the pending ones, so that the request timer covers them too (P14). */
export function markRequestsPending(pbft: Pbft, n: number, batch: Batch): void {
  const { requests, proposalQueue, executed } = pbft.state;
  // Skips executed slots that a new view proposes again. A request that the client table refused there has no outcome,
  // and would look pending (T10).
  if (n <= executed) return;
  const { service } = pbft.context;
  for (const request of batch) {
    proposalQueue.delete(request);
    const isPending = committedOutcome(pbft, request) === null;
    if (isPending && requests.hasRoomFor(request, service)) requests.add(request, service);
  }
}

/** A backup forwards requests to the primary (P3). */
function forwardToPrimary(pbft: Pbft, requests: readonly SignedRequest[]): void {
  const { state } = pbft;
  const primary = primaryOf(state.view, state.setting);
  if (state.isViewActive) forwardRequests(pbft, [primary], requests);
}

/** A backup reminds the primary of the requests that it has not proposed, the awaited one first (P3, K27). */
export function resendToPrimary(pbft: Pbft): void {
  const { state } = pbft;
  if (!state.isViewActive || isActivePrimary(state)) return;
  const unproposed = unproposedRequests(state);
  const awaited = unproposed.filter((request) => request === state.awaitedRequest);
  const primary = primaryOf(state.view, state.setting);
  resendWaitingRequests(pbft, [primary], new Set([...awaited, ...unproposed]));
}

/** The pending requests that no open slot holds, round robin over the members. */
export function unproposedRequests({ slots, executed, requests }: PbftState): SignedRequest[] {
  const openSlots = slots.values().filter(({ n }) => n > executed);
  return [...requests.roundRobin(openSlots.map(proposedBatchOf))];
}

/** The batch that the slot's pre-prepare names; empty if it is not known. */
function proposedBatchOf(slot: Slot): Batch {
  return (slot.prePrepare && batchOf(slot, slot.prePrepare.body.digest)) ?? [];
}

// Read-only requests (§5.1): they are not ordered; every replica answers from its committed state.

/**
 * Queues read-only requests until this replica's state is new enough to answer them (§5.1). A client that gets no answer
 * resends its read as an ordered request.
 */
function onQueries(pbft: Pbft, queries: readonly ClientQuery[]): void {
  const { state, rules } = pbft;
  if (queries.length === 0 || state.stopReason !== null) return;
  if (!state.setting.readOnly) return;
  const { waitingReads } = state;
  const minSlot = rules.minReadSlot(state);
  for (const query of queries) {
    const key = `${query.client} ${query.query}`;
    waitingReads.delete(key);
    waitingReads.set(key, { query, minSlot });
  }
  evictOldest(waitingReads, limits.queriesWaitingMax);
  answerReads(pbft);
}

/** Answers the reads that may be answered now. Called after each slot, before the next one is executed tentatively. */
export function answerReads(pbft: Pbft): void {
  const { state, rules } = pbft;
  for (const [key, read] of state.waitingReads) {
    if (!rules.mayAnswerRead(read, state)) continue;
    state.waitingReads.delete(key);
    answerRead(pbft, read);
  }
}

function answerRead({ state, context, effects }: Pbft, { query }: WaitingRead): void {
  const { executedCount: index, view, setting } = state;
  const result = context.service.query(query.key);
  const leader = primaryOf(view, setting);
  const reply = { query: query.query, served: 'quorum', index, result, leader } as const;
  effects.push({ type: 'reply', to: query.client, reply: { type: 'read', ...reply } });
}

/**
 * Persists the highest executed slot. After a restart, the replica answers no read until it has reached that slot again.
 * The slots that it executes again meanwhile must not lower the record, because it may crash once more.
 */
export function persistExecuted({ state, effects }: Pbft, n: number): void {
  if (!state.setting.readOnly || n <= state.executedAtCrash) return;
  effects.push({ type: 'persist', writes: [executedWrite(n)] });
}
