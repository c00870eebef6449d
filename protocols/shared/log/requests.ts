/**
 * Clients' requests (§8). A request waits in a pool until a leader is known and fair queuing selects it (K11). Then a
 * follower forwards it, and the leader orders it. Both keep it until it is answered (R41).
 */
import type { ClientRequest, Refusal } from '#protocols/shared/contract/service/client.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { RequestOutcome } from '#protocols/shared/contract/service/sessions.ts';
import { broadcastBytesMax, unsignedWireBytes } from '#protocols/shared/kit/requests/bandwidth.ts';
import {
  cutIntoBatches,
  replyBytes,
  requestBytes,
} from '#protocols/shared/kit/requests/batches.ts';
import { RequestPool } from '#protocols/shared/kit/requests/request-pool.ts';
import type { AddressedReply, ForwardReplies } from './messages.ts';
import { type LogCore, leaderRoleOf, type LogState, type OpenRequest } from './state.ts';

/**
 * Adds to the pool the requests that clients sent to the replica `contact`. While no leader can order them, it also
 * sends refusals: this replica may be partitioned, so their clients should try another one.
 */
export function acceptRequests(
  core: LogCore,
  contact: ReplicaId,
  requests: readonly ClientRequest[],
): void {
  const { state, leaderHooks } = core;
  if (state.role.name === 'stopped')
    return refuseRequests(core, contact, requests, 'stopped-voting');
  const leader = leaderRoleOf(state);
  if (!leader) forwardAgain(core, requests);
  const overQuota: ClientRequest[] = [];
  const accepted: ClientRequest[] = [];
  for (const request of requests) {
    if (addToPool(core, contact, request)) accepted.push(request);
    else overQuota.push(request);
  }
  refuseRequests(core, contact, overQuota, 'overloaded');
  const reason = leader && leaderHooks.reasonToWait?.(leader);
  if (reason) refuseRequests(core, contact, accepted, reason);
  if (state.leaderId === null) refuseRequests(core, contact, accepted, 'no-leader');
}

/** Adds a request to the pool, or adds `contact` to a known one. Returns `false` if its member's quota is full. */
function addToPool(core: LogCore, contact: ReplicaId, request: ClientRequest): boolean {
  const { openRequests } = core.state;
  const { service } = core.context;
  const known = openRequests.inFlight.get(request) ?? openRequests.queued.get(request);
  if (known) {
    if (!known.contacts.includes(contact)) known.contacts = [...known.contacts, contact];
    return true;
  }
  if (!openRequests.queued.hasRoomFor(request, service)) return false;
  const { client, seq } = request;
  const bytes = unsignedWireBytes(request);
  openRequests.queued.add({ client, seq, request, bytes, contacts: [contact] }, service);
  return true;
}

/**
 * A client's retry suggests a lost message, so requests in flight are forwarded again. A queued request may be blocked by
 * lost ones that no client retries any more, so the first request in flight is then forwarded again too.
 */
function forwardAgain(core: LogCore, requests: readonly ClientRequest[]): void {
  const { queued, inFlight } = core.state.openRequests;
  const resent = requests.filter((request) => inFlight.has(request));
  if (requests.some((request) => queued.has(request))) {
    const [first] = inFlight.roundRobin();
    if (first) resent.push(first.request);
  }
  forwardToLeader(core, resent);
}

/**
 * Accepts the requests that a follower has forwarded, or refuses them if this replica does not lead. They are never
 * forwarded again: both replicas may have an outdated leader. Our addition to Raft §8 (R41).
 */
export function onForwardRequests(
  core: LogCore,
  from: ReplicaId,
  requests: readonly ClientRequest[],
): void {
  const { name } = core.state.role;
  if (name === 'leader' || name === 'stopped') acceptRequests(core, from, requests);
  else refuseRequests(core, from, requests, 'not-leader');
}

/**
 * Returns the leader's answers to this replica's clients. A refused request stays open, since the next leader may
 * order it. Our addition to Raft §8 (R41).
 */
export function onForwardReplies(core: LogCore, message: ForwardReplies): void {
  const { state, effects } = core;
  for (const { client, reply } of message.replies) {
    if (reply.type === 'done') closeRequest(state, { client, seq: reply.seq });
    effects.push({ type: 'reply', to: client, reply });
  }
}

/** Requeues the requests of this replica's own clients, which the former leader may never have ordered (R41). */
export function requeueOwnRequests(core: LogCore): void {
  const { openRequests, self } = core.state;
  const all = [...openRequests.inFlight.roundRobin(), ...openRequests.queued.roundRobin()];
  const own = all.filter(({ contacts }) => contacts.includes(self));
  openRequests.queued = new RequestPool();
  openRequests.inFlight = new RequestPool();
  openRequests.bytesInFlight = 0;
  for (const pending of own)
    openRequests.queued.add({ ...pending, contacts: [self] }, core.context.service);
}

