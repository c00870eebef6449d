/**
 * The rules of Paxos as pure functions: SP for one decree ("Paxos Made Simple", §2), MP for Multi-Paxos (§3), and FP for
 * "Fast Paxos". The README lists them by number.
 */
import { limits } from '#protocols/shared/contract/limits.ts';
import { majority } from '#protocols/shared/contract/quorum.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import type { NumberTable } from '#protocols/shared/kit/collections/number-table.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import type { Value, Vote } from './messages.ts';
export * from '#protocols/shared/log/rules.ts';

/** What tells the three forms apart. */
export interface Setting {
  /** Whether one ballot serves all slots. Otherwise each slot has its own ballots, and nobody leads. */
  readonly hasLeader: boolean;
  /** FP1: in each slot, a ballot has this many fast steps, counted from 0, and then one classic step. */
  readonly fastSteps: number;
}

// ── One decree ("Paxos Made Simple", §2) ─────────────────────────────────────────────────────────────────────────────

/** The least ballot above `above` that belongs to the voter at `place`. Its owner is the ballot modulo n; 0 is none. */
export function nextBallot(above: number, index: number, n: number): number {
  const ballot = above - (above % n) + index;
  return ballot > above ? ballot : ballot + n;
}

/** A proposer promises its own ballot before it asks, so its disk prevents a second use of that ballot. */
export function ballotToOutbid(promised: number, highestSeen: number): number {
  return Math.max(promised, highestSeen);
}

/** Orders the votes of one slot: positive if `a` is later than `b`. */
export function compareVotes(a: Pick<Vote, 'ballot' | 'step'>, b: typeof a): number {
  return a.ballot - b.ballot || a.step - b.step;
}

/**
 * SP1, §2.2, phase 1b: an acceptor promises no ballot below its promise. The same ballot gets the same answer again.
 */
export function mayPromise(promised: number, ballot: number): boolean {
  return ballot >= promised;
}

/** SP1: a promise reports a vote as it was cast, with the ballot of that time. */
export function voteToReport(vote: Vote, _promised: number): Vote {
  return vote;
}

/**
 * SP2, §2.2, phase 2b: an acceptor accepts unless it has promised a higher ballot. It need not have seen the Prepare.
 */
export function mayAccept(promised: number, ballot: number): boolean {
  return ballot >= promised;
}

/** SP6, §2.2: a majority, since any two majorities share an acceptor. */
export function classicQuorum(n: number): number {
  return majority(n);
}

/** SP3: a promise for another ballot says nothing about what its acceptor has accepted since. */
export function mayCountPromise(ballot: number, promisedFor: number): boolean {
  return promisedFor === ballot;
}

/**
 * SP4, §2.2, phase 2a: the vote whose value must be proposed, given the last `votes` of `asked` acceptors in one slot.
 * It is the one of the highest ballot; `null` if there is none, and any value may be proposed.
 */
export function pickVote(votes: readonly Vote[], responders: number, n: number, fastSize: number): Vote | null {
  const highest = highestVotes(votes);
  const [first] = highest;
  if (!first) return null;
  if (votesFor(first.value, highest) === highest.length) return first;
  // A ballot of "Paxos Made Simple" has one value, so only Fast Paxos gets here, or a lie.
  return pickAmongValues(highest, responders, n, fastSize);
}

/** Those of `votes` that no other is later than. */
export function highestVotes(votes: readonly Vote[]): Vote[] {
  return votes.filter((vote) => votes.every((other) => compareVotes(vote, other) >= 0));
}

/** How many of `votes` have `value`. */
export function votesFor(value: Value, votes: readonly Vote[]): number {
  return votes.filter((vote) => isSame(vote.value, value)).length;
}

/** SP6, MP6: votes of different ballots do not add up. */
export function mayCountAccepted(ballot: number, acceptedIn: number): boolean {
  return acceptedIn === ballot;
}

/** SP7, §2.4: the wait after `failures` lost ballots in one slot. It is random, and doubles until it is eight times `ticks`. */
export function backOff(failures: number, ticks: Ticks): readonly [Ticks, Ticks] {
  const doublings = Math.min(3, Math.max(0, failures - 1));
  const ticksMin = ticks * 2 ** doublings;
  return [ticksMin, 2 * ticksMin];
}

