/** How the others learn the decisions of a leader. It is the distinguished learner of "Paxos Made Simple", §2.3. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { commitNoticeTicks } from '#protocols/shared/log/state.ts';
import { fetchUpTo } from '../catching-up.ts';
import { learn } from '../execution.ts';
import { noop, type Message, type Vote } from '../messages.ts';
import {
  armTimer,
  contactOf,
  otherVoters,
  ballotOwner,
  send,
  timers,
  type MultiProposer,
  type Paxos,
} from '../state.ts';

/**
 * §2.3: the leader says up to which slot all is decided. A follower learns the slots in which it has voted for that
 * leader's proposal, and fetches the others (MP8).
 */
export function onCommit(
  paxos: Paxos,
  from: ReplicaId,
  commit: Message<'Commit' | 'Accept'>,
): void {
  const { state, rules } = paxos;
  if (ballotOwner(state, commit.ballot) !== from) return;
  const chosen: Vote[] = [];
  for (let slot = state.decidedUpTo + 1; slot <= commit.decidedUpTo; slot++) {
    const vote = state.decisions.get(slot) ?? state.acceptedVotes.get(slot);
    if (!vote) break;
    const isChosen =
      state.decisions.has(slot) || rules.isLeadersValue(vote, commit.ballot, state.setting);
    if (!isChosen) break;
    chosen.push(vote);
  }
  if (chosen.length > 0) learn(paxos, chosen);
  fetchUpTo(paxos, from, commit.decidedUpTo);
}

/** Announces the decided slots above `previous`. Contact replicas are notified at once, since their clients wait. */
export function announceDecisions(paxos: Paxos, leader: MultiProposer, previous: number): void {
  const { state } = paxos;
  const { decidedUpTo } = state;
  const contacts: ReplicaId[] = [];
  for (let slot = previous + 1; slot <= decidedUpTo; slot++) {
    const value = state.decisions.get(slot)?.value ?? noop;
    if (value.requests.length === 0) continue;
    const contact = contactOf(state, value) ?? state.self;
    if (contact !== state.self && !contacts.includes(contact)) contacts.push(contact);
  }
  send(paxos, contacts, { type: 'Commit', ballot: leader.ballot, decidedUpTo });
  if (!state.activeTimers.has(timers.commitNews))
    armTimer(paxos, timers.commitNews, commitNoticeTicks);
}

/** §2.3: tells all others of the decisions that no Accept has carried in time (MP8). */
export function onCommitNoticeTimeout(paxos: Paxos, leader: MultiProposer): void {
  const { decidedUpTo } = paxos.state;
  if (leader.announcedUpTo >= decidedUpTo) return;
  leader.announcedUpTo = decidedUpTo;
  send(paxos, otherVoters(paxos.state), { type: 'Commit', ballot: leader.ballot, decidedUpTo });
}
