/** How a replica follows a new leader or forgets the old one, and how a leader steps down. The papers leave this open. */
import type { ReasonOf } from '#protocols/shared/contract/display/events.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import type { PaxosNote } from '../events.ts';
import type { Message, Vote } from '../messages.ts';
import {
  armRandomTimeout,
  armTimer,
  asLeader,
  cancelTimer,
  isFastSlot,
  note,
  otherVoters,
  timers,
  type MultiProposer,
  type Paxos,
  type PaxosState,
} from '../state.ts';

/** Whether this replica leads, or has heard from its leader within the shortest election timeout (MP10). */
export function hasLiveLeader(state: PaxosState): boolean {
  return state.leaderId === state.self || state.activeTimers.has(timers.leaderHeard);
}

/** Follows the sender of `accept`, which leads the promised ballot, and resets the election timer. */
export function followLeader(paxos: Paxos, from: ReplicaId, accept: Message<'Accept'>): void {
  const { state, context } = paxos;
  stepDown(paxos, 'outbid');
  state.leaderId = from;
  const opensFastPath = state.setting.fastStepCount > 0 && accept.anyFrom > 0;
  state.firstFastSlot = opensFastPath ? accept.anyFrom : null;
  armRandomTimeout(paxos, timers.election);
  armTimer(paxos, timers.leaderHeard, context.timing.electionTicksMin);
}

/** Forgets the current leader, which `higherBallot` has deposed. */
export function forgetLeader(paxos: Paxos, higherBallot: number): void {
  const { state } = paxos;
  if (state.multiProposer?.ballot !== higherBallot) stepDown(paxos, 'outbid');
  clearLeader(state);
  state.fastVoteTallies.clear();
  // Drop the peers' pending values. If the new ballot has fast steps, the peers will ask for help again.
  for (const other of otherVoters(state)) state.pendingValues.delete(other);
  cancelTimer(paxos, timers.leaderHeard);
  armRandomTimeout(paxos, timers.election);
}

/**
 * Abandons this replica's ballot (MP9). Open proposals may still be chosen; their contact replicas resend them
 * to the next leader (MP16).
 */
export function stepDown(paxos: Paxos, reason: ReasonOf<PaxosNote, 'steppedDown'>): void {
  const { state } = paxos;
  const leader = asLeader(state);
  state.multiProposer = null;
  if (!leader) return;
  clearLeader(state);
  note(paxos, { note: 'steppedDown', ballot: leader.ballot, reason });
  armRandomTimeout(paxos, timers.election);
}

/** Forgets the leader, and closes the fast path that it opened. */
function clearLeader(state: PaxosState): void {
  state.leaderId = null;
  state.firstFastSlot = null;
  state.fastProposal = null;
}

/**
 * `decision` is about to execute at the leader. If it is not what the leader proposed, a higher ballot has decided it.
 * Then the leader steps down, or its followers would take its proposal for the decision (MP8).
 */
export function closeProposal(paxos: Paxos, leader: MultiProposer, decision: Vote): void {
  const { slot, value } = decision;
  const proposedValue = leader.proposals.get(slot)?.vote.value;
  const isOfOwnBallot = proposedValue
    ? isSame(proposedValue, value)
    : isFastSlot(paxos.state, slot);
  if (!isOfOwnBallot) stepDown(paxos, 'outbid');
  leader.proposals.delete(slot);
  leader.lastSlot = Math.max(leader.lastSlot, slot);
}
