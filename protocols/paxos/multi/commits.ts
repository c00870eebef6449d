/** How the others learn the decisions of a leader. It is the distinguished learner of "Paxos Made Simple", §2.3. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { commitNoticeTicks } from '#protocols/shared/log/state.ts';
import { fetchUpTo } from '../catching-up.ts';
import { learn } from '../execution.ts';
import { noop, type Message, type Vote } from '../messages.ts';
import {
  armTimer,
  contactOf,
  othersOf,
  ownerOf,
  send,
  timers,
  type MultiProposer,
  type Paxos,
} from '../state.ts';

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
  if (!state.running.has(timers.commitNews)) armTimer(paxos, timers.commitNews, commitNoticeTicks);
}

/** §2.3: tells all others of the decisions that no Accept has carried in time (MP8). */
export function onCommitNewsTimeout(paxos: Paxos, leader: MultiProposer): void {
  const { decidedUpTo } = paxos.state;
  if (leader.toldUpTo >= decidedUpTo) return;
  leader.toldUpTo = decidedUpTo;
  send(paxos, othersOf(paxos.state), { type: 'Commit', ballot: leader.ballot, decidedUpTo });
}
