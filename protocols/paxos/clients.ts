/** Clients' requests: a replica takes them, and keeps them until a slot or a leader has them. */
import type { ReplicaId } from '../contract/ids.ts';
import { limits } from '../contract/limits.ts';
import { refuseRequests } from '../log/clients.ts';
import { freeSlot, offerNext } from './fast.ts';
import type { Value } from './messages.ts';
import { prepare, propose } from './proposer.ts';
import { officeOf, send, timers, type Paxos, type Proposer } from './state.ts';
import { dequeue, enqueue, hasWaiting, want } from './waiting.ts';

/** The replica `by` got these requests from their clients. */
export function take(paxos: Paxos, by: ReplicaId, requests: Value['requests']): void {
  const { state } = paxos;
  if (requests.length === 0) return;
  if (state.stopped !== null) return refuseRequests(paxos, by, requests, 'stopped-voting');
  const refused = enqueue(state, { taker: state.voters.indexOf(by), requests });
  if (refused.length > 0) refuseRequests(paxos, by, refused, 'overloaded');
}

/** After every step: proposes or forwards the waiting requests, as far as that is possible now. */
export function proposeWaiting(paxos: Paxos): void {
  const { state } = paxos;
  if (!hasWaiting(state)) return;
  if (!state.setting.isLed) {
    want(state);
    if (!state.running.has(timers.retry)) prepare(paxos);
    return;
  }
  if (state.leaderId === null || state.offered) return;
  const anyFrom = state.anyFrom ?? Infinity;
  const office = officeOf(state);
  if (office && office.last + 1 < anyFrom) return order(paxos, office, anyFrom - 1);
  const slot = Math.max(freeSlot(paxos), office ? anyFrom : 0);
  if (slot < anyFrom) return forward(paxos, state.leaderId);
  want(state);
  if (paxos.rules.isInWindow(state.decidedUpTo, slot)) offerNext(paxos, slot);
}

/** MP5: with many slots in flight, later requests wait, and share a slot. */
function order(paxos: Paxos, office: Proposer, lastClassic: number): void {
  const { state } = paxos;
  const end = Math.min(lastClassic, state.decidedUpTo + limits.appendsInFlightMax);
  const values: Value[] = [];
  while (office.last + values.length < end && hasWaiting(state)) values.push(dequeue(state));
  propose(paxos, office, office.last + 1, values);
}

/** What others have forwarded is never forwarded again: their clients repeat it. */
function forward(paxos: Paxos, leader: ReplicaId): void {
  const { state } = paxos;
  while (hasWaiting(state)) {
    const { taker, requests } = dequeue(state);
    if (state.voters[taker] !== state.self) continue;
    send(paxos, [leader], { type: 'ForwardRequests', requests });
  }
}
