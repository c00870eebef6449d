/**
 * Reads outside the log (dissertation §6.4). The replica that receives a query asks the leader for a read index, and
 * answers from its own state once it has applied that entry. The leader does the same with its own queries.
 */
import type { ClientQuery, Refusal } from '#protocols/shared/contract/service/client.ts';
import { type MemberId, ownerOf, type ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { ReadIndex, ReadIndexResponse } from './messages.ts';
import {
  type LogCore,
  type LeaderRole,
  leaderRoleOf,
  type PendingRead,
  type WaitingQuery,
} from './state.ts';

/**
 * Keeps the queries of this replica's clients, and asks the leader for a read index (dissertation §6.4). A query is
 * never answered from a state older than its client has seen, whatever index the leader gives (R40).
 */
export function onQueries(core: LogCore, queries: readonly ClientQuery[]): void {
  const { role, queries: waitingQueries } = core.state;
  if (role.name === 'stopped') return refuseQueries(core, queries, 'stopped-voting');
  const newQueries = queries.map((query): WaitingQuery => {
    const { read, minIndex } = query;
    return {
      query,
      servedMode: read,
      needsIndex: read !== 'local',
      requestId: null,
      readIndex: minIndex,
    };
  });
  for (const waiting of newQueries) {
    const key = `${waiting.query.client} ${waiting.query.query}`;
    waitingQueries.delete(key);
    waitingQueries.set(key, waiting);
  }
  if (waitingQueries.size > limits.queriesWaitingMax)
    refuseQueries(core, evictQueries(waitingQueries), 'overloaded');
  requestReadIndex(core, newQueries);
}

/** Evicts the oldest queries of the members that have the most, down to the limit (K11). Returns the evicted ones. */
function evictQueries(waitingQueries: Map<string, WaitingQuery>): ClientQuery[] {
  const keysByMember = new Map<MemberId, string[]>();
  for (const [key, { query }] of waitingQueries) {
    const member = ownerOf(query.client);
    const keys = keysByMember.get(member) ?? [];
    keys.push(key);
    keysByMember.set(member, keys);
  }
  const evicted: ClientQuery[] = [];
  while (waitingQueries.size > limits.queriesWaitingMax) {
    const largest = [...keysByMember.values()].reduce((a, b) => (b.length > a.length ? b : a));
    const key = largest.shift() as string;
    evicted.push(queryOf(waitingQueries.get(key) as WaitingQuery));
    waitingQueries.delete(key);
  }
  return evicted;
}

/** Requests the read indices again after a change of leader, since the former leader will not answer (R41). */
export function retryReadIndices(core: LogCore): void {
  requestReadIndex(core, [...core.state.queries.values()]);
}

/**
 * Queries with the same read mode share one read index. A query that is refused here waits for the next leader, while
 * its client may try another replica.
 */
function requestReadIndex(core: LogCore, queries: readonly WaitingQuery[]): void {
  const { state, effects } = core;
  const { self, leaderId, incarnation } = state;
  for (const read of ['index', 'lease'] as const) {
    const sameMode = queries.filter(({ query, needsIndex }) => needsIndex && query.read === read);
    if (sameMode.length === 0) continue;
    const context = { incarnation, number: ++state.readIndexCount };
    for (const waiting of sameMode) waiting.requestId = context.number;
    const leader = leaderRoleOf(state);
    if (leaderId === null) {
      refuseQueries(core, sameMode.map(queryOf), 'no-leader');
    } else if (!leader) {
      effects.push({ type: 'send', to: [leaderId], message: { type: 'ReadIndex', context, read } });
    } else {
      const isQueued = queueReadIndex(leader, { to: self, context, read });
      if (!isQueued) refuseQueries(core, sameMode.map(queryOf), 'overloaded');
    }
  }
}

const queryOf = ({ query }: WaitingQuery): ClientQuery => query;

/**
 * Gives the leader's read index to the queries that wait for it, or refuses them (dissertation §6.4, R38). Ignores an
 * answer meant for an earlier incarnation, or for an abandoned request.
 */
export function onReadIndexResponse(
  core: LogCore,
  from: ReplicaId,
  response: ReadIndexResponse,
): void {
  const { incarnation, leaderId, queries } = core.state;
  const { context } = response;
  if (context.incarnation !== incarnation || from !== leaderId) return;
  const answered = [...queries.values()].filter(({ requestId }) => requestId === context.number);
  for (const waiting of answered) {
    waiting.requestId = null;
    if (!response.success) continue;
    waiting.needsIndex = false;
    waiting.servedMode = response.served;
    waiting.readIndex = Math.max(waiting.readIndex, response.index);
  }
  if (!response.success) refuseQueries(core, answered.map(queryOf), 'not-leader');
}

/** Called after every step. Hands out confirmed read indices, and answers the queries whose index is applied. */
export function updateReads(core: LogCore): void {
  const { state } = core;
  for (const response of updateReadIndices(core)) onReadIndexResponse(core, state.self, response);
  for (const [key, waiting] of state.queries) {
    if (waiting.needsIndex || waiting.readIndex > state.lastApplied) continue;
    answerQuery(core, waiting);
    state.queries.delete(key);
  }
}

function answerQuery(
  { state, context, effects }: LogCore,
  { query, servedMode: served }: WaitingQuery,
): void {
  const { lastApplied: index, leaderId: leader } = state;
  const result = context.service.query(query.key);
  const reply = { type: 'read', query: query.query, served, index, result, leader } as const;
  effects.push({ type: 'reply', to: query.client, reply });
}

function refuseQueries(
  { state, effects }: LogCore,
  queries: readonly ClientQuery[],
  reason: Refusal,
): void {
  if (queries.length === 0) return;
  const { leaderId: leader } = state;
  effects.push({ type: 'note', note: { note: 'queriesRefused', reason, count: queries.length } });
  for (const { client, query } of queries) {
    const reply = { type: 'readRefused', query, reason, leader } as const;
    effects.push({ type: 'reply', to: client, reply });
  }
}

// The leader's part in reads without the log (dissertation §6.4). It gives a *read index*: a replica that has applied
// this index may answer. First a round of heartbeats must confirm that no other replica led when the leader was asked.
// Many requests share one round. The leader numbers its rounds itself and never uses numbers of those who ask.

/**
 * A follower asks for a read index: the leader queues the request until a round confirms that it still leads. Any
 * other replica refuses (dissertation §6.4, R38).
 */
export function onReadIndex(core: LogCore, from: ReplicaId, { context, read }: ReadIndex): void {
  const { state, effects } = core;
  const leader = leaderRoleOf(state);
  if (leader && queueReadIndex(leader, { to: from, context, read })) return;
  const message = { type: 'ReadIndexResponse', success: false, context } as const;
  effects.push({ type: 'send', to: [from], message });
}

/** Queues a ReadIndex request. Returns `false` if its sender already uses as much of the queue as is still free (K11). */
function queueReadIndex(
  leader: LeaderRole,
  request: Pick<PendingRead, 'to' | 'context' | 'read'>,
): boolean {
  const free = limits.pendingReadsMax - leader.pendingReads.length;
  if (leader.pendingReads.filter(({ to }) => to === request.to).length >= free) return false;
  leader.pendingReads.push({ ...request, index: null, startRound: leader.round });
  return true;
}

/** After every step: sends confirmed read indices and begins a round for the rest. Returns the leader's own. */
function updateReadIndices(core: LogCore): ReadIndexResponse[] {
  const { state, leaderHooks } = core;
  const leader = leaderRoleOf(state);
  if (!leader || leader.pendingReads.length === 0) return [];
  const { commitIndex } = state;
  if (!leaderHooks.mayGiveReadIndex(core, leader)) return [];
  for (const pending of leader.pendingReads) {
    if (pending.index !== null) continue;
    pending.index = commitIndex;
    pending.startRound = leader.round;
  }
  const ownResponses = answerConfirmedReads(core, leader);
  // While a round for reads is unconfirmed, new requests wait for the next one, which may be a heartbeat.
  const needsRound = leader.pendingReads.some(({ startRound }) => startRound >= leader.round);
  if (!needsRound) return ownResponses;
  if (leader.readRound > leaderHooks.confirmedRound(core, leader)) return ownResponses;
  leaderHooks.beginRound(core, leader);
  leader.readRound = leader.round;
  // A single voter confirms its own round at once.
  return [...ownResponses, ...answerConfirmedReads(core, leader)];
}

/** Answers each pending read once a quorum has confirmed a later round of heartbeats, or under a lease (R36, R39). */
function answerConfirmedReads(core: LogCore, leader: LeaderRole): ReadIndexResponse[] {
  const { state, leaderHooks, effects } = core;
  const confirmed = leaderHooks.confirmedRound(core, leader);
  const mayRelyOnLease = leaderHooks.holdsLease?.(core, leader, confirmed) ?? false;
  const ownResponses: ReadIndexResponse[] = [];
  const unconfirmed: PendingRead[] = [];
  for (const pending of leader.pendingReads) {
    const { to, context, index } = pending;
    const isConfirmed = confirmed > pending.startRound;
    const isUnderLease = pending.read === 'lease' && mayRelyOnLease;
    if (index === null || !(isConfirmed || isUnderLease)) {
      unconfirmed.push(pending);
      continue;
    }
    const served = isConfirmed ? 'index' : 'lease';
    const message = { type: 'ReadIndexResponse', success: true, context, served, index } as const;
    if (to === state.self) ownResponses.push(message);
    else effects.push({ type: 'send', to: [to], message });
  }
  leader.pendingReads.splice(0, Infinity, ...unconfirmed);
  return ownResponses;
}
