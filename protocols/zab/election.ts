/**
 * Phase 0, ZooKeeper's fast leader election (ZB0). The paper only assumes an oracle that names a leader: safety rests
 * on the later phases.
 *
 * The best history wins, even if its replica cannot reach a majority. So after a round that gave no leader, a replica
 * votes only for a candidate that has shown by an *invitation* that a majority would follow it (ZB10).
 */
import type { ReasonOf } from '#protocols/shared/contract/display/events.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { isMajority, majority } from '#protocols/shared/contract/quorum.ts';
import type { ZabNote } from './events.ts';
import type { Message } from './messages.ts';
import {
  armTimer,
  changeRole,
  historyOf,
  initialLookingRole,
  note,
  send,
  type LookingRole,
  type Vote,
  type Zab,
  type ZabState,
  supportersOf,
} from './state.ts';

/** Starts a new election round, in which the replica first votes for itself (ZB8). */
export function startElection(zab: Zab, reason: ReasonOf<ZabNote, 'looking'>): void {
  const { state } = zab;
  const looking = initialLookingRole();
  // If the last election established no leader, this replica now votes for others only by invitation (ZB10).
  looking.needsInvitation = state.phase !== 'broadcast' && reason !== 'started';
  const { role } = state;
  if (reason === 'no-leader' && role.name === 'follower' && role.transfer)
    looking.pausedFollower = role;
  changeRole(zab, looking);
  note(zab, { note: 'looking', reason });
  const round = Math.min(limits.integerMax, state.vote.round + 1);
  castVote(zab, looking, voteForItself(state, round));
}

function voteForItself(state: ZabState, round: number): Vote {
  return { round, candidate: state.self, history: historyOf(state) };
}

/** Positive if the candidate of `a` is better: by its history, and then by its seat. */
function compareVotes({ rules, context }: Zab, a: Vote, b: Vote): number {
  const byVoterIndex = context.voters.indexOf(a.candidate) - context.voters.indexOf(b.candidate);
  return rules.compareHistories(a.history, b.history) || byVoterIndex;
}

/** Changes this replica's vote, and broadcasts it. */
function castVote(zab: Zab, looking: LookingRole, { round, candidate, history }: Vote): void {
  const { state } = zab;
  state.vote = { round, candidate, history };
  looking.votes.set(state.self, candidate);
  looking.isMajorityConfirmed = false;
  sendVote(zab);
  if (candidate !== state.self) armTimer(zab, 'election');
  if (hasMajority(zab, looking)) armTimer(zab, 'quiet');
}

/** Broadcasts this replica's vote. The retry timer repeats it until the election ends. */
export function sendVote(zab: Zab): void {
  send(zab, zab.peers, { type: 'Vote', ...zab.state.vote, isAnswer: false });
  armTimer(zab, 'retry');
}

/**
 * Counts a peer's vote during an election. A replica in a later round or phase replies with its own vote instead,
 * so that the sender finds the leader (ZB0). This is ZooKeeper's election, and not in the paper.
 */
export function onVote(zab: Zab, from: ReplicaId, peerVote: Message<'Vote'>): void {
  const { state, context } = zab;
  if (!context.voters.includes(peerVote.candidate)) return;
  const isFromLeader = state.role.name === 'follower' && state.role.leader === from;
  const beginsRound = !peerVote.isAnswer && peerVote.round > state.vote.round;
  if (isFromLeader && beginsRound) startElection(zab, 'leader-looks');
  // A replica that is looking for a leader discovers an established one through its pings.
  if (state.phase === 'broadcast') return;

  const { role } = state;
  if (role.name !== 'looking' || peerVote.round < state.vote.round) answerVote(zab, from, peerVote);
  else countVote(zab, role, from, peerVote);
}

/** Replies with its own vote, unless the message is itself a reply: two replicas would reply to each other for ever. */
function answerVote(zab: Zab, to: ReplicaId, peerVote: Message<'Vote'>): void {
  if (!peerVote.isAnswer) send(zab, [to], { type: 'Vote', ...zab.state.vote, isAnswer: true });
}

/** Counts a peer's vote. The replica joins the newest round, and adopts the best vote received in it (ZB0). */
function countVote(
  zab: Zab,
  looking: LookingRole,
  from: ReplicaId,
  peerVote: Message<'Vote'>,
): void {
  const { state } = zab;
  const { round, candidate } = peerVote;
  const isNewRound = round > state.vote.round;
  if (isNewRound) {
    looking.votes.clear();
    looking.willingFollowers.clear();
    // This replica's candidate did not win the previous round, so further votes need an invitation (ZB10).
    if (state.vote.candidate !== state.self) looking.needsInvitation = true;
  }
  const selfVote = voteForItself(state, round);
  const ownVote = isNewRound ? selfVote : state.vote;
  const comparison = compareVotes(zab, peerVote, ownVote);
  const hadMajority = hasMajority(zab, looking);
  looking.votes.set(from, candidate);
  if (comparison > 0 && !looking.needsInvitation) return castVote(zab, looking, peerVote);

  if (isNewRound) castVote(zab, looking, selfVote);
  else if (!hadMajority && hasMajority(zab, looking)) armTimer(zab, 'quiet');
  // The sender has not heard of this better candidate yet.
  if (comparison < 0 && ownVote.candidate === state.self) answerVote(zab, from, peerVote);
  const isBetterCandidate = candidate === from && compareVotes(zab, peerVote, selfVote) > 0;
  if (looking.needsInvitation && isBetterCandidate)
    send(zab, [from], { type: 'WouldFollow', round });
}

/**
 * Records that the sender would follow this candidate. Once a majority would, the candidate invites them
 * to vote for it (ZB10). Our addition.
 */
export function onWouldFollow(zab: Zab, from: ReplicaId, message: Message<'WouldFollow'>): void {
  const { role: looking, vote, self } = zab.state;
  if (looking.name !== 'looking' || message.round !== vote.round) return;
  if (vote.candidate !== self) return;

  looking.willingFollowers.add(from);
  const followers = new Set([...looking.willingFollowers, ...supportersOf(zab.state, looking)]);
  if (!isMajority(followers, zab.context.voters)) return;
  const invited = looking.isMajorityConfirmed
    ? [from]
    : zab.peers.filter((id) => followers.has(id));
  send(zab, invited, { type: 'Invitation', round: vote.round, history: vote.history });
  confirmMajority(zab, looking);
}

/** A majority would follow the sender. The replica votes for the best such candidate (ZB10). Our addition. */
export function onInvitation(zab: Zab, from: ReplicaId, message: Message<'Invitation'>): void {
  const { state } = zab;
  const { round, history } = message;
  const looking = state.role;
  if (looking.name !== 'looking' || round !== state.vote.round) return;

  const peerVote = { round, candidate: from, history };
  if (compareVotes(zab, peerVote, state.vote) > 0) castVote(zab, looking, peerVote);
  if (state.vote.candidate === from) confirmMajority(zab, looking);
}

/** Takes a candidate's invitation as proof of its majority, since its followers may not reach each other. */
function confirmMajority(zab: Zab, looking: LookingRole): void {
  if (!hasMajority(zab, looking)) armTimer(zab, 'quiet');
  looking.isMajorityConfirmed = true;
}

/** Whether this replica's candidate has a majority, as shown by votes or by an invitation. */
export function hasMajority({ state, context }: Zab, looking: LookingRole): boolean {
  if (looking.isMajorityConfirmed) return true;
  return supportersOf(state, looking).length >= majority(context.voters.length);
}
