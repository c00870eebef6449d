/**
 * What "Paxos Made Simple" leaves open about a leader (§2.4, §3): how it is elected and deposed, how the others learn
 * its decisions, its heartbeats, and reads. Fast Paxos calls the leader *coordinator*.
 */
import type { ReasonOf } from '#protocols/shared/contract/events.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { majorityReached } from '#protocols/shared/contract/quorum.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { commitNewsTicks, type LeaderHooks } from '#protocols/shared/log/state.ts';
import { fetchUpTo } from '../catching-up.ts';
import type { PaxosNote } from '../events.ts';
import { learn } from '../execution.ts';
import { closeFastPath, repairSlot } from '../fast.ts';
import { noop, type Message, type Vote } from '../messages.ts';
import {
  armRandomTimeout,
  armTimer,
  asLeader,
  cancelTimer,
  contactOf,
  isFastSlot,
  note,
  othersOf,
  ownerOf,
  promisedIn,
  send,
  timers,
  type MultiProposer,
  type Paxos,
  type PaxosState,
} from '../state.ts';
import { acceptOf, newProposer, prepareAllSlots } from './proposer.ts';

// ── Elections ───────────────────────────────────────────────────────────────────────────────────────────────────────

/** Whether it leads, or has heard its leader within the shortest election timeout (MP10). */
export function hearsLeader(state: PaxosState): boolean {
  return state.leaderId === state.self || state.running.has(timers.leaderHeard);
}

/**
 * §2.4 elects a leader by timeouts: a replica that hears none begins a ballot (MP9). It first asks who would promise,
 * so that a replica that cannot win raises no ballot (MP10).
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
  send(paxos, othersOf(state), { type: 'PreVote', ballot });
  onPreVoteResponse(paxos, proposer, state.self, { type: 'PreVoteResponse', ballot, promised: 0 });
}

/** Says that it would promise, unless it hears a leader (MP10). Our addition, after Raft's PreVote. */
export function onPreVote(paxos: Paxos, from: ReplicaId, question: Message<'PreVote'>): void {
  const { state, rules } = paxos;
  if (!rules.mayElect(hearsLeader(state))) return;
  const promised = promisedIn(paxos, state.decidedUpTo + 1);
  send(paxos, [from], { type: 'PreVoteResponse', ballot: question.ballot, promised });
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
  state.seen = Math.max(state.seen, answer.promised);
  proposer.heard.add(from);
  if (proposer.heard.size >= rules.classicQuorum(state.voters.length)) prepareAllSlots(paxos);
}

/** The leader of the promised ballot has sent `accept`. */
export function followLeader(paxos: Paxos, from: ReplicaId, accept: Message<'Accept'>): void {
  const { state, context } = paxos;
  stepDown(paxos, 'outbid');
  state.leaderId = from;
  const opensFastPath = state.setting.fastSteps > 0 && accept.anyFrom > 0;
  state.anyFrom = opensFastPath ? accept.anyFrom : null;
  armRandomTimeout(paxos, timers.election);
  armTimer(paxos, timers.leaderHeard, context.timing.electionTicksMin);
  onCommit(paxos, from, accept);
}

/** The higher ballot `by` exists, so the leader that it knew is deposed. */
export function forgetLeader(paxos: Paxos, by: number): void {
  const { state } = paxos;
  if (state.multiProposer?.ballot !== by) stepDown(paxos, 'outbid');
  clearLeader(state);
  state.tallies.clear();
  // The new ballot may have no fast steps. If it has, the others ask for help again.
  for (const other of othersOf(state)) state.wanted.delete(other);
  cancelTimer(paxos, timers.leaderHeard);
  armRandomTimeout(paxos, timers.election);
}

/** Gives up its ballot (MP9). Its proposals may still be chosen. Their contacts hand them to the next leader (MP16). */
export function stepDown(paxos: Paxos, reason: ReasonOf<PaxosNote, 'steppedDown'>): void {
  const { state } = paxos;
  const leader = asLeader(state);
  state.multiProposer = null;
  if (!leader) return;
  clearLeader(state);
  note(paxos, { note: 'steppedDown', ballot: leader.ballot, reason });
  armRandomTimeout(paxos, timers.election);
}

/** The fast path ends with the leader that opened it. */
function clearLeader(state: PaxosState): void {
  state.leaderId = null;
  state.anyFrom = null;
  state.offered = null;
}

/**
 * A leader that hears no majority steps down: it must not keep the others from electing one that does (MP10). A
 * coordinator that hears no fast quorum closes the fast path (FP8). Our addition, after Raft's CheckQuorum.
 */
export function onCheckQuorumTimeout(paxos: Paxos, leader: MultiProposer): void {
  const { state, rules, context } = paxos;
  const n = state.voters.length;
  leader.heard.add(state.self);
  const heard = leader.heard.size;
  leader.heard.clear();
  if (heard < rules.classicQuorum(n)) return stepDown(paxos, 'quorum-lost');
  armTimer(paxos, timers.checkQuorum, context.timing.electionTicksMax);
  const isFastPathOpen = isFastSlot(state, leader.last + 1);
  if (isFastPathOpen && heard < rules.fastQuorum(n)) closeFastPath(paxos, 'too-few');
}

// ── News of decisions ───────────────────────────────────────────────────────────────────────────────────────────────

/**
 * §2.3: the leader says up to which slot all is decided. A follower learns the slots in which it has voted for that
 * leader's proposal, and fetches the others (MP8).
 */