/** A follower forwards the next queued requests, and a leader appends them to its log as one batch (§5.3). */
export function forwardOrOrder(core: LogCore): void {
  const { state, rules, leaderHooks } = core;
  if (state.openRequests.queued.size === 0 || state.leaderId === null) return;
  const leader = leaderRoleOf(state);
  if (!leader) return forwardToLeader(core, dequeueFairly(core, Infinity));
  if (leaderHooks.reasonToWait?.(leader)) return;
  const next = dequeueFairly(core, rules.roomForRequests(state));
  const admitted = leaderHooks.dropDuplicates?.(core, leader, next) ?? next;
  const term = state.currentTerm;
  const entries = admitted.map((request) => ({ kind: 'command', term, request }) as const);
  if (entries.length > 0) leaderHooks.appendAndReplicate(core, leader, entries);
}

/**
 * Moves requests from `queued` to `inFlight`, up to the limits (R21). A duplicate is answered at once (§8). Heartbeats
 * and later requests wait behind all that is in flight, so it must fit one broadcast, or be a single request (K25).
 */
function dequeueFairly(core: LogCore, countMax: number): ClientRequest[] {
  const { openRequests } = core.state;
  const { service, voters } = core.context;
  const bytesMax = broadcastBytesMax / voters.length;
  const next: ClientRequest[] = [];
  const replies: RepliesByContact = new Map();
  const answer = (closed: OpenRequest, outcome: RequestOutcome): void =>
    addReplyForContacts(core, closed, outcome, replies);
  for (const pending of openRequests.queued.unanswered(service, { onAnswered: answer })) {
    const bytes = openRequests.bytesInFlight + pending.bytes;
    if (next.length >= countMax || (openRequests.inFlight.size > 0 && bytes > bytesMax)) break;
    openRequests.queued.delete(pending);
    openRequests.inFlight.add(pending, service);
    openRequests.bytesInFlight = bytes;
    next.push(pending.request);
  }
  sendAllReplies(core, replies);
  return next;
}

function forwardToLeader({ state, effects }: LogCore, requests: readonly ClientRequest[]): void {
  if (state.leaderId === null) return;
  for (const batch of cutIntoBatches(requests, requestBytes, limits.requestsPerMessageMax)) {
    const message = { type: 'ForwardRequests', requests: batch } as const;
    effects.push({ type: 'send', to: [state.leaderId], message });
  }
}

// Answers.

type RequestId = Pick<ClientRequest, 'client' | 'seq'>;

/** The client replies of one step, grouped by the replica that each client contacted. */
export type RepliesByContact = Map<ReplicaId, AddressedReply[]>;

/** A request has executed. If it is open, adds its answer to `replies`, for each of its contacts. */
export function addReply(
  core: LogCore,
  name: RequestId,
  outcome: RequestOutcome,
  replies: RepliesByContact,
): void {
  const closed = closeRequest(core.state, name);
  if (closed) addReplyForContacts(core, closed, outcome, replies);
}

function addReplyForContacts(
  { state }: LogCore,
  { client, seq, contacts }: OpenRequest,
  { index, result }: RequestOutcome,
  replies: RepliesByContact,
): void {
  const reply = { type: 'done', seq, index, result, leader: state.leaderId } as const;
  for (const contact of contacts) {
    const list = replies.get(contact);
    if (list) list.push({ client, reply });
    else replies.set(contact, [{ client, reply }]);
  }
}

/** Forgets a request. Returns it if it was open. */
function closeRequest({ openRequests }: LogState, name: RequestId): OpenRequest | undefined {
  const inFlight = openRequests.inFlight.delete(name);
  if (inFlight) openRequests.bytesInFlight -= inFlight.bytes;
  return inFlight ?? openRequests.queued.delete(name);
}

/** Tells the clients, through their `contact`, that their requests are not ordered now, and whom to ask instead. */
export function refuseRequests(
  core: LogCore,
  contact: ReplicaId,
  requests: readonly ClientRequest[],
  reason: Refusal,
): void {
  const count = requests.length;
  if (count === 0) return;
  core.effects.push({ type: 'note', note: { note: 'requestsRefused', reason, count } });
  const replies = requests.map(({ client, seq }) => ({
    client,
    reply: { type: 'refused', seq, reason, leader: core.state.leaderId } as const,
  }));
  sendReplies(core, contact, replies);
}

/** Sends the answers of one step, in as few messages as possible to each contact. */
export function sendAllReplies(core: LogCore, replies: RepliesByContact): void {
  for (const [contact, list] of replies) sendReplies(core, contact, list);
}

/** Answers this replica's own clients directly, and other clients through the replica that forwarded their requests. */
function sendReplies(
  { state, effects }: LogCore,
  contact: ReplicaId,
  replies: readonly AddressedReply[],
): void {
  if (contact === state.self) {
    for (const { client, reply } of replies) effects.push({ type: 'reply', to: client, reply });
    return;
  }
  const bytesOf = ({ reply }: AddressedReply): number => replyBytes(reply);
  for (const batch of cutIntoBatches(replies, bytesOf, limits.requestsPerMessageMax)) {
    effects.push({
      type: 'send',
      to: [contact],
      message: { type: 'ForwardReplies', replies: batch },
    });
  }
}
