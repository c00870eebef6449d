/** Pending requests under a leader: the leader proposes them, a follower forwards them, or they take the fast path. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { broadcastBytesMax } from '#protocols/shared/kit/requests/bandwidth.ts';
import { listBytesMax } from '#protocols/shared/kit/requests/batches.ts';
import {
  takeNextValue,
  enqueueRequests,
  hasWaitingRequests,
  unqueuedRequests,
  batchNextValue,
  wireBytesOf,
} from '../clients.ts';
import { lowestUnvotedSlot, proposeNextFast } from '../fast.ts';
import { requestsBytes, type Value } from '../messages.ts';
import {
  armTimer,
  asLeader,
  contactOf,
  firstFastSlot,
  isFastSlot,
  promisedIn,
  send,
  timers,
  type MultiProposer,
  type Paxos,
} from '../state.ts';
import { propose } from './proposer.ts';

/** After every step: requeues unanswered requests for a new leader, since the old one may have lost them (MP16). */
export function resendToNewLeader(paxos: Paxos): void {
  const { state } = paxos;
  const ballot = state.leaderId === null ? 0 : promisedIn(paxos, state.decidedUpTo + 1);
  if (ballot === state.forwardedBallot) return;
  state.forwardedBallot = ballot;
  if (ballot === 0) return;
  state.forwardedBytes = 0;
  enqueueRequests(
    paxos,
    state.self,
    unqueuedRequests(state, state.self, [...state.unansweredRequests.values()]),
  );
}

/** After every step: proposes, forwards or offers the waiting requests, as far as that is possible now. */
export function proposePendingRequests(paxos: Paxos): void {
  const { state, rules } = paxos;
  if (!hasWaitingRequests(state) || state.leaderId === null) return;
  // A replica has at most one fast proposal in flight.
  if (state.fastProposal) return;

  const leader = asLeader(state);
  if (leader && !isFastSlot(state, leader.lastSlot + 1)) return proposeAsLeader(paxos, leader);
  const slot = leader
    ? Math.max(lowestUnvotedSlot(paxos), firstFastSlot(state))
    : lowestUnvotedSlot(paxos);
  if (!isFastSlot(state, slot)) return forwardToLeader(paxos, state.leaderId);
  batchNextValue(state);
  if (rules.isInWindow(state.decidedUpTo, slot)) proposeNextFast(paxos, slot);
}

/**
 * §3: the leader runs only a few slots ahead (MP5). Later requests wait, and then share a slot. Heartbeats wait behind
 * the open proposals, so it adds none once these fill a quarter of a broadcast: the next value may fill a whole one (K25).
 */
function proposeAsLeader(paxos: Paxos, leader: MultiProposer): void {
  const { state } = paxos;
  const lastSlot = Math.min(
    firstFastSlot(state) - 1,
    state.decidedUpTo + limits.appendsInFlightMax,
  );
  const values: Value[] = [];
  let bytesLeft = broadcastBytesMax / 4 / state.voters.length;
  for (const { wireBytes } of leader.proposals.values()) bytesLeft -= wireBytes;
  while (leader.lastSlot + values.length < lastSlot && bytesLeft > 0 && hasWaitingRequests(state)) {
    const value = takeNextValue(state);
    values.push(value);
    bytesLeft -= wireBytesOf(value);
  }
  propose(paxos, leader, leader.lastSlot + 1, values);
}

/** Backpressure: above this many forwarded bytes, requests stay queued, so that no member can flood the link (SP11). */
const forwardedBytesMax = 4 * listBytesMax;

/** Forwards pending requests to the leader, with at most `forwardedBytesMax` in flight (MP16). */
function forwardToLeader(paxos: Paxos, leader: ReplicaId): void {
  const { state, context } = paxos;
  while (hasWaitingRequests(state) && state.forwardedBytes < forwardedBytesMax) {
    const value = takeNextValue(state);
    // Requests are forwarded at most once. Those from other replicas are dropped here, and their clients retry.
    if (contactOf(state, value) !== state.self) continue;
    send(paxos, [leader], { type: 'ForwardRequests', requests: value.requests });
    state.forwardedBytes += requestsBytes(value.requests);
  }
  if (!hasWaitingRequests(state) || state.activeTimers.has(timers.forward)) return;
  armTimer(paxos, timers.forward, Math.ceil(context.timing.electionTicksMin / 2));
}
