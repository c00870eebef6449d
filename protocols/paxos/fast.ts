/** Fast Paxos: a value goes from its taker straight to the acceptors, and their votes go to everybody. */
import type { ReasonOf } from '../contract/events.ts';
import type { ReplicaId } from '../contract/ids.ts';
import { accept } from './acceptor.ts';
import { tellDecided } from './catching-up.ts';
import type { PaxosNote } from './events.ts';
import { learn } from './execution.ts';
import { noop, type Value, type Vote } from './messages.ts';
import { prepare, propose } from './proposer.ts';
import { armTimeout, officeOf, promisedIn, send, tell, timers } from './state.ts';
import type { Paxos, Proposer } from './state.ts';

/** FP9: the lowest slot in which this replica has seen no value of the promised ballot. */
export function freeSlot(paxos: Paxos): number {
  const { decidedUpTo, decided, accepted } = paxos.state;
  let slot = decidedUpTo + 1;
  while (decided.has(slot) || accepted.get(slot)?.ballot === promisedIn(paxos, slot)) slot++;
  return slot;
}

/** The taker asks all acceptors to vote for `value`. */
export function offer(paxos: Paxos, slot: number, value: Value): void {
  const { state } = paxos;
  state.offeredIn = slot;
  const vote = { slot, ballot: promisedIn(paxos, slot), step: 0, value };
  send(paxos, state.voters, { type: 'Propose', vote });
  armTimeout(paxos, timers.retry);
}

/** FP1: whether `vote` belongs to a fast step of the promised ballot. */
function isFast(paxos: Paxos, { slot, ballot, step }: Vote): boolean {
  const { state, rules } = paxos;
  if (slot < (state.anyFrom ?? Infinity) || !rules.isInWindow(state.decidedUpTo, slot))
    return false;
  return ballot === promisedIn(paxos, slot) && step < state.setting.fastSteps;
}

/** FP2. The coordinator gets an earlier vote again, because it asks when votes are lost. */
export function onPropose(paxos: Paxos, from: ReplicaId, vote: Vote): void {
  const { state } = paxos;
  if (vote.slot <= state.decidedUpTo) return tellDecided(paxos, from, vote.slot);
  if (!isFast(paxos, vote) || cast(paxos, vote) || from !== state.leaderId) return;
  send(paxos, [from], { type: 'Vote', vote: state.accepted.get(vote.slot) as Vote });
}

function cast(paxos: Paxos, vote: Vote): boolean {
  const { state, rules } = paxos;
  if (!rules.mayVote(state.accepted.get(vote.slot), vote)) return false;
  accept(paxos, [vote]);
  send(paxos, state.voters, { type: 'Vote', vote });
  return true;
}

/** FP3: every replica counts the votes. */
export function onVote(paxos: Paxos, from: ReplicaId, vote: Vote): void {
  const { state, rules } = paxos;
  const { slot, ballot, step, value } = vote;
  if (!isFast(paxos, vote) || state.decided.has(slot)) return;
  const office = officeOf(state);
  if (office) office.last = Math.max(office.last, slot);
  const tally = state.tallies.get(slot) ?? { steps: [], hasCollided: false };
  state.tallies.set(slot, tally);
  const votes = [...(tally.steps[step] ??= new Map()).set(from, vote).values()];
  const n = state.voters.length;
  const fast = rules.fastQuorum(n);
  if (rules.votesFor(value, votes) >= fast) return learn(paxos, [vote]);
  if (votes.length < rules.classicQuorum(n) || !rules.isCollision(votes, n, fast)) return;
  if (!tally.hasCollided) {
    tally.hasCollided = true;
    tell(paxos, { note: 'collided', slot, ballot, needed: fast });
    if (office && rules.collidesOften(slot, office.collidedAt))
      return fallBack(paxos, 'collisions');
    if (office) office.collidedAt = slot;
  }
  const next = recovered(paxos, votes);
  // FP6: the next step is fast too, so each acceptor votes by itself. FP5: it is classic, so the coordinator proposes.
  if (next.step < state.setting.fastSteps) cast(paxos, next);
  else if (office && !office.open.has(slot)) propose(paxos, office, slot, [next.value]);
}

/** FP7: the `votes` of a classic quorum in one step stand for its promises in the very next step. */
function recovered({ state, rules }: Paxos, votes: readonly Vote[]): Vote {
  const n = state.voters.length;
  const picked = rules.pick(votes, votes.length, n, rules.fastQuorum(n)) as Vote;
  return { ...picked, step: picked.step + 1 };
}

/** A fast slot takes too long. The coordinator goes on to the next step if it has enough votes, or else asks for them. */
export function repair(paxos: Paxos, office: Proposer, slot: number): void {
  const { state, rules } = paxos;
  const votes = [...(state.tallies.get(slot)?.steps.at(-1)?.values() ?? [])];
  const vote =
    votes.length >= rules.classicQuorum(state.voters.length)
      ? recovered(paxos, votes)
      : (votes[0] ?? { slot, ballot: office.ballot, step: 0, value: noop });
  if (vote.step < state.setting.fastSteps) send(paxos, state.voters, { type: 'Propose', vote });
  else propose(paxos, office, slot, [vote.value]);
}

/** FP8. Only a new ballot can take back the *any* message. */
export function fallBack(paxos: Paxos, reason: ReasonOf<PaxosNote, 'fastPathClosed'>): void {
  const { classicSlots: slots } = paxos.rules;
  tell(paxos, { note: 'fastPathClosed', reason, slots });
  paxos.state.leaderId = null;
  prepare(paxos, slots);
}
