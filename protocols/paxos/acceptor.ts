/**
 * The acceptor of single-decree Paxos, to be read beside "Paxos Made Simple", §2.2. Each slot is a decree of its own.
 * The paper's *proposal number* is a `ballot`, and an *accepted proposal* is a `Vote`.
 *
 * An acceptor remembers two things for each slot: the highest ballot that it has promised, and its last vote. Both are
 * on the disk before anybody hears of them (§2.5, K2).
 */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { onHigherBallot } from './back-off.ts';
import { syncDecisionsWith, mayReportVotes } from './catching-up.ts';
import { persist, promiseWrite, voteWrite } from './durable.ts';
import { acceptedFor, noop, voteFor, type Message, type Vote } from './messages.ts';
import { note, ballotOwner, promisedIn, recordBallotAction, send, type Paxos } from './state.ts';

/** §2.2, phase 1b: promises to accept no lower ballot, and reports its last vote, if it has one (SP1). */
export function onPrepare(paxos: Paxos, from: ReplicaId, prepare: Message<'Prepare'>): void {
  const { state, rules } = paxos;
  const { ballot, slot } = prepare;
  if (ballotOwner(state, ballot) !== from) return;
  syncDecisionsWith(paxos, from, slot);
  if (!rules.isInWindow(state.decidedUpTo, slot)) return;
  const promised = promisedIn(paxos, slot);
  if (!rules.mayPromise(promised, ballot)) return refuseBallot(paxos, from, prepare);

  if (ballot > promised) {
    promiseBallot(paxos, slot, ballot);
    onHigherBallot(paxos, slot, ballot);
  }
  const lastVote = state.acceptedVotes.get(slot);
  const votes = lastVote ? [rules.voteToReport(lastVote, promised)] : [];
  if (!mayReportVotes(paxos, from, votes)) return;
  const { decidedUpTo } = state;
  send(paxos, [from], { type: 'Promise', ballot, slot, decidedUpTo, count: votes.length, votes });
}

/** §2.2, phase 2b: accepts the proposal, unless it has promised a higher ballot (SP2). */
export function onAccept(paxos: Paxos, from: ReplicaId, request: Message<'Accept'>): void {
  const { state, rules } = paxos;
  const { ballot, slot, values } = request;
  const [value] = values;
  if (ballotOwner(state, ballot) !== from) return;
  if (!value || values.length > 1) return;
  syncDecisionsWith(paxos, from, slot);
  if (!rules.isInWindow(state.decidedUpTo, slot)) return;
  const promised = promisedIn(paxos, slot);
  if (!rules.mayAccept(promised, ballot)) return refuseBallot(paxos, from, request);

  // The acceptor may have missed the Prepare. Without this promise, a lower ballot could replace the vote.
  if (ballot > promised) {
    promiseBallot(paxos, slot, ballot);
    onHigherBallot(paxos, slot, ballot);
  }
  const vote = voteFor(slot, ballot, value);
  if (!hasCastVote(paxos, vote)) {
    note(paxos, { note: 'accepted', slot, ballot });
    accept(paxos, [vote]);
  }
  send(paxos, [from], acceptedFor(request, state.decidedUpTo));
}

/** Raises the promise for `slot` to `ballot`, which must be higher, and writes it to the disk. */
export function promiseBallot(paxos: Paxos, slot: number, ballot: number): void {
  const { state, rules } = paxos;
  const key = rules.promiseKey(state.setting, slot);
  state.promises.set(key, ballot);
  persist(paxos, [promiseWrite(key, ballot)]);
  recordBallotAction(paxos, 'promise', voteFor(slot, ballot, noop));
}

/** Accepts `votes`: each replaces the last vote in its slot. All are persisted in one write. */
export function accept(paxos: Paxos, votes: readonly Vote[]): void {
  if (votes.length === 0) return;
  for (const vote of votes) {
    paxos.state.acceptedVotes.set(vote.slot, vote);
    recordBallotAction(paxos, 'accept', vote);
  }
  persist(paxos, votes.map(voteWrite));
}

/** Whether this acceptor has already cast `vote`. A repeated request is answered without a second write (K10). */
export function hasCastVote({ state, rules }: Paxos, vote: Vote): boolean {
  const lastVote = state.acceptedVotes.get(vote.slot);
  return lastVote !== undefined && rules.compareVotes(vote, lastVote) === 0;
}

/** The end of §2.2: an acceptor could ignore a low ballot, but a refusal lets the proposer give up sooner. */
export function refuseBallot(
  paxos: Paxos,
  from: ReplicaId,
  request: Message<'Prepare' | 'Accept'>,
): void {
  const { ballot, slot } = request;
  const promised = promisedIn(paxos, slot);
  if (from !== paxos.state.self) note(paxos, { note: 'ballotRefused', from, ballot, promised });
  send(paxos, [from], { type: 'Refused', ballot, slot, promised });
}
