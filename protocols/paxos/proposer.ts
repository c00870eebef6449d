/**
 * The proposer of single-decree Paxos, to be read beside "Paxos Made Simple", §2.2. A replica that has a value runs
 * both phases in the first slot whose decision it does not know. If another value is chosen there, it tries the next.
 *
 *   prepare → Prepare → Promise → onPromise → proposeIfPromised → Accept → Accepted → onAccepted → Decided
 */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { promise } from './acceptor.ts';
import { firstWanted, hasWaiting, wantNextValue } from './clients.ts';
import { learn } from './execution.ts';
import { acceptFor, isAnswerFor, noop, voteFor, type Message } from './messages.ts';
import { addPromise, pickReported, promisesThatCount } from './promises.ts';
import {
  armTimer,
  note,
  othersOf,
  promisedIn,
  recordDeed,
  send,
  timers,
  type OwnBallot,
  type Paxos,
  type Proposer,
} from './state.ts';
import { summarizeValue } from './summary.ts';

// ── The two phases (§2.2) ───────────────────────────────────────────────────────────────────────────────────────────

/** After every step: begins a ballot if a value waits, unless a ballot or a back-off is running. */
export function prepareIfWaiting(paxos: Paxos): void {
  const { state } = paxos;
  if (!hasWaiting(state)) return;
  wantNextValue(state);
  if (!state.running.has(timers.retry)) prepare(paxos);
}

/** §2.2, phase 1a: chooses a new ballot, and asks all acceptors for their promises. */
export function prepare(paxos: Paxos): void {
  const { state } = paxos;
  const slot = state.decidedUpTo + 1;
  const ballot = nextOwnBallot(paxos, slot);
  state.proposer = null;
  if (ballot === null) return;

  state.proposer = { phase: 'preparing', ballot, slot, reports: new Map(), proposal: null };
  // §2.5: its own promise is on the disk first, so it never uses this ballot again, not even after a crash.
  if (ballot > promisedIn(paxos, slot)) promise(paxos, slot, ballot);
  send(paxos, state.voters, { type: 'Prepare', ballot, slot });
  const wanted = firstWanted(state) ?? noop;
  state.idleSince = state.polls;
  recordDeed(paxos, 'want', voteFor(slot, ballot, wanted));
  note(paxos, { note: 'prepared', slot, ballot, wanted: summarizeValue(wanted) });
  awaitAnswers(paxos);
}

/** §2.5: its least ballot above all that it knows for `slot`; `null` if the numbers are used up (K7). */
export function nextOwnBallot(paxos: Paxos, slot: number): number | null {
  const { state, rules } = paxos;
  const above = rules.ballotToOutbid(promisedIn(paxos, slot), state.seen);
  const ballot = rules.nextBallot(above, state.voters.indexOf(state.self), state.voters.length);
  return ballot <= limits.integerMax ? ballot : null;
}

/** §2.2, phase 1: keeps the promise of an acceptor, if it is for the present ballot (SP3). */
export function onPromise(
  paxos: Paxos,
  proposer: OwnBallot,
  from: ReplicaId,
  answer: Message<'Promise'>,
): void {
  if (proposer.phase !== 'preparing' || answer.slot !== proposer.slot) return;
  if (!paxos.rules.promiseCounts(proposer.ballot, answer.ballot)) return;
  addPromise(paxos, proposer, from, answer);
}

/**
 * §2.2, phase 2a, after every step: with the promises of a majority, it proposes the value of the highest ballot that
 * they report. Only if they report none, it proposes the value that it wants (SP4). This happens once in a ballot (SP5).
 */
