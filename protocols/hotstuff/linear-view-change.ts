/**
 * The decisions of the linear pacemaker: who collects a timeout, how long a replica waits, and when it returns to
 * Diem's pacemaker (C31 to C33). None of them matters for safety. `pacemaker.ts` sends the messages.
 */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import { delayBoundOf, type Timing } from '#protocols/shared/contract/timing.ts';
import type { HotStuffMessage, Vote } from './messages.ts';
import { viewsPerRound } from './setting.ts';
import { currentLeader, type HotStuff, type HotStuffState, otherVoters } from './state.ts';

/** How many views a replica keeps Diem's pacemaker after it has given up on a leader that was only slow. */
const patientViews = 16;

/**
 * Whether the replica uses the linear pacemaker now (C33). It does not after a false suspicion, nor once more views
 * have failed than crashes explain. So progress rests on Diem's pacemaker alone, whatever collectors do.
 */
export function isLinear({ state, rules }: HotStuff): boolean {
  if (state.setting.pacemaker !== 'linear') return false;
  return state.view >= state.patientUntilView && rules.backoffFactor(state) === 1;
}

/** What the view timer waits for: the next step of a leader, the block of a suspected one, or a collector's certificate. */
export type ViewWait = 'leader' | 'suspect' | 'collector';

/** The parts of the shortest election timeout that a leader gets. A suspect needs only the time to send a block. */
const timeoutShares = { leader: 0.4, suspect: 0.1 } as const;

/**
 * The time for each wait (C32). It is not random, because nobody competes for a view, and timeouts that are sent
 * together make a quorum soonest.
 *
 * @param load from 0 to 1. At 1, a leader gets the whole of the shortest election timeout
 */
export function linearWaitTicks(wait: ViewWait, timing: Timing, load = 0): Ticks {
  if (wait === 'collector') return delayBoundOf(timing);
  const share = timeoutShares[wait] + (wait === 'leader' ? load * (1 - timeoutShares.leader) : 0);
  return timing.flightTicks + Math.round(share * timing.electionTicksMin);
}

/** 0 for a single request, and 1 if one waits from each seat. All replicas forward and check each, which slows a view. */
export function loadOf({ requests, setting }: HotStuffState): number {
  return Math.min(1, Math.max(0, requests.size - 1) / (setting.voters.length - 1));
}

/** The vote of the current view, if it went to the next leader, as in the chained variants. */
function voteForNextLeader({ lastVote, view }: HotStuffState): Vote | null {
  return lastVote?.view === view && lastVote.phase === 'generic' ? lastVote : null;
}

/** The leader of `view`, if it extends the block that this view will certify, or else the head. */
function expectedLeader({ state, rules }: HotStuff, view: number): ReplicaId {
  const vote = voteForNextLeader(state);
  const parent = (vote && state.nodes.get(vote.block)) ?? state.highQCBlock;
  return rules.leaderOf(view, parent, state.setting);
}

/** Why a replica seems to be down: its message as a leader is overdue, or it has not answered a timeout to all. */
export type Suspicion = 'overdue' | 'silent';

/** Suspects the replica whose message is overdue: the leader of this view, or the one that got the vote. */
export function suspectLeader(hotStuff: HotStuff): void {
  const { state } = hotStuff;
  const leader = voteForNextLeader(state)
    ? expectedLeader(hotStuff, state.view + 1)
    : currentLeader(state);
  if (leader !== null && leader !== state.self) state.suspects.set(leader, 'overdue');
}

/** A timeout to all is a roll call: each replica that is up sends its own, or a certificate that ends the view. */
export function suspectSilentVoters({ state }: HotStuff): void {
  for (const id of otherVoters(state)) {
    const isSilent = (state.timeouts.get(id)?.body.view ?? 0) < state.view;
    if (isSilent && !state.suspects.has(id)) state.suspects.set(id, 'silent');
  }
}

const leaderMessageTypes: ReadonlySet<HotStuffMessage['type']> = new Set([
  'PROPOSAL',
  'PRE-COMMIT',
  'COMMIT',
  'DECIDE',
] as const);

/** Any message clears its sender. An overdue one shows that the short timer is too short for this network (C33). */
export function clearSuspicion(
  { state }: HotStuff,
  from: ReplicaId,
  message: HotStuffMessage,
): void {
  if (state.suspects.size === 0) return;
  const isLate = state.suspects.get(from) === 'overdue' && leaderMessageTypes.has(message.type);
  if (isLate) state.patientUntilView = state.view + patientViews;
  state.suspects.delete(from);
}

/** The collector of this view's timeouts: the next leader that is not suspected (C31). `null` if there is none. */
export function timeoutCollector(hotStuff: HotStuff): ReplicaId | null {
  const { view, setting, suspects } = hotStuff.state;
  for (let ahead = 1; ahead <= viewsPerRound(setting); ahead++) {
    const leader = expectedLeader(hotStuff, view + ahead);
    if (!suspects.has(leader)) return leader;
  }
  return null;
}
