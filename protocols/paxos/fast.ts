/**
 * What "Fast Paxos" adds to Multi-Paxos: a value goes from its contact replica straight to the acceptors, and their
 * votes go to everybody. Sections are those of that paper. Its *round* is a step of a ballot here; the README says why.
 */
import type { ReasonOf } from '#protocols/shared/contract/display/events.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { accept } from './acceptor.ts';
import { mayReportVotes, sendDecidedUpTo } from './catching-up.ts';
import type { PaxosNote } from './events.ts';
import { learn } from './execution.ts';
import { noop, voteFor, type Vote } from './messages.ts';
import { prepareAllSlots, propose } from './multi/proposer.ts';
import {
  armRandomTimeout,
  asLeader,
  isFastSlot,
  note,
  promisedIn,
  send,
  timers,
  type MultiProposer,
  type Paxos,
  type PaxosState,
  type FastVoteTally,
} from './state.ts';

// ── A fast step (§3.1) ──────────────────────────────────────────────────────────────────────────────────────────────

/** The lowest slot in which this replica has seen no value of the promised ballot (FP9). */
export function lowestUnvotedSlot(paxos: Paxos): number {
  const { decidedUpTo, decisions, acceptedVotes } = paxos.state;
  let slot = decidedUpTo + 1;
  while (decisions.has(slot) || acceptedVotes.get(slot)?.ballot === promisedIn(paxos, slot)) slot++;
  return slot;
}

/** Proposes in `slot` the oldest pending value that has no vote in a lower slot yet (SP10). */
export function proposeNextFast(paxos: Paxos, slot: number): void {
  const { state, rules } = paxos;
  const lowerVotes: Vote[] = [];
  for (let lower = state.decidedUpTo + 1; lower < slot; lower++) {
    const vote = state.decisions.get(lower) ?? state.acceptedVotes.get(lower);
    if (vote) lowerVotes.push(vote);
  }
  const value = [...state.pendingValues.values()].find(
    (candidate) => rules.votesFor(candidate, lowerVotes) === 0,
  );
  if (value) proposeFast(paxos, voteFor(slot, promisedIn(paxos, slot), value));
}

/** §3.1: asks all acceptors to cast `vote`. The timer repeats this until the slot or the value is decided. */
export function proposeFast(paxos: Paxos, vote: Vote): void {
  paxos.state.fastProposal = vote;
  send(paxos, paxos.state.voters, { type: 'Propose', vote });
  armRandomTimeout(paxos, timers.retry);
}

/** Whether `vote` belongs to a fast step of the promised ballot (FP1). */
function isFastVote(paxos: Paxos, vote: Vote): boolean {
  const { state, rules } = paxos;
  if (!isFastSlot(state, vote.slot)) return false;
  if (!rules.isInWindow(state.decidedUpTo, vote.slot)) return false;
  return vote.ballot === promisedIn(paxos, vote.slot) && vote.step < state.setting.fastStepCount;
}

/** §3.1: after the *any* message, an acceptor votes for the first value that it gets (FP2). */
export function onPropose(paxos: Paxos, from: ReplicaId, vote: Vote): void {
  const { state, rules } = paxos;
  if (vote.slot <= state.decidedUpTo) return sendDecidedUpTo(paxos, from);
  if (!isFastVote(paxos, vote)) return;
  const lastVote = state.acceptedVotes.get(vote.slot);
  if (rules.mayVote(lastVote, vote)) return castVote(paxos, vote);
  // The coordinator repeats a Propose when votes were lost, so send it the earlier vote again.
  if (!lastVote || from !== state.leaderId) return;
  if (mayReportVotes(paxos, from, [lastVote]))
    send(paxos, [from], { type: 'Vote', vote: lastVote });
}

function castVote(paxos: Paxos, vote: Vote): void {
  accept(paxos, [vote]);
  send(paxos, paxos.state.voters, { type: 'Vote', vote });
}

/** §3.1: every replica counts the votes, and learns a value that a fast quorum has voted for (FP3). */
export function onVote(paxos: Paxos, from: ReplicaId, vote: Vote): void {
  const { state, rules } = paxos;
  const { slot, ballot } = vote;
  if (!isFastVote(paxos, vote) || state.decisions.has(slot)) return;

  const coordinator = asLeader(state);
  if (coordinator) coordinator.lastSlot = Math.max(coordinator.lastSlot, slot);
  const tally = tallyOf(state, slot);
  const votes = addVote(tally, from, vote);
  const n = state.voters.length;
  const needed = rules.fastQuorum(n);
  if (rules.votesFor(vote.value, votes) >= needed) return learn(paxos, [vote]);

  // Recovery takes the votes as promises, so it needs those of a classic quorum.
  if (votes.length < rules.classicQuorum(n)) return;
  if (!rules.isCollision(votes, n, needed)) return;
  if (!tally.hasCollided) {
    tally.hasCollided = true;
    note(paxos, { note: 'collided', slot, ballot, needed });
    if (coordinator && recordFastFailure(paxos, coordinator, slot) === 'often') {
      return closeFastPath(paxos, 'collisions');
    }
  }
  recoverFromCollision(paxos, votes);
}