export function proposeIfPromised(paxos: Paxos, proposer: Proposer): void {
  const { state, rules } = paxos;
  const { slot, ballot } = proposer;
  if (proposer.phase !== 'preparing') return;
  const promises = promisesThatCount(paxos, proposer);
  if (promises.length < rules.classicQuorum(state.voters.length)) return;

  const highest = pickReported(paxos, promises, slot);
  const wanted = firstWanted(state) ?? noop;
  const value = highest ? highest.value : wanted;
  if (highest && !isSame(value, wanted)) {
    note(paxos, {
      note: 'inherited',
      slot,
      ballot,
      wanted: summarizeValue(wanted),
      value: summarizeValue(value),
      acceptedIn: highest.ballot,
    });
  } else {
    note(paxos, { note: 'proposed', slot, ballot, value: summarizeValue(value) });
  }
  const vote = voteFor(slot, ballot, value);
  proposer.phase = 'proposing';
  proposer.reports.clear();
  proposer.proposal = { vote, acceptors: [] };
  send(paxos, state.voters, acceptFor(vote, state.decidedUpTo));
  awaitAnswers(paxos);
}

/** §2.3: the value is chosen once a majority has accepted it (SP6). The proposer learns that first, and tells all. */
export function onAccepted(
  paxos: Paxos,
  proposer: Proposer,
  from: ReplicaId,
  answer: Message<'Accepted'>,
): void {
  const { state, rules } = paxos;
  const { slot, proposal } = proposer;
  if (!proposal || !isAnswerFor(answer, slot)) return;
  if (!rules.acceptanceCounts(proposer.ballot, answer.ballot)) return;
  if (proposal.acceptors.includes(from)) return;

  proposal.acceptors.push(from);
  if (proposal.acceptors.length < rules.classicQuorum(state.voters.length)) return;
  const { vote } = proposal;
  note(paxos, { note: 'chosen', slot, ballot: answer.ballot, value: summarizeValue(vote.value) });
  send(paxos, othersOf(state), { type: 'Decided', votes: [vote], decidedUpTo: slot });
  learn(paxos, [vote]);
}

// ── Ballots that fail (§2.4) ────────────────────────────────────────────────────────────────────────────────────────

/** The end of §2.2: an acceptor has promised a higher ballot, so the proposer gives up its own (SP7). */
export function onRefused(paxos: Paxos, proposer: Proposer, refusal: Message<'Refused'>): void {
  const { state } = paxos;
  if (refusal.ballot !== proposer.ballot || refusal.slot !== proposer.slot) return;
  if (refusal.promised <= proposer.ballot) return;
  state.seen = Math.max(state.seen, refusal.promised);
  onHigherBallot(paxos, refusal.slot, refusal.promised);
}

/**
 * §2.4: another proposer runs the ballot `by` in `slot`. Two proposers could outbid each other for ever, so this one
 * gives up and waits a random time. If it is waiting already, the wait begins again (SP7).
 */
export function onHigherBallot(paxos: Paxos, slot: number, by: number): void {
  const { state, rules, context } = paxos;
  const { proposer } = state;
  if (slot !== state.decidedUpTo + 1) return;
  const isOutbid = proposer !== null && by > proposer.ballot;
  const isBackingOff = proposer === null && state.running.has(timers.retry);
  if (!isOutbid && !isBackingOff) return;

  if (proposer) giveUpBallot(paxos, proposer, by);
  const [ticksMin, ticksMax] = rules.backOff(state.failures, context.timing.electionTicksMin);
  armTimer(paxos, timers.retry, ticksMin, ticksMax);
}

/** §2.4: too few have answered, or the back-off is over. The next ballot begins at the end of this step (SP7). */
export function onRetryTimeout(paxos: Paxos): void {
  const { proposer } = paxos.state;
  if (proposer) giveUpBallot(paxos, proposer, null);
}

/** @param by the higher ballot; `null` if too few have answered */
function giveUpBallot(paxos: Paxos, proposer: Proposer, by: number | null): void {
  paxos.state.failures++;
  paxos.state.proposer = null;
  note(paxos, { note: 'ballotLost', slot: proposer.slot, ballot: proposer.ballot, by });
}

/** Each phase has this long. The time grows with each lost ballot, so that slow links suffice in the end (SP7). */
function awaitAnswers(paxos: Paxos): void {
  const { state, rules, context } = paxos;
  const { electionTicksMin } = context.timing;
  const [backOffTicks] = rules.backOff(state.failures + 1, electionTicksMin);
  const ticks = Math.max(electionTicksMin, backOffTicks);
  armTimer(paxos, timers.retry, ticks, 2 * ticks);
}