// ── Many slots, and a leader ("Paxos Made Simple", §3) ───────────────────────────────────────────────────────────────

/** MP1: the key of a promise that holds for all slots. Slots begin at 1. */
export const allSlots = 0;

/** MP1: the key of the promise that holds for `slot`. With a leader, one promise holds for all slots, also future ones. */
export function promiseKey({ hasLeader }: Setting, slot: number): number {
  return hasLeader ? allSlots : slot;
}

/** MP3: an acceptor reports no votes for decided slots. Its promise counts once the proposer knows these slots too. */
export function isCaughtUp(decidedUpTo: number, promisersDecidedUpTo: number): boolean {
  return decidedUpTo >= promisersDecidedUpTo;
}

/** MP4: a new leader proposes every slot from this one to the highest that was reported. */
export function firstToRecover(decidedUpTo: number, _highest: number): number {
  return decidedUpTo + 1;
}

/** MP4: new commands go above all reported slots. */
export function firstFreeSlot(decidedUpTo: number, highest: number): number {
  return Math.max(decidedUpTo, highest) + 1;
}

/** MP5: nobody proposes, accepts or learns a slot further ahead, so a new leader has few gaps to fill. */
export function isInWindow(decidedUpTo: number, slot: number): boolean {
  return slot > decidedUpTo && slot <= decidedUpTo + limits.slotsUndecidedMax;
}

/** MP10: a replica that leads, or has heard its leader recently, helps nobody else to a ballot. */
export function mayElect(hearsLeader: boolean): boolean {
  return !hearsLeader;
}

/** MP8: the leader of `ballot` says that the slot is decided. Only its own proposal is then known to be the value. */
export function isLeadersValue(vote: Vote, ballot: number, { fastSteps }: Setting): boolean {
  return vote.ballot === ballot && vote.step === fastSteps;
}

/** MP7: slots execute in order. A decided slot above a gap waits. */
export function nextToExecute(decided: NumberTable<Vote>, upTo: number): Vote | undefined {
  return decided.get(upTo + 1);
}

/** Decided slots that stay in memory behind a snapshot, for replicas that are slightly behind. */
export const slotsKept: number = limits.slotsBehindSnapshot;

// ── Fast steps ("Fast Paxos", §3) ────────────────────────────────────────────────────────────────────────────────────

/** FP3: any two fast quorums and a classic one share an acceptor. */
export function fastQuorum(n: number): number {
  return Math.ceil((3 * n) / 4);
}

/** FP2: one vote in each step. In a fast step several values arrive, so the promise alone is not enough. */
export function mayVote(last: Vote | undefined, vote: Vote): boolean {
  return last === undefined || compareVotes(vote, last) > 0;
}

/**
 * FP4, §3.1 and Figure 2: the `votes` of one fast step have several values. At most one of them can reach `fast` votes
 * together with the acceptors that were not asked. If none can, all pick the same one: that of the lowest contact.
 */
function pickAmongValues(
  votes: readonly Vote[],
  responders: number,
  n: number,
  fastSize: number,
): Vote | null {
  const unknownVotes = n - responders;
  const mayBeChosen = votes.find(({ value }) => votesFor(value, votes) + unknownVotes >= fastSize);
  const [lowest] = votes.toSorted((a, b) => a.value.taker - b.value.taker);
  return mayBeChosen ?? lowest ?? null;
}

/** FP5: no value of this step can get `fast` votes any more. */
export function isCollision(votes: readonly Vote[], n: number, fastSize: number): boolean {
  return votes.every(({ value }) => votesFor(value, votes) + n - votes.length < fastSize);
}

/** FP8: two failed fast steps within ten slots cost more than the fast path saves. */
export function collidesOften(slot: number, collidedBefore: number | null): boolean {
  return collidedBefore !== null && Math.abs(slot - collidedBefore) < 10;
}

/** FP8: the coordinator then orders this many slots itself. */
export const classicSlots = 100;

export type Rules = typeof import('./rules.ts');
