/**
 * The acceptor of Multi-Paxos ("Paxos Made Simple", §3). It follows the rules of `../acceptor.ts`, but one promise
 * holds for all slots (MP1), and one message covers many slots.
 */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { cutIntoBatches } from '#protocols/shared/kit/requests/batches.ts';
import { accept, hasCastVote, promiseBallot, refuseBallot } from '../acceptor.ts';
import { mayReportVotes, sendDecidedUpTo } from '../catching-up.ts';
import { valueBytes, type Message, type Value, type Vote } from '../messages.ts';
import { ballotOwner, promisedIn, send, type Paxos, type PaxosState } from '../state.ts';
import { onCommit } from './commits.ts';
import { followLeader, forgetLeader, hasLiveLeader } from './leader-change.ts';

/** §3, phase 1b: promises the ballot for all slots, and reports its votes from the given slot on (SP1, MP1, MP2). */
export function onMultiPrepare(paxos: Paxos, from: ReplicaId, prepare: Message<'Prepare'>): void {
  const { state, rules } = paxos;
  const { ballot, slot } = prepare;
  if (ballotOwner(state, ballot) !== from) return;
  const promised = promisedIn(paxos, slot);
  if (!rules.mayPromise(promised, ballot)) return refuseBallot(paxos, from, prepare);
  // Leader stickiness: while its leader is alive, a replica promises nothing to other proposers (MP10).
  const deposesLeader = ballot > promised && from !== state.leaderId;
  if (deposesLeader && !rules.mayElect(hasLiveLeader(state))) return;

  promiseIfHigher(paxos, slot, ballot);
  const votes = state.acceptedVotes
    .values()
    .filter((vote) => vote.slot >= slot)
    .map((vote) => rules.voteToReport(vote, promised));
  if (!mayReportVotes(paxos, from, votes)) return;
  const { decidedUpTo } = state;
  const count = votes.length;
  for (const chunk of splitVotes(votes)) {
    send(paxos, [from], { type: 'Promise', ballot, slot, decidedUpTo, count, votes: chunk });
  }
}

/** Splits a promise's votes into one chunk per message. A promise without votes still needs one message. */
function splitVotes(votes: readonly Vote[]): (readonly Vote[])[] {
  if (votes.length === 0) return [[]];
  return cutIntoBatches(votes, ({ value }) => valueBytes(value), limits.slotsUndecidedMax);
}

/** §3, phase 2b: accepts the leader's values for consecutive slots (SP2). Without values, it answers a heartbeat. */
export function onMultiAccept(paxos: Paxos, from: ReplicaId, request: Message<'Accept'>): void {
  const { state, rules } = paxos;
  const { ballot, slot, values, round } = request;
  if (ballotOwner(state, ballot) !== from) return;
  if (!rules.mayAccept(promisedIn(paxos, slot), ballot)) return refuseBallot(paxos, from, request);

  promiseIfHigher(paxos, slot, ballot);
  if (from !== state.self) {
    followLeader(paxos, from, request);
    onCommit(paxos, from, request);
  }
  if (values.length > 0 && slot <= state.decidedUpTo) sendDecidedUpTo(paxos, from);
  // The classic step of a ballot comes after its fast steps, if it has any (FP1).
  const step = state.setting.fastStepCount;
  const votes: Vote[] = [];
  for (let i = 0; i < values.length; i++) {
    if (!rules.isInWindow(state.decidedUpTo, slot + i)) continue;
    votes.push({ slot: slot + i, ballot, step, value: values[i] as Value });
  }
  const newVotes = votes.filter((vote) => !hasCastVote(paxos, vote));
  accept(paxos, newVotes);
  send(paxos, [from], {
    type: 'Accepted',
    ballot,
    slot: votes[0]?.slot ?? slot,
    count: votes.length,
    round,
    last: lastSlotUsed(state, ballot),
  });
}

/** The highest slot decided or voted in. The coordinator needs it, since fast votes occur without its proposal. */
function lastSlotUsed(state: PaxosState, ballot: number): number {
  let last = state.decidedUpTo;
  if (state.setting.fastStepCount === 0) return last;
  for (const vote of state.acceptedVotes.values()) {
    if (vote.ballot === ballot) last = Math.max(last, vote.slot);
  }
  return last;
}

/** Promises `ballot` if it is higher than the current promise, and then forgets the deposed leader (MP9). */
export function promiseIfHigher(paxos: Paxos, slot: number, ballot: number): void {
  if (ballot <= promisedIn(paxos, slot)) return;
  promiseBallot(paxos, slot, ballot);
  forgetLeader(paxos, ballot);
}
