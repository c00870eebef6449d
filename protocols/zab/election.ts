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
  const looking: Looking = { name: 'looking', votes: new Map() };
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
  if (hasMajority(zab, looking)) arm(zab, 'quiet');
}

export function repeatVote(zab: Zab): void {
  tellVote(zab, zab.others);
  arm(zab, 'retry');
}

function tellVote(zab: Zab, to: readonly ReplicaId[]): void {
  send(zab, to, { type: 'Vote', ...zab.state.vote, isLooking: zab.state.role.name === 'looking' });
}

export function onVote(zab: Zab, from: ReplicaId, theirs: Of<'Vote'>): void {
  const { state, context, rules } = zab;
  if (!context.voters.includes(theirs.candidate)) return;
  const isNewRound = () => theirs.round > state.vote.round;
  const isFromLeader = state.role.name === 'follower' && state.role.leader === from;
  if (isFromLeader && theirs.isLooking && isNewRound()) look(zab, 'leader-looks');
  const looking = state.role;
  if (looking.name !== 'looking' || theirs.round < state.vote.round) {
    // An established leader is found by its pings.
    if (theirs.isLooking && state.phase !== 'broadcast') tellVote(zab, [from]);
    return;
  }
  if (isNewRound()) looking.votes.clear();
  const mine = isNewRound() ? ownVote(state, theirs.round) : state.vote;
  const seatOf = ({ candidate }: typeof mine) => context.voters.indexOf(candidate);
  const lead =
    rules.compareHistories(theirs.history, mine.history) || seatOf(theirs) - seatOf(mine);
  const [isFirst, hadMajority] = [!looking.votes.has(from), hasMajority(zab, looking)];
  looking.votes.set(from, theirs.candidate);
  if (lead > 0 || isNewRound()) return vote(zab, looking, lead > 0 ? theirs : mine);
  // The sender may have begun to look only after this replica's vote had arrived.
  if (lead < 0 && isFirst && theirs.isLooking) tellVote(zab, [from]);
  if (!hadMajority && hasMajority(zab, looking)) arm(zab, 'quiet');
}

/** The replicas that vote as this one does. */
export function supporters({ vote }: ZabState, { votes }: Looking): ReplicaId[] {
  return [...votes.keys()].filter((id) => votes.get(id) === vote.candidate);
}

export function hasMajority({ state, context }: Zab, looking: Looking): boolean {
  return supporters(state, looking).length >= majority(context.voters.length);
}
