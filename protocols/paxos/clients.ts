/** Clients' requests: a replica takes them, and keeps them until a slot or a leader has them. */
import { limits } from '../contract/limits.ts';
import { cutIntoBatches, requestBytes } from '../kit/batches.ts';
import { requestKey } from '../kit/signed-batch.ts';
import { refuseRequests } from '../log/clients.ts';
import { freeSlot, offer } from './fast.ts';
import type { Value } from './messages.ts';
import { prepare, propose } from './proposer.ts';
import { officeOf, send, timers, type Paxos } from './state.ts';

/** Adds the requests to those that wait, unless they are among them. The later ones of a taker share a slot. */
export function take(paxos: Paxos, { taker, requests }: Value): void {
  const { waiting, voters, self, stopped } = paxos.state;
  if (requests.length === 0) return;
  const count = waiting.reduce((sum, value) => sum + value.requests.length, 0);
  if (stopped !== null || count >= limits.requestsWaitingMax) {
    const reason = stopped === null ? 'overloaded' : 'stopped-voting';
    return refuseRequests(paxos, voters[taker] ?? self, requests, reason);
  }
  let fresh = requests;
  // A leader soon proposes all that waits. Elsewhere the retries of clients would pile up.
  if (count > 0 && !officeOf(paxos.state)) {
    const own = waiting.filter((value) => value.taker === taker);
    const known = new Set(own.flatMap((value) => value.requests.map(requestKey)));
    fresh = requests.filter((request) => !known.has(requestKey(request)));
  }
  const last = waiting.findLastIndex((value) => value.taker === taker);
  if (last > 0) fresh = (waiting.splice(last, 1)[0] as Value).requests.concat(fresh);
  for (const batch of cutIntoBatches(fresh, requestBytes, limits.requestsPerMessageMax)) {
    waiting.push({ taker, requests: batch });
  }
}

/** After every step: proposes or forwards the waiting values, as far as that is possible now. */
export function proposeWaiting(paxos: Paxos): void {
  const { state, rules } = paxos;
  const { waiting, leaderId: leader } = state;
  if (waiting.length === 0 || state.offeredIn !== null) return;
  if (!state.setting.isLed) return state.running.has(timers.retry) ? undefined : prepare(paxos);
  if (leader === null) return;
  const anyFrom = state.anyFrom ?? Infinity;
  const office = officeOf(state);
  if (office && office.last + 1 < anyFrom) {
    // MP5: with many slots in flight, later requests wait, and share a slot.
    const end = Math.min(anyFrom - 1, state.decidedUpTo + limits.appendsInFlightMax);
    if (end <= office.last) return;
    propose(paxos, office, office.last + 1, waiting.splice(0, end - office.last));
  }
  const first = waiting[0];
  if (!first || (office && office.last + 1 < anyFrom)) return;
  const slot = Math.max(freeSlot(paxos), office ? anyFrom : 0);
  if (slot < anyFrom) {
    // What others have forwarded is never forwarded again: their clients repeat it.
    for (const { taker, requests } of waiting.splice(0)) {
      if (state.voters[taker] === state.self)
        send(paxos, [leader], { type: 'ForwardRequests', requests });
    }
  } else if (rules.isInWindow(state.decidedUpTo, slot)) offer(paxos, slot, first);
}
