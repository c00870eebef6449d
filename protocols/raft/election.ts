/** Leader election (§5.2, §5.4.1), and the pre-vote before it (dissertation §9.6). */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { lastPositionOf } from '#protocols/shared/log/log.ts';
import type { VoteRefusal } from './events.ts';
import type { RequestVote, RequestVoteResponse, TimeoutNow } from './messages.ts';
import { becomeLeader } from './replication.ts';
import {
  armElectionTimer,
  type Candidate,
  adoptTerm,
  otherVoters,
  persistHardState,
  type Raft,
  refuseStaleTerm,
  stopVoting,
} from './state.ts';
import { isVoter } from './voters.ts';

/** `preVote` polls the voters without raising the term (R23). `transfer` is an election that the leader requested. */
type CampaignKind = 'preVote' | 'vote' | 'transfer';

/** §5.2: a follower that hears no leader for its whole timeout calls an election, beginning with a pre-vote (R23). */
export function onElectionTimeout(raft: Raft): void {
  const { state, rules } = raft;
  if (state.role.name === 'leader' || state.role.name === 'stopped') return;
  if (rules.mayCampaign(state)) return campaign(raft, 'preVote');
  // A learner or a removed replica cannot campaign. Its timer keeps running, since it may become a voter.
  state.leaderId = null;
  armElectionTimer(raft);
}

/** Dissertation §3.10: the leader of this term hands over to this replica, which needs no pre-vote. */
export function onTimeoutNow(raft: Raft, from: ReplicaId, { term }: TimeoutNow): void {
  adoptTerm(raft, term);
  const { state, rules, effects } = raft;
  const isFromLeader = term === state.currentTerm && from === state.leaderId;
  if (!isFromLeader) return;
  if (!rules.mayCampaign(state)) return;
  effects.push({ type: 'note', note: { note: 'toldToStand', from, term } });
  campaign(raft, 'transfer');
}

/** §5.2: asks all other voters for their votes in the next term. Only a real election raises the term (R1). */
function campaign(raft: Raft, kind: CampaignKind): void {
  const { state, rules, effects } = raft;
  if (state.currentTerm >= limits.integerMax) {
    stopVoting(raft, 'the term is so high that only a liar can have counted to it');
    return;
  }
  const preVote = kind === 'preVote';
  const candidate: Candidate = {
    name: preVote ? 'preCandidate' : 'candidate',
    grantedBy: new Set(isVoter(state.self, rules.electionConfig(state)) ? [state.self] : []),
    refusedBy: new Set(),
  };
  const term = state.currentTerm + 1;
  state.role = candidate;
  state.leaderId = null;
  if (!preVote) {
    state.currentTerm = term;
    state.votedFor = state.self;
    persistHardState(raft);
  }
  const note = preVote ? 'preVoteStarted' : 'electionStarted';
  effects.push({ type: 'note', note: { note, term } });
  armElectionTimer(raft);

  const others = otherVoters(state);
  if (others.length > 0) {
    const lastPosition = lastPositionOf(state.log);
    const message: RequestVote = {
      type: 'RequestVote',
      term,
      lastLogIndex: lastPosition.index,
      lastLogTerm: lastPosition.term,
      preVote,
      transfer: kind === 'transfer',
    };
    effects.push({ type: 'send', to: others, message });
  }
  countVotes(raft, candidate);
}

/** §5.2, §5.4.1: gives one vote per term, to the first candidate whose log is up to date enough (R4). */
export function onRequestVote(raft: Raft, from: ReplicaId, request: RequestVote): void {
  const { state, rules, effects } = raft;
  const { preVote } = request;
  if (rules.mustKeepLeader(request, state)) {
    noteVoteRefused(raft, from, request, 'leader-heard');
    // Leader stickiness: ignore the request, since adopting its term would depose a live leader (R24).
    if (preVote) answerRequestVote(raft, from, request, 'refused');
    return;
  }
  // A pre-vote never changes the term (R1).
  if (!preVote) adoptTerm(raft, request.term);
  const isGranted = rules.mayGrantVote(from, request, state);
  if (isGranted && !preVote && state.votedFor !== from) {
    state.votedFor = from;
    persistHardState(raft);
  }
  if (rules.restartsElectionTimer(request, isGranted)) armElectionTimer(raft);
  if (!isGranted) {
    const reason = rules.reasonToRefuseVote(from, request, state) ?? 'log-behind';
    noteVoteRefused(raft, from, request, reason);
    return answerRequestVote(raft, from, request, 'refused');
  }
  const { term } = request;
  effects.push({ type: 'note', note: { note: 'voteGranted', to: from, term, preVote } });
  answerRequestVote(raft, from, request, 'granted');
}

/** A granted pre-vote carries the term asked for; every other answer carries the voter's own term (R1). */
function answerRequestVote(
  raft: Raft,
  to: ReplicaId,
  request: RequestVote,
  verdict: 'granted' | 'refused',
): void {
  const { state, effects } = raft;
  const { term, preVote } = request;
  const voteGranted = verdict === 'granted';
  // A pre-vote request carries the sender's term plus one.
  const termOfSender = preVote ? term - 1 : term;
  if (!voteGranted && termOfSender < state.currentTerm) return refuseStaleTerm(raft, to, request);
  const message: RequestVoteResponse = {
    type: 'RequestVoteResponse',
    term: preVote && voteGranted ? term : state.currentTerm,
    voteGranted,
    preVote,
  };
  effects.push({ type: 'send', to: [to], message });
}

function noteVoteRefused(
  { state, effects }: Raft,
  to: ReplicaId,
  { preVote }: RequestVote,
  reason: VoteRefusal,
): void {
  const { currentTerm: term, votedFor } = state;
  effects.push({
    type: 'note',
    note: { note: 'voteRefused', to, term, reason, votedFor, preVote },
  });
}

/**
 * §5.2: a candidate counts the answer, and leads once a majority has voted for it (R8). It counts voters, not messages
 * (K10).
 */
export function onRequestVoteResponse(
  raft: Raft,
  from: ReplicaId,
  response: RequestVoteResponse,
): void {
  // A granted pre-vote carries the term asked for, which has not begun yet (R1).
  if (!response.preVote || !response.voteGranted) adoptTerm(raft, response.term);
  const { state, rules, effects } = raft;
  if (!rules.mayCountVote(response, state)) return;
  if (!isVoter(from, rules.electionConfig(state))) {
    effects.push({ type: 'note', note: { note: 'strangerIgnored', from } });
    return;
  }
  const candidate = state.role;
  if (candidate.name !== 'candidate' && candidate.name !== 'preCandidate') return;
  rules.addVote(response.voteGranted ? candidate.grantedBy : candidate.refusedBy, from);
  countVotes(raft, candidate);
}

/** Ends the election if a majority has granted or refused its vote (R8). A loss does not reset the election timer (R6). */
function countVotes(raft: Raft, { name, grantedBy, refusedBy }: Candidate): void {
  const { state, rules, effects } = raft;
  const configuration = rules.electionConfig(state);
  if (rules.hasWon(grantedBy, configuration)) {
    if (name === 'candidate') becomeLeader(raft, [...grantedBy]);
    else campaign(raft, 'vote');
  } else if (rules.hasLost(refusedBy, configuration)) {
    state.role = { name: 'follower' };
    const note = name === 'candidate' ? 'electionLost' : 'preVoteLost';
    const term = name === 'candidate' ? state.currentTerm : state.currentTerm + 1;
    effects.push({ type: 'note', note: { note, term, refusedBy: [...refusedBy] } });
  }
}
