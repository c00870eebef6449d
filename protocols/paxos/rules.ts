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

/** The parameters that distinguish single-decree Paxos, Multi-Paxos and Fast Paxos. */
export interface Setting {
  /** Whether one ballot serves all slots. Otherwise each slot has its own ballots, and nobody leads. */
  readonly hasLeader: boolean;
  /** In each slot, a ballot has this many fast steps, counted from 0, and then one classic step (FP1). */
  readonly fastStepCount: number;
}

// ── One decree ("Paxos Made Simple", §2) ─────────────────────────────────────────────────────────────────────────────

/** The least ballot above `above` that belongs to the voter at `index`. Its owner is the ballot modulo n; 0 is none. */
export function nextBallot(above: number, index: number, n: number): number {
  const ballot = above - (above % n) + index;
  return ballot > above ? ballot : ballot + n;
}

/** The ballot that a new one must exceed. A proposer durably promises its own ballots, so it never reuses one. */
export function ballotToOutbid(promised: number, highestSeen: number): number {
  return Math.max(promised, highestSeen);
}

/** Orders the votes of one slot: positive if `a` is later than `b`. */
export function compareVotes(a: Pick<Vote, 'ballot' | 'step'>, b: typeof a): number {
  return a.ballot - b.ballot || a.step - b.step;
}

/** §2.2, phase 1b: an acceptor promises no ballot below its promise (SP1). The same ballot gets the same answer again. */
export function mayPromise(promised: number, ballot: number): boolean {
  return ballot >= promised;
}

/** A promise reports a vote as it was cast, with the ballot of that time (SP1). */
export function voteToReport(vote: Vote, _promised: number): Vote {
  return vote;
}

/** §2.2, phase 2b: an acceptor accepts unless it has promised a higher ballot (SP2). It need not have seen the Prepare. */
export function mayAccept(promised: number, ballot: number): boolean {
  return ballot >= promised;
}

/** §2.2: a majority, since any two majorities share an acceptor (SP6). */
export function classicQuorum(n: number): number {
  return majority(n);
}

/** A promise counts only for its own ballot, because the acceptor may have accepted a value since then (SP3). */
export function mayCountPromise(ballot: number, promisedFor: number): boolean {
  return promisedFor === ballot;
}

/**
 * §2.2, phase 2a: the vote whose value must be proposed, given the last `votes` of `responders` acceptors in one slot
 * (SP4). It is the one of the highest ballot; `null` if there is none, and any value may be proposed.
 */
export function pickVote(
  votes: readonly Vote[],
  responders: number,
  n: number,
  fastSize: number,
): Vote | null {
  const highest = highestVotes(votes);
  const [first] = highest;
  if (!first) return null;
  if (votesFor(first.value, highest) === highest.length) return first;
  // A classic ballot has only one value, so only Fast Paxos or a Byzantine replica leads to this line.
  return pickAmongValues(highest, responders, n, fastSize);
}

/** The votes with the highest ballot and step. */
export function highestVotes(votes: readonly Vote[]): Vote[] {
  return votes.filter((vote) => votes.every((other) => compareVotes(vote, other) >= 0));
}

/** How many of `votes` have `value`. */
export function votesFor(value: Value, votes: readonly Vote[]): number {
  return votes.filter((vote) => isSame(vote.value, value)).length;
}

/** Votes of different ballots do not add up (SP6, MP6). */
export function mayCountAccepted(ballot: number, acceptedIn: number): boolean {
  return acceptedIn === ballot;
}

/** §2.4: the wait after `failures` lost ballots in one slot (SP7). It is random, and doubles until it is eight times `ticks`. */
export function backOff(failures: number, ticks: Ticks): readonly [Ticks, Ticks] {
  const doublings = Math.min(3, Math.max(0, failures - 1));
  const ticksMin = ticks * 2 ** doublings;
  return [ticksMin, 2 * ticksMin];
}

// ── Many slots, and a leader ("Paxos Made Simple", §3) ───────────────────────────────────────────────────────────────

/** The key of a promise that holds for all slots (MP1). Slots begin at 1. */
export const allSlots = 0;

/** The key of the promise that holds for `slot` (MP1). With a leader, one promise holds for all slots, also future ones. */
export function promiseKey({ hasLeader }: Setting, slot: number): number {
  return hasLeader ? allSlots : slot;
}

/** An acceptor reports no votes for decided slots (MP3). Its promise counts once the proposer knows these slots too. */
export function isCaughtUp(decidedUpTo: number, promisersDecidedUpTo: number): boolean {
  return decidedUpTo >= promisersDecidedUpTo;
}

/** A new leader proposes every slot from this one to the highest that was reported (MP4). */
export function firstToRecover(decidedUpTo: number, _highest: number): number {
  return decidedUpTo + 1;
}

/** New commands go above all reported slots (MP4). */
export function firstFreeSlot(decidedUpTo: number, highest: number): number {
  return Math.max(decidedUpTo, highest) + 1;
}

/** Whether `slot` is in the window where replicas propose, accept and learn. It bounds a new leader's gaps (MP5). */
export function isInWindow(decidedUpTo: number, slot: number): boolean {
  return slot > decidedUpTo && slot <= decidedUpTo + limits.slotsUndecidedMax;
}

/** A replica that leads, or has heard its leader recently, supports no other proposer's ballot (MP10). */
export function mayElect(hearsLeader: boolean): boolean {
  return !hearsLeader;
}

/** Whether `vote` is for the proposal of the leader of `ballot`. Its commit notice confirms only such votes (MP8). */
export function isLeadersValue(vote: Vote, ballot: number, { fastStepCount }: Setting): boolean {
  return vote.ballot === ballot && vote.step === fastStepCount;
}

/** Slots execute in order (MP7). A decided slot above a gap waits. */
export function nextToExecute(decided: NumberTable<Vote>, upTo: number): Vote | undefined {
  return decided.get(upTo + 1);
}

/** How many decided slots stay in memory after a snapshot covers them, for replicas that lag slightly. */
export const slotsKept: number = limits.slotsBehindSnapshot;

// ── Fast steps ("Fast Paxos", §3) ────────────────────────────────────────────────────────────────────────────────────

/** Any two fast quorums and a classic one share an acceptor (FP3). */
export function fastQuorum(n: number): number {
  return Math.ceil((3 * n) / 4);
}

/** An acceptor votes once per step (FP2). Its promise alone cannot ensure that, since a fast step has several values. */
export function mayVote(last: Vote | undefined, vote: Vote): boolean {
  return last === undefined || compareVotes(vote, last) > 0;
}

/**
 * §3.1 and Figure 2: the `votes` of one fast step have several values (FP4). At most one of them can reach `fastSize`
 * votes together with the acceptors that were not asked. If none can, all pick the same one: that of the lowest contact
 * replica.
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

/** Whether the votes have collided: no value of this step can reach `fastSize` votes any more (FP5). */
export function isCollision(votes: readonly Vote[], n: number, fastSize: number): boolean {
  return votes.every(({ value }) => votesFor(value, votes) + n - votes.length < fastSize);
}

/** Two failed fast steps within ten slots cost more than the fast path saves (FP8). */
export function collidesOften(slot: number, collidedBefore: number | null): boolean {
  return collidedBefore !== null && Math.abs(slot - collidedBefore) < 10;
}

/** After the fast path closes, the coordinator orders this many slots with classic steps (FP8). */
export const classicSlotCount = 100;

export type Rules = typeof import('./rules.ts');