export function onCommit(paxos: Paxos, from: ReplicaId, news: Message<'Commit' | 'Accept'>): void {
  const { state, rules } = paxos;
  if (ownerOf(state, news.ballot) !== from) return;
  const chosen: Vote[] = [];
  for (let slot = state.decidedUpTo + 1; slot <= news.decidedUpTo; slot++) {
    const vote = state.decided.get(slot) ?? state.accepted.get(slot);
    if (!vote) break;
    const isChosen =
      state.decided.has(slot) || rules.isLeadersValue(vote, news.ballot, state.setting);
    if (!isChosen) break;
    chosen.push(vote);
  }
  if (chosen.length > 0) learn(paxos, chosen);
  fetchUpTo(paxos, from, news.decidedUpTo);
}

/**
 * `decision` is about to execute at the leader. If it is not what the leader proposed, a higher ballot has decided it.
 * Then the leader steps down, or its followers would take its proposal for the decision (MP8).
 */
export function closeProposal(paxos: Paxos, leader: MultiProposer, decision: Vote): void {
  const { slot, value } = decision;
  const proposed = leader.open.get(slot)?.vote.value;
  const isOfOwnBallot = proposed ? isSame(proposed, value) : isFastSlot(paxos.state, slot);
  if (!isOfOwnBallot) stepDown(paxos, 'outbid');
  leader.open.delete(slot);
  leader.last = Math.max(leader.last, slot);
}

/** The slots above `before` have executed. Their contacts hear of it at once, because clients wait there. */
export function announceDecisions(paxos: Paxos, leader: MultiProposer, before: number): void {
  const { state } = paxos;
  const { decidedUpTo } = state;
  const contacts: ReplicaId[] = [];
  for (let slot = before + 1; slot <= decidedUpTo; slot++) {
    const value = state.decided.get(slot)?.value ?? noop;
    if (value.requests.length === 0) continue;
    const contact = contactOf(state, value) ?? state.self;
    if (contact !== state.self && !contacts.includes(contact)) contacts.push(contact);
  }
  send(paxos, contacts, { type: 'Commit', ballot: leader.ballot, decidedUpTo });
  if (!state.running.has(timers.commitNews)) armTimer(paxos, timers.commitNews, commitNewsTicks);
}

/** §2.3: tells all others of the decisions that no Accept has carried in time (MP8). */
export function onCommitNewsTimeout(paxos: Paxos, leader: MultiProposer): void {
  const { decidedUpTo } = paxos.state;
  if (leader.toldUpTo >= decidedUpTo) return;
  leader.toldUpTo = decidedUpTo;
  send(paxos, othersOf(paxos.state), { type: 'Commit', ballot: leader.ballot, decidedUpTo });
}

// ── Heartbeats and reads ────────────────────────────────────────────────────────────────────────────────────────────

/** Sends a heartbeat to all others: an Accept without values. */
export function beginRound(paxos: Paxos, leader: MultiProposer): void {
  const { state } = paxos;
  leader.round++;
  leader.rounds.set(state.self, leader.round);
  leader.toldUpTo = state.decidedUpTo;
  send(paxos, othersOf(state), acceptOf(paxos, leader, state.decidedUpTo + 1, []));
}

/**
 * Sends a heartbeat, which prevents elections (MP9). Every second one also repeats what is overdue: a round trip may
 * take longer than one heartbeat. Our addition.
 */
export function onHeartbeatTimeout(paxos: Paxos, leader: MultiProposer): void {
  beginRound(paxos, leader);
  armTimer(paxos, timers.heartbeat, paxos.context.timing.heartbeatTicks);
  leader.beats++;
  if (leader.beats % 2 === 0) repeatOverdue(paxos, leader);
}

/** Asks again about each slot that has stayed undecided since the last call. */
function repeatOverdue(paxos: Paxos, leader: MultiProposer): void {
  const { state } = paxos;
  for (let slot = state.decidedUpTo + 1; slot <= leader.overdueUpTo; slot++) {
    if (state.decided.has(slot)) continue;
    const proposal = leader.open.get(slot);
    if (proposal) {
      const silent = state.voters.filter((id) => !proposal.acceptors.includes(id));
      send(paxos, silent, acceptOf(paxos, leader, slot, [proposal.vote.value]));
    } else if (isFastSlot(state, slot)) {
      repairSlot(paxos, leader, slot);
    }
    // The repair may have begun a new ballot (FP8).
    if (state.multiProposer !== leader) return;
  }
  leader.overdueUpTo = leader.last;
}

/** MP14: a lease is this part of the time for which a follower refuses other ballots. The rest is for clocks that drift. */
const leasePart = 0.5;

/** What the log layer needs for reads (MP13, MP14). Requests never reach it: they wait for slots in `../clients.ts`. */
export const leaderHooks: LeaderHooks<Paxos, MultiProposer> = {
  order: () => undefined,

  mayGiveReadIndex: ({ state }, leader) => state.decidedUpTo >= leader.recoveredUpTo,

  beginRound(paxos, leader) {
    beginRound(paxos, leader);
    const wantsLease = leader.owed.some(({ read }) => read === 'lease');
    if (!wantsLease || paxos.state.running.has(timers.lease)) return;
    leader.leaseRound = leader.round;
    armTimer(paxos, timers.lease, Math.floor(paxos.context.timing.electionTicksMin * leasePart));
  },

  roundConfirmed({ state }, leader) {
    return majorityReached(state.voters.map((id) => leader.rounds.get(id) ?? 0));
  },

  holdsLease({ state }, leader, confirmed) {
    if (!state.running.has(timers.lease)) return false;
    return leader.leaseRound > 0 && confirmed >= leader.leaseRound;
  },
};
