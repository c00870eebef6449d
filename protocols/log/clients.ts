/** Clients' requests: the leader accepts them; a follower forwards them, or refuses them with a hint (§8). */
import {
  type ClientMessage,
  type ClientQuery,
  type ClientRequest,
  isQuery,
  type Refusal,
} from '../contract/client.ts';
import type { ReplicaId } from '../contract/ids.ts';
import { limits } from '../contract/limits.ts';
import { cutIntoBatches, requestBytes } from '../kit/batches.ts';
import { answer } from './execution.ts';
import { lastIndexOf } from './log.ts';
import {
  type ForClients,
  type ForwardReplies,
  type LeaderRead,
  logReads,
  type ReadIndex,
  type ReadIndexResponse,
} from './messages.ts';
import {
  type Core,
  type Leading,
  leadingOf,
  type OwedReadIndex,
  type WaitingQuery,
} from './state.ts';

/** In §8 clients send everything to the leader; here any replica forwards requests to it. */
export function onRequest(core: Core, messages: readonly ClientMessage[]): void {
  const { state, effects } = core;
  const mixed = messages.some(isQuery);
  if (mixed) onQueries(core, messages.filter(isQuery));
  const requests = mixed ? messages.filter(isRequest) : (messages as readonly ClientRequest[]);
  const { role, leaderId, self } = state;
  if (requests.length === 0) return;
  const leader = leadingOf(state);
  if (leader) return acceptRequests(core, leader, self, requests);
  if (role.name === 'stopped') return refuseRequests(core, self, requests, 'stopped-voting');
  if (leaderId === null) return refuseRequests(core, self, requests, 'no-leader');
  for (const batch of cutIntoBatches(requests, requestBytes, limits.requestsPerMessageMax)) {
    const message = { type: 'ForwardRequests', requests: batch } as const;
    effects.push({ type: 'send', to: [leaderId], message });
  }
}

/** A message that another replica sends on behalf of clients. */
export function onForClients(core: Core, from: ReplicaId, message: ForClients): void {
  if (message.type === 'ForwardRequests') return onForwardRequests(core, from, message.requests);
  if (message.type === 'ReadIndex') return onReadIndex(core, from, message);
  if (message.type === 'ForwardReplies') return onForwardReplies(core, message);
  onReadIndexResponse(core, from, message);
}

function isRequest(message: ClientMessage): message is ClientRequest {
  return !isQuery(message);
}

/** Another replica believes that this one leads. Never forwarded again: both may have an outdated leader. */
function onForwardRequests(core: Core, from: ReplicaId, requests: readonly ClientRequest[]): void {
  const { role } = core.state;
  if (requests.length === 0) return;
  const leader = leadingOf(core.state);
  if (leader) return acceptRequests(core, leader, from, requests);
  refuseRequests(core, from, requests, role.name === 'stopped' ? 'stopped-voting' : 'not-leader');
}

function onForwardReplies({ effects }: Core, { replies }: ForwardReplies): void {
  for (const { client, reply } of replies) effects.push({ type: 'reply', to: client, reply });
}

/** All requests of one event become one append (§5.3). Those beyond the limit are refused (R21). */
function acceptRequests(
  core: Core,
  leader: Leading,
  by: ReplicaId,
  arrived: readonly ClientRequest[],
): void {
  const { state, rules, office } = core;
  const requests = office.admit?.(core, leader, by, arrived) ?? arrived;
  const room = rules.roomForRequests(state);
  const taken = requests.length <= room ? requests : requests.slice(0, room);
  if (taken.length > 0) {
    const term = state.currentTerm;
    const first = lastIndexOf(state.log) + 1;
    leader.taken.push({ by, first, last: first + taken.length - 1 });
    const entries = taken.map((request) => ({ kind: 'command', term, request }) as const);
    office.order(core, leader, entries);
  }
  if (taken.length < requests.length) {
    refuseRequests(core, by, requests.slice(taken.length), 'overloaded');
  }
}

export function refuseRequests(
  core: Core,
  taker: ReplicaId,
  requests: readonly ClientRequest[],
  reason: Refusal,
): void {
  const { leaderId } = core.state;
  const count = requests.length;
  core.effects.push({ type: 'note', note: { note: 'requestsRefused', reason, count } });
  const replies = requests.map(({ client, seq }) => ({
    client,
    reply: { type: 'refused', seq, reason, leader: leaderId } as const,
  }));
  answer(core, taker, replies);
}

// Queries, at the replica that received them: it asks the leader for a read index, and answers from its own state once
// it has applied that entry (dissertation §6.4). The leader does the same with its own queries.

/** Queries of one turn with the same read mode share one read index. */
function onQueries(core: Core, queries: readonly ClientQuery[]): void {
  if (queries.length === 0) return;
  if (core.state.role.name === 'stopped') return refuseQueries(core, queries, 'stopped-voting');
  for (const read of logReads) {
    const alike = queries.filter((query) => query.read === read);
    if (alike.length === 0) continue;
    if (read === 'local') hold(core, alike, { served: read, asked: null });
    else askLeader(core, alike, read);
  }
}

