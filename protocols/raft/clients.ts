/** Clients' requests: the leader accepts them; a follower forwards them, or refuses them with a hint (§8). */
import { cutIntoBatches, requestBytes } from '../kit/batches.ts';
import {
  type ClientMessage,
  type ClientQuery,
  type ClientRequest,
  isQuery,
  type Refusal,
} from '../contract/client.ts';
import type { ReplicaId } from '../contract/ids.ts';
import { limits } from '../contract/limits.ts';
import { lastIndexOf } from './log.ts';
import {
  type ForwardReplies,
  type LeaderRead,
  raftReads,
  type ReadIndex,
  type ReadIndexResponse,
} from './messages.ts';
import { appendAsLeader, beginRound } from './replication.ts';
import { answer } from './execution.ts';
import {
  armLease,
  configurationOf,
  disarm,
  type Leader,
  type OwedReadIndex,
  type Raft,
  type WaitingQuery,
} from './state.ts';

/** In §8 clients send everything to the leader; here any replica forwards requests to it. */
export function onRequest(raft: Raft, messages: readonly ClientMessage[]): void {
  const { state, effects } = raft;
  const mixed = messages.some(isQuery);
  if (mixed) onQueries(raft, messages.filter(isQuery));
  const requests = mixed ? messages.filter(isRequest) : (messages as readonly ClientRequest[]);
  const { role, leaderId, self } = state;
  if (requests.length === 0) return;
  if (role.name === 'leader') return acceptRequests(raft, role, self, requests);
  if (role.name === 'stopped') return refuse(raft, self, requests, 'stopped-voting');
  if (leaderId === null) return refuse(raft, self, requests, 'no-leader');
  for (const batch of cutIntoBatches(requests, requestBytes, limits.requestsPerMessageMax)) {
    const message = { type: 'ForwardRequests', requests: batch } as const;
    effects.push({ type: 'send', to: [leaderId], message });
  }
}

function isRequest(message: ClientMessage): message is ClientRequest {
  return !isQuery(message);
}

/** Another replica believes that this one leads. Never forwarded again: both may have an outdated leader. */
export function onForwardRequests(
  raft: Raft,
  from: ReplicaId,
  requests: readonly ClientRequest[],
): void {
  const { role } = raft.state;
  if (requests.length === 0) return;
  if (role.name === 'leader') return acceptRequests(raft, role, from, requests);
  refuse(raft, from, requests, role.name === 'stopped' ? 'stopped-voting' : 'not-leader');
}

export function onForwardReplies({ effects }: Raft, { replies }: ForwardReplies): void {
  for (const { client, reply } of replies) effects.push({ type: 'reply', to: client, reply });
}

/** All requests of one event become one append (§5.3). Those beyond the limit are refused (R21). */
function acceptRequests(
  raft: Raft,
  leader: Leader,
  by: ReplicaId,
  requests: readonly ClientRequest[],
): void {
  const { state, rules } = raft;
  // Dissertation §3.10: the successor could never catch up with a log that keeps growing.
  if (leader.transfer) return refuse(raft, by, requests, 'transferring');
  const room = rules.roomForRequests(state);
  const taken = requests.length <= room ? requests : requests.slice(0, room);
  if (taken.length > 0) {
    const term = state.currentTerm;
    const first = lastIndexOf(state.log) + 1;
    leader.taken.push({ by, first, last: first + taken.length - 1 });
    const entries = taken.map((request) => ({ kind: 'command', term, request }) as const);
    appendAsLeader(raft, leader, entries);
  }
  if (taken.length < requests.length) {
    refuse(raft, by, requests.slice(taken.length), 'overloaded');
  }
}

function refuse(
  raft: Raft,
  taker: ReplicaId,
  requests: readonly ClientRequest[],
  reason: Refusal,
): void {
  const { leaderId } = raft.state;
  const count = requests.length;
  raft.effects.push({ type: 'note', note: { note: 'requestsRefused', reason, count } });
  const replies = requests.map(({ client, seq }) => ({
    client,
    reply: { type: 'refused', seq, reason, leader: leaderId } as const,
  }));
  answer(raft, taker, replies);
}

// Queries, at the replica that received them: it asks the leader for a read index, and answers from its own state once
// it has applied that entry (dissertation §6.4). The leader does the same with its own queries.

