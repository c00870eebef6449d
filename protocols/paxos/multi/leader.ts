/**
 * What "Paxos Made Simple" leaves open about a leader (§2.4, §3): how it is elected, its heartbeats, and reads. Fast
 * Paxos calls the leader *coordinator*.
 */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { majorityIndex } from '#protocols/shared/contract/quorum.ts';
import type { LeaderHooks } from '#protocols/shared/log/state.ts';
import { closeFastPath, recoverOverdueSlot } from '../fast.ts';
import type { Message } from '../messages.ts';
import {
  armRandomTimeout,
  armTimer,
  cancelTimer,
  isFastSlot,
  note,
  otherVoters,
  promisedIn,
  send,
  timers,
  type LeaderProposal,
  type MultiProposer,
  type Paxos,
} from '../state.ts';
import { hasLiveLeader, stepDown } from './leader-change.ts';
import { buildAccept, beginHeartbeatRound, newProposer, prepareAllSlots } from './proposer.ts';

// ── Elections ───────────────────────────────────────────────────────────────────────────────────────────────────────

/**
 * §2.4 elects a leader by timeouts: a replica that gets no message from a leader begins a ballot (MP9). It first runs a
 * pre-vote, so that a replica that cannot win raises no ballot (MP10).
 */
export function onElectionTimeout(paxos: Paxos): void {
  const { state } = paxos;
  state.leaderId = null;
  cancelTimer(paxos, timers.leaderHeard);
  armRandomTimeout(paxos, timers.election);
  const proposer = newProposer(paxos, 'asking');
  state.multiProposer = proposer;
  if (!proposer) return;
  const { ballot } = proposer;
  note(paxos, { note: 'preVoteStarted', ballot });
  send(paxos, otherVoters(state), { type: 'PreVote', ballot });
  onPreVoteResponse(paxos, proposer, state.self, { type: 'PreVoteResponse', ballot, promised: 0 });
}

/** Grants a pre-vote, unless this replica knows a live leader (MP10). Our addition, after Raft's PreVote. */
export function onPreVote(paxos: Paxos, from: ReplicaId, request: Message<'PreVote'>): void {
  const { state, rules } = paxos;
  if (!rules.mayElect(hasLiveLeader(state))) return;
  const promised = promisedIn(paxos, state.decidedUpTo + 1);
  send(paxos, [from], { type: 'PreVoteResponse', ballot: request.ballot, promised });
}

/** Begins phase 1 once a majority would promise, with a ballot above their promises (MP10). Our addition. */
export function onPreVoteResponse(
  paxos: Paxos,
  proposer: MultiProposer,
  from: ReplicaId,
  answer: Message<'PreVoteResponse'>,
): void {
  const { state, rules } = paxos;
  if (proposer.phase !== 'asking' || answer.ballot !== proposer.ballot) return;
  state.highestSeenBallot = Math.max(state.highestSeenBallot, answer.promised);
  proposer.responders.add(from);
  if (proposer.responders.size >= rules.classicQuorum(state.voters.length)) prepareAllSlots(paxos);
}

/**
 * A leader that gets no responses from a majority steps down, so that the others can elect a new one (MP10). Without
 * responses from a fast quorum, a coordinator closes the fast path (FP8). Our addition, after Raft's CheckQuorum.
 */
export function onCheckQuorumTimeout(paxos: Paxos, leader: MultiProposer): void {
  const { state, rules, context } = paxos;
  const n = state.voters.length;
  leader.responders.add(state.self);
  const activeCount = leader.responders.size;
  leader.responders.clear();
  if (activeCount < rules.classicQuorum(n)) return stepDown(paxos, 'quorum-lost');
  armTimer(paxos, timers.checkQuorum, context.timing.electionTicksMax);
  const isFastPathOpen = isFastSlot(state, leader.lastSlot + 1);
  if (isFastPathOpen && activeCount < rules.fastQuorum(n)) closeFastPath(paxos, 'too-few');
}