function tallyOf(state: PaxosState, slot: number): FastVoteTally {
  const tally = state.fastVoteTallies.get(slot) ?? { votesByStep: [], hasCollided: false };
  state.fastVoteTallies.set(slot, tally);
  return tally;
}

/** Adds `vote` to the tally, and returns all votes of the same step, one for each acceptor. */
function addVote(tally: FastVoteTally, from: ReplicaId, vote: Vote): Vote[] {
  const byAcceptor = tally.votesByStep[vote.step] ?? new Map<ReplicaId, Vote>();
  tally.votesByStep[vote.step] = byAcceptor;
  byAcceptor.set(from, vote);
  return [...byAcceptor.values()];
}

// ── Collision recovery (§3.2) ───────────────────────────────────────────────────────────────────────────────────────

/** §3.2: no value can get a fast quorum of `votes`, so the slot goes on to its next step. */
function recoverFromCollision(paxos: Paxos, votes: readonly Vote[]): void {
  const { state, rules } = paxos;
  const nextVote = voteOfNextStep(paxos, votes);
  if (nextVote.step < state.setting.fastStepCount) {
    // Uncoordinated recovery: the next step is fast too, so each acceptor votes by itself (FP6).
    if (rules.mayVote(state.acceptedVotes.get(nextVote.slot), nextVote)) castVote(paxos, nextVote);
    return;
  }
  // Coordinated recovery: the next step is classic, so the coordinator proposes, once (FP5).
  const coordinator = asLeader(state);
  if (!coordinator || coordinator.proposals.has(nextVote.slot)) return;
  propose(paxos, coordinator, nextVote.slot, [nextVote.value]);
}

/** Picks the vote for the next step. A classic quorum's `votes` in one step count as promises for the next (FP7). */
function voteOfNextStep({ state, rules }: Paxos, votes: readonly Vote[]): Vote {
  const n = state.voters.length;
  const pickedVote = rules.pickVote(votes, votes.length, n, rules.fastQuorum(n)) as Vote;
  return { ...pickedVote, step: pickedVote.step + 1 };
}

/** Recovers a stalled fast slot. The coordinator begins the next step if it has a quorum of votes, or asks for votes. */
export function recoverOverdueSlot(paxos: Paxos, coordinator: MultiProposer, slot: number): void {
  const { state, rules } = paxos;
  const latestStep = state.fastVoteTallies.get(slot)?.votesByStep.at(-1);
  const votes = latestStep ? [...latestStep.values()] : [];
  if (votes.length < rules.classicQuorum(state.voters.length)) {
    const vote = votes[0] ?? voteFor(slot, coordinator.ballot, noop);
    return send(paxos, state.voters, { type: 'Propose', vote });
  }
  // A classic step would have finished by now, so a fast step that still waits for slow acceptors counts as failed.
  if (recordFastFailure(paxos, coordinator, slot) === 'often')
    return closeFastPath(paxos, 'too-slow');
  const vote = voteOfNextStep(paxos, votes);
  if (vote.step < state.setting.fastStepCount) send(paxos, state.voters, { type: 'Propose', vote });
  else propose(paxos, coordinator, slot, [vote.value]);
}

/** Records that the fast step of `slot` failed. Returns `often` if another slot's failed shortly before (FP8). */
function recordFastFailure(
  paxos: Paxos,
  coordinator: MultiProposer,
  slot: number,
): 'often' | 'rare' {
  const previous = coordinator.lastCollisionSlot;
  coordinator.lastCollisionSlot = slot;
  return previous !== slot && paxos.rules.collidesOften(slot, previous) ? 'often' : 'rare';
}

/** The coordinator orders the next slots itself (FP8). Only a new ballot can take back the *any* message. */
export function closeFastPath(paxos: Paxos, reason: ReasonOf<PaxosNote, 'fastPathClosed'>): void {
  const { classicSlotCount } = paxos.rules;
  note(paxos, { note: 'fastPathClosed', reason, slots: classicSlotCount });
  paxos.state.leaderId = null;
  prepareAllSlots(paxos, classicSlotCount);
}