/** Queries of one turn with the same read mode share one read index. */
function onQueries(raft: Raft, queries: readonly ClientQuery[]): void {
  if (queries.length === 0) return;
  if (raft.state.role.name === 'stopped') return refuseQueries(raft, queries, 'stopped-voting');
  for (const read of raftReads) {
    const alike = queries.filter((query) => query.read === read);
    if (alike.length === 0) continue;
    if (read === 'local') hold(raft, alike, { served: read, asked: null });
    else askLeader(raft, alike, read);
  }
}

/** R38. Ignores an answer meant for an earlier incarnation, or for an abandoned question. */
export function onReadIndexResponse(
  { state, effects }: Raft,
  from: ReplicaId,
  response: ReadIndexResponse,
): void {
  const { context } = response;
  if (context.incarnation !== state.incarnation) return;
  const refused: ClientQuery[] = [];
  for (const [key, waiting] of state.queries) {
    const { asked, query } = waiting;
    if (asked?.of !== from || asked.number !== context.number) continue;
    if (!response.success) {
      state.queries.delete(key);
      refused.push(query);
      continue;
    }
    waiting.asked = null;
    waiting.served = response.served;
    waiting.index = Math.max(waiting.index, response.index);
  }
  if (refused.length > 0) refuseQueries({ state, effects }, refused, 'not-leader');
}

/** After every step: answers the queries whose index is applied, and refuses those that will get no read index. */
export function updateReads(raft: Raft): void {
  const { state } = raft;
  for (const response of updateReadIndices(raft)) onReadIndexResponse(raft, state.self, response);
  if (state.queries.size === 0) return;
  const stranded: ClientQuery[] = [];
  for (const [key, waiting] of state.queries) {
    if (isStranded(raft, waiting)) stranded.push(waiting.query);
    else if (waiting.asked !== null || waiting.index > state.lastApplied) continue;
    else answerQueries(raft, waiting);
    state.queries.delete(key);
  }
  if (stranded.length > 0) refuseQueries(raft, stranded, 'no-leader');
}

function askLeader(raft: Raft, queries: readonly ClientQuery[], read: LeaderRead): void {
  const { state, effects } = raft;
  const { role, self, leaderId, currentTerm: term, incarnation } = state;
  if (leaderId === null) return refuseQueries(raft, queries, 'no-leader');
  const number = ++state.readIndicesAsked;
  const context = { incarnation, number };
  if (role.name !== 'leader') {
    effects.push({ type: 'send', to: [leaderId], message: { type: 'ReadIndex', context, read } });
  } else if (!owe(role, { to: self, context, read })) {
    return refuseQueries(raft, queries, 'overloaded');
  }
  hold(raft, queries, { served: read, asked: { of: leaderId, term, number } });
}

/** R40: a query is never answered from a state older than its client has seen, whatever index the leader gives. */
function hold(
  raft: Raft,
  queries: readonly ClientQuery[],
  fields: Pick<WaitingQuery, 'served' | 'asked'>,
): void {
  const { queries: waiting } = raft.state;
  for (const query of queries) {
    const key = `${query.client} ${query.query}`;
    waiting.delete(key);
    waiting.set(key, { query, index: query.minIndex, ...fields });
  }
  const displaced: ClientQuery[] = [];
  for (const [key, { query }] of waiting) {
    if (waiting.size <= limits.queriesWaitingMax) break;
    waiting.delete(key);
    displaced.push(query);
  }
  if (displaced.length > 0) refuseQueries(raft, displaced, 'overloaded');
}

/** Whether the replica that was asked no longer leads, as far as this one knows. */
function isStranded({ state }: Raft, { asked }: WaitingQuery): boolean {
  return asked !== null && (asked.of !== state.leaderId || asked.term !== state.currentTerm);
}

function answerQueries({ state, context, effects }: Raft, { query, served }: WaitingQuery): void {
  const { lastApplied: index, leaderId: leader } = state;
  const result = context.service.query(query.key);
  const reply = { type: 'read', query: query.query, served, index, result, leader } as const;
  effects.push({ type: 'reply', to: query.client, reply });
}