// ── Heartbeats and reads ────────────────────────────────────────────────────────────────────────────────────────────

/**
 * Sends a heartbeat, which prevents elections (MP9). Overdue proposals are resent only on every second heartbeat,
 * since a round trip may take longer than one interval. Our addition.
 */
export function onHeartbeatTimeout(paxos: Paxos, leader: MultiProposer): void {
  beginHeartbeatRound(paxos, leader);
  armTimer(paxos, timers.heartbeat, paxos.context.timing.heartbeatTicks);
  leader.heartbeatCount++;
  if (leader.heartbeatCount % 2 === 0) resendOverdueSlots(paxos, leader);
}

/** Retries each slot that has stayed undecided since the last call. */
function resendOverdueSlots(paxos: Paxos, leader: MultiProposer): void {
  const { state } = paxos;
  // A repair may be in flight until a majority has answered a later heartbeat (K27).
  const mayRepair = leaderHooks.confirmedRound(paxos, leader) > leader.repairedInRound;
  for (let slot = state.decidedUpTo + 1; slot <= leader.overdueUpTo; slot++) {
    if (state.decisions.has(slot)) continue;
    const proposal = leader.proposals.get(slot);
    if (proposal) resendIfLost(paxos, leader, proposal);
    else if (mayRepair && isFastSlot(state, slot)) {
      leader.repairedInRound = leader.round;
      recoverOverdueSlot(paxos, leader, slot);
    }
    // The repair may have begun a new ballot (FP8).
    if (state.multiProposer !== leader) return;
  }
  leader.overdueUpTo = leader.lastSlot;
}

/**
 * Repeats an Accept for the acceptors that have answered a later heartbeat instead (K25). For the others, it may still
 * be in flight, and a copy would only delay it.
 */
function resendIfLost(paxos: Paxos, leader: MultiProposer, proposal: LeaderProposal): void {
  const { vote, acceptedBy, sentInRound } = proposal;
  const resentInRound = (proposal.resentInRound ??= new Map<ReplicaId, number>());
  const hasAnsweredLater = (id: ReplicaId): boolean =>
    (leader.ackedRounds.get(id) ?? 0) > (resentInRound.get(id) ?? sentInRound);
  const targets = paxos.state.voters.filter(
    (id) => !acceptedBy.includes(id) && hasAnsweredLater(id),
  );
  if (targets.length === 0) return;
  for (const id of targets) resentInRound.set(id, leader.round);
  send(paxos, targets, buildAccept(paxos, leader, vote.slot, [vote.value]));
}

/** A lease lasts this fraction of the time for which a follower refuses other ballots (MP14). The rest is for clocks that drift. */
const leaseTimeoutRatio = 0.5;

/** The hooks through which the log layer serves reads (MP13, MP14). Commands bypass it: see `../clients.ts`. */
export const leaderHooks: LeaderHooks<Paxos, MultiProposer> = {
  appendAndReplicate: () => undefined,

  mayGiveReadIndex: ({ state }, leader) => state.decidedUpTo >= leader.recoveredUpTo,

  beginRound(paxos, leader) {
    beginHeartbeatRound(paxos, leader);
    const wantsLease = leader.pendingReads.some(({ read }) => read === 'lease');
    if (!wantsLease || paxos.state.activeTimers.has(timers.lease)) return;
    leader.leaseRound = leader.round;
    armTimer(
      paxos,
      timers.lease,
      Math.floor(paxos.context.timing.electionTicksMin * leaseTimeoutRatio),
    );
  },

  confirmedRound({ state }, leader) {
    return majorityIndex(state.voters.map((id) => leader.ackedRounds.get(id) ?? 0));
  },

  holdsLease({ state }, leader, confirmed) {
    if (!state.activeTimers.has(timers.lease)) return false;
    return leader.leaseRound > 0 && confirmed >= leader.leaseRound;
  },
};
