/** Phase 0, ZooKeeper's fast leader election (ZB0). It only proposes a leader: safety rests on the later phases. */
import type { ReplicaId } from '../contract/ids.ts';
import { limits } from '../contract/limits.ts';
import type { ReasonOf } from '../contract/events.ts';
import { majority } from '../contract/quorum.ts';
import type { ZabNote } from './events.ts';
import type { Of } from './messages.ts';
import { arm, become, historyOf, note, send } from './state.ts';
import type { Looking, Zab, ZabState } from './state.ts';

/** ZB8: begins a new round with a vote for itself. */
export function look(zab: Zab, reason: ReasonOf<ZabNote, 'looking'>): void {
  const { state } = zab;
  const isWary = state.phase !== 'broadcast' && reason !== 'started';
  const looking: Looking = { name: 'looking', votes: new Map(), isWary };
  become(zab, looking);
  note(zab, { note: 'looking', reason });
  vote(zab, looking, ownVote(state, Math.min(limits.integerMax, state.vote.round + 1)));
}

const ownVote = (state: ZabState, round: number) => ({
  round,
  candidate: state.self,
  history: historyOf(state),
});

function vote(zab: Zab, looking: Looking, { round, candidate, history }: ZabState['vote']): void {
  const { state } = zab;
  state.vote = { round, candidate, history };
  looking.votes.set(state.self, candidate);
  repeatVote(zab);
  if (candidate !== state.self) arm(zab, 'election');
  if (hasMajority(zab, looking)) arm(zab, 'quiet');
}

export function repeatVote(zab: Zab): void {
  send(zab, zab.others, { type: 'Vote', ...zab.state.vote, isAnswer: false });
  arm(zab, 'retry');
}

export function onVote(zab: Zab, from: ReplicaId, theirs: Of<'Vote'>): void {
  const { state, context, rules } = zab;
  const { round, candidate, isAnswer } = theirs;
  const answer = () =>
    send(zab, isAnswer ? [] : [from], { type: 'Vote', ...state.vote, isAnswer: true });
  if (!context.voters.includes(candidate)) return;
  const isFromLeader = state.role.name === 'follower' && state.role.leader === from;
  if (isFromLeader && !isAnswer && round > state.vote.round) look(zab, 'leader-looks');
  // An established leader is found by its pings.
  if (state.phase === 'broadcast') return;
  const looking = state.role;
  if (looking.name !== 'looking' || round < state.vote.round) return answer();
  const isNewRound = round > state.vote.round;
  if (isNewRound) {
    looking.votes.clear();
    looking.isWary ||= state.vote.candidate !== state.self;
  }
  const mine = isNewRound ? ownVote(state, round) : state.vote;
  const bySeat = context.voters.indexOf(candidate) - context.voters.indexOf(mine.candidate);
  const lead = rules.compareHistories(theirs.history, mine.history) || bySeat;
  const hadMajority = hasMajority(zab, looking);
  looking.votes.set(from, candidate);
  const isTrusted = !looking.isWary || (isAnswer && candidate === from);
  if (lead > 0 && isTrusted) return vote(zab, looking, theirs);
  if (isNewRound) vote(zab, looking, mine);
  else if (!hadMajority && hasMajority(zab, looking)) arm(zab, 'quiet');
  if (lead < 0 && mine.candidate === state.self) answer();
}

/** The replicas that vote as this one does. */
export function supporters({ vote }: ZabState, { votes }: Looking): ReplicaId[] {
  return [...votes.keys()].filter((id) => votes.get(id) === vote.candidate);
}

export function hasMajority({ state, context }: Zab, looking: Looking): boolean {
  return supporters(state, looking).length >= majority(context.voters.length);
}