function refuseQueries(
  { state, effects }: Pick<Raft, 'state' | 'effects'>,
  queries: readonly ClientQuery[],
  reason: Refusal,
): void {
  const { leaderId: leader } = state;
  effects.push({ type: 'note', note: { note: 'queriesRefused', reason, count: queries.length } });
  for (const { client, query } of queries) {
    const reply = { type: 'readRefused', query, reason, leader } as const;
    effects.push({ type: 'reply', to: client, reply });
  }
}

// The leader's part in reads without the log (dissertation §6.4). It gives a *read index*: a replica that has applied
// this index may answer. First a round of heartbeats must confirm that no other replica led when the leader was asked.
// Many questions share one round. The leader numbers its rounds itself and never uses numbers of those who ask.

/** R38: a follower asks for a read index. */
export function onReadIndex(raft: Raft, from: ReplicaId, { context, read }: ReadIndex): void {
  const { state, effects } = raft;
  const { role } = state;
  if (role.name === 'leader' && owe(role, { to: from, context, read })) return;
  const message = { type: 'ReadIndexResponse', success: false, context } as const;
  effects.push({ type: 'send', to: [from], message });
}

/** Notes that a read index is owed. `false` if too many are owed already. */
function owe(leader: Leader, asked: Pick<OwedReadIndex, 'to' | 'context' | 'read'>): boolean {
  if (leader.owed.length >= limits.readIndicesOwedMax) return false;
  leader.owed.push({ ...asked, index: null, after: leader.round });
  return true;
}

/** After every step: sends confirmed read indices and begins a round for the rest. Returns the leader's own. */
function updateReadIndices(raft: Raft): ReadIndexResponse[] {
  const { state, rules } = raft;
  const leader = state.role;
  if (leader.name !== 'leader' || leader.owed.length === 0) return [];
  const { commitIndex } = state;
  if (!rules.mayGiveReadIndex(state)) return [];
  for (const owed of leader.owed) {
    if (owed.index !== null) continue;
    owed.index = commitIndex;
    owed.after = leader.round;
  }
  const own = giveConfirmed(raft, leader);
  // While a round for reads is unconfirmed, new questions wait for the next one, which may be a heartbeat.
  const unserved = leader.owed.some(({ after }) => after >= leader.round);
  if (!unserved || leader.readRound > roundConfirmed(raft, leader)) return own;
  beginReadRound(raft, leader);
  // A single voter confirms its own round at once.
  return [...own, ...giveConfirmed(raft, leader)];
}

/** R39: the timer ran out, or the leader must no longer rely on the lease. */
export function endLease(raft: Raft): void {
  const leader = raft.state.role;
  if (leader.name !== 'leader' || leader.leaseRound === null) return;
  leader.leaseRound = null;
  disarm(raft, 'lease');
}

function roundConfirmed({ state, rules }: Raft, leader: Leader): number {
  return rules.roundConfirmed(leader, state.self, configurationOf(state));
}

/** R36 (2) and (3): gives an index if a round begun after it is confirmed; or, for lease reads, under a lease (R39). */
function giveConfirmed(raft: Raft, leader: Leader): ReadIndexResponse[] {
  const { state, rules, effects } = raft;
  const confirmed = roundConfirmed(raft, leader);
  const mayRelyOnLease = rules.holdsLease(leader, confirmed);
  const own: ReadIndexResponse[] = [];
  const left = leader.owed.filter(({ to, context, read, index, after }) => {
    const served = confirmed > after ? 'index' : 'lease';
    const isSure = served === 'index' || (read === 'lease' && mayRelyOnLease);
    if (index === null || !isSure) return true;
    const message = { type: 'ReadIndexResponse', success: true, context, served, index } as const;
    if (to === state.self) own.push(message);
    else effects.push({ type: 'send', to: [to], message });
    return false;
  });
  leader.owed.splice(0, Infinity, ...left);
  return own;
}

function beginReadRound(raft: Raft, leader: Leader): void {
  beginRound(raft, leader);
  leader.readRound = leader.round;
  const wanted = leader.owed.some(({ read }) => read === 'lease');
  if (!wanted || leader.leaseRound !== null || !raft.rules.mayTakeLease(leader)) return;
  leader.leaseRound = leader.round;
  armLease(raft);
}
