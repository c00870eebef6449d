/** The learner ("Paxos Made Simple", §2.3): it keeps decided slots, executes them in order (MP7), and answers clients. */
import type { ClientRequest } from '#protocols/shared/contract/service/client.ts';
import { isDuplicateRequest } from '#protocols/shared/contract/service/service.ts';
import type { RequestOutcome } from '#protocols/shared/contract/service/sessions.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { requestKey } from '#protocols/shared/kit/requests/signed-batch.ts';
import { closeProposal } from './multi/leader-change.ts';
import { requestsBytes, type Vote } from './messages.ts';
import {
  cancelTimer,
  asLeader,
  contactOf,
  note,
  timers,
  type Paxos,
  type PaxosState,
} from './state.ts';
import { summarizeValue } from './summary.ts';
import { askPeersToPropose, removePendingValue, dropExecutedCopies } from './clients.ts';
import { writerOf } from '#protocols/shared/contract/display/summary.ts';

/** §2.3: records the chosen votes, and executes every decided slot that now follows without a gap. */
export function learn(paxos: Paxos, chosen: readonly Vote[]): void {
  const { state, rules } = paxos;
  const { decisions, acceptedVotes } = state;
  for (const vote of chosen) {
    if (!rules.isInWindow(state.decidedUpTo, vote.slot) || decisions.has(vote.slot)) continue;
    decisions.set(vote.slot, vote);
  }
  for (;;) {
    const vote = rules.nextToExecute(decisions, state.decidedUpTo);
    if (!vote) return;
    if (!isSame(acceptedVotes.get(vote.slot)?.value, vote.value)) state.unsavedDecisions.push(vote);
    const leader = asLeader(state);
    if (leader) closeProposal(paxos, leader, vote);
    resolveContention(paxos, vote);
    const isContact = contactOf(state, vote.value) === state.self;
    if (isContact) {
      state.forwardedBytes = Math.max(0, state.forwardedBytes - requestsBytes(vote.value.requests));
    }
    executeSlot(paxos, vote, isContact ? 'answer' : 'silent');
  }
}

/** `value` is decided in `slot`. If this replica had proposed another value, that one needs a later slot (SP9). */
function resolveContention(paxos: Paxos, { slot, value }: Vote): void {
  const { state } = paxos;
  const hasContended = state.setting.hasLeader
    ? state.fastProposal?.slot === slot
    : state.activeTimers.has(timers.retry);
  if (isSame(state.fastProposal?.value, value)) state.fastProposal = null;
  removePendingValue(paxos, value);
  const ownValue = state.pendingValues.get(state.self);
  if (ownValue && hasContended) {
    note(paxos, {
      note: 'slotLost',
      slot,
      wanted: summarizeValue(ownValue),
      value: summarizeValue(value),
    });
    askPeersToPropose(paxos, slot, ownValue);
  }
  forgetVotes(state, slot);
  endProposals(paxos, slot);
}

/** Drops the acceptor's state for a decided `slot`. A promise that covers all slots is kept. */
export function forgetVotes(state: PaxosState, slot: number): void {
  state.acceptedVotes.delete(slot);
  state.fastVoteTallies.delete(slot);
  if (!state.setting.hasLeader) state.promises.delete(slot);
}

/** Ends this replica's proposals for the slots up to `upTo`, which are decided. */
export function endProposals(paxos: Paxos, upTo: number): void {
  const { state } = paxos;
  if (state.fastProposal && state.fastProposal.slot <= upTo) state.fastProposal = null;
  if (!state.fastProposal) cancelTimer(paxos, timers.retry);
  if (state.setting.hasLeader) return;
  state.proposer = null;
  state.highestSeenBallot = 0;
  state.lostBallotCount = 0;
  state.idleSincePoll = state.pollCount;
}

/**
 * Executes the next slot. In mode `answer` this replica is the contact replica of its requests, and answers them all. In
 * mode `silent` it answers only those that their clients have sent here too.
 */
export function executeSlot(paxos: Paxos, { slot, value }: Vote, mode: 'answer' | 'silent'): void {
  const { state, effects } = paxos;
  state.decidedUpTo = slot;
  if (value.requests.length === 0) {
    const result = { ok: true, value: null } as const;
    effects.push({ type: 'apply', index: ++state.lastApplied, command: null, result });
  }
  dropExecutedCopies(paxos, value.requests);
  for (const request of value.requests) {
    const { index, result } = executeRequest(paxos, request);
    const isAwaited =
      state.unansweredRequests.size > 0 && state.unansweredRequests.delete(requestKey(request));
    if (mode === 'silent' && !isAwaited) continue;
    const reply = {
      type: 'done',
      seq: request.seq,
      index,
      result,
      leader: state.leaderId,
    } as const;
    effects.push({ type: 'reply', to: request.client, reply });
  }
}

/** Executes a request only once, even if it was decided in two slots (SP9). */
function executeRequest(paxos: Paxos, request: ClientRequest): RequestOutcome {
  const { service } = paxos.context;
  const index = ++paxos.state.lastApplied;
  const outcome = paxos.rules.execute(service, request, index);
  paxos.effects.push({
    type: 'apply',
    index,
    command: request.command,
    result: outcome.result,
    ...writerOf([request]),
  });
  if (isDuplicateRequest(outcome, index))
    note(paxos, { note: 'repeated', index, first: outcome.index });
  if (service.stoppedAt === index) {
    note(paxos, { note: 'epochEnded', index, digest: service.digest() });
  }
  return outcome;
}