/** R38. Ignores an answer meant for an earlier incarnation, or for an abandoned question. */
function onReadIndexResponse(
  { state, effects }: Core,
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
export function updateReads(core: Core): void {
  const { state } = core;
  for (const response of updateReadIndices(core)) onReadIndexResponse(core, state.self, response);
  if (state.queries.size === 0) return;
  const stranded: ClientQuery[] = [];
  for (const [key, waiting] of state.queries) {
    if (isStranded(core, waiting)) stranded.push(waiting.query);
    else if (waiting.asked !== null || waiting.index > state.lastApplied) continue;
    else answerQueries(core, waiting);
    state.queries.delete(key);
  }
  if (stranded.length > 0) refuseQueries(core, stranded, 'no-leader');
}

function askLeader(core: Core, queries: readonly ClientQuery[], read: LeaderRead): void {
  const { state, effects } = core;
  const { self, leaderId, currentTerm: term, incarnation } = state;
  const leader = leadingOf(state);
  if (leaderId === null) return refuseQueries(core, queries, 'no-leader');
  const number = ++state.readIndicesAsked;
  const context = { incarnation, number };
  if (!leader) {
    effects.push({ type: 'send', to: [leaderId], message: { type: 'ReadIndex', context, read } });
  } else if (!owe(leader, { to: self, context, read })) {
    return refuseQueries(core, queries, 'overloaded');
  }
  hold(core, queries, { served: read, asked: { of: leaderId, term, number } });
}

/** R40: a query is never answered from a state older than its client has seen, whatever index the leader gives. */
function hold(
  core: Core,
  queries: readonly ClientQuery[],
  fields: Pick<WaitingQuery, 'served' | 'asked'>,
): void {
  const { queries: waiting } = core.state;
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
  if (displaced.length > 0) refuseQueries(core, displaced, 'overloaded');
}

/** Whether the replica that was asked no longer leads, as far as this one knows. */
function isStranded({ state }: Core, { asked }: WaitingQuery): boolean {
  return asked !== null && (asked.of !== state.leaderId || asked.term !== state.currentTerm);
}

function answerQueries({ state, context, effects }: Core, { query, served }: WaitingQuery): void {
  const { lastApplied: index, leaderId: leader } = state;
  const result = context.service.query(query.key);
  const reply = { type: 'read', query: query.query, served, index, result, leader } as const;
  effects.push({ type: 'reply', to: query.client, reply });
}

function refuseQueries(
  { state, effects }: Pick<Core, 'state' | 'effects'>,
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
function onReadIndex(core: Core, from: ReplicaId, { context, read }: ReadIndex): void {
  const { state, effects } = core;
  const leader = leadingOf(state);
  if (leader && owe(leader, { to: from, context, read })) return;
  const message = { type: 'ReadIndexResponse', success: false, context } as const;
  effects.push({ type: 'send', to: [from], message });
}

/** Notes that a read index is owed. `false` if too many are owed already. */
function owe(leader: Leading, asked: Pick<OwedReadIndex, 'to' | 'context' | 'read'>): boolean {
  if (leader.owed.length >= limits.readIndicesOwedMax) return false;
  leader.owed.push({ ...asked, index: null, after: leader.round });
  return true;
}

/** After every step: sends confirmed read indices and begins a round for the rest. Returns the leader's own. */
function updateReadIndices(core: Core): ReadIndexResponse[] {
  const { state, office } = core;
  const leader = leadingOf(state);
  if (!leader || leader.owed.length === 0) return [];
  const { commitIndex } = state;
  if (!office.mayGiveReadIndex(core, leader)) return [];
  for (const owed of leader.owed) {
    if (owed.index !== null) continue;
    owed.index = commitIndex;
    owed.after = leader.round;
  }
  const own = giveConfirmed(core, leader);
  // While a round for reads is unconfirmed, new questions wait for the next one, which may be a heartbeat.
  const unserved = leader.owed.some(({ after }) => after >= leader.round);
  if (!unserved || leader.readRound > office.roundConfirmed(core, leader)) return own;
  office.beginRound(core, leader);
  leader.readRound = leader.round;
  // A single voter confirms its own round at once.
  return [...own, ...giveConfirmed(core, leader)];
}

/** R36 (2) and (3): gives an index if a round begun after it is confirmed; or, for lease reads, under a lease (R39). */
function giveConfirmed(core: Core, leader: Leading): ReadIndexResponse[] {
  const { state, office, effects } = core;
  const confirmed = office.roundConfirmed(core, leader);
  const mayRelyOnLease = office.holdsLease?.(core, leader, confirmed) ?? false;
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
