/**
 * The proposer of single-decree Paxos, to be read beside "Paxos Made Simple", §2.2. A replica that has a value runs
 * both phases in the first slot whose decision it does not know. If another value is chosen there, it tries the next.
 * `back-off.ts` handles a ballot that fails.
 *
 *   prepare → Prepare → Promise → onPromise → proposeIfPromised → Accept → Accepted → onAccepted → Decided
 */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { promiseBallot } from './acceptor.ts';
import { firstAnswerSize, jsonSizeOf } from '#protocols/shared/kit/answer-sizes.ts';
import { armPhaseTimeout } from './back-off.ts';
import { pollNextReplica } from './catching-up.ts';
import { oldestPendingValue, hasWaitingRequests, batchNextValue } from './clients.ts';
import { learn } from './execution.ts';
import { acceptFor, acknowledgesSlot, noop, voteFor, type Message } from './messages.ts';
import { addPromise, pickReportedVote, validPromises } from './promises.ts';
import {
  note,
  otherVoters,
  promisedIn,
  recordBallotAction,
  send,
  timers,
  type OwnBallot,
  type Paxos,
  type Proposer,
} from './state.ts';
import { summarizeValue } from './summary.ts';

// ── The two phases (§2.2) ───────────────────────────────────────────────────────────────────────────────────────────

/** After every step: begins a ballot if a value waits, unless a ballot or a back-off is running. */
export function startBallotIfPending(paxos: Paxos): void {
  const { state } = paxos;
  if (!hasWaitingRequests(state)) return;
  batchNextValue(state);
  if (!state.activeTimers.has(timers.retry)) startBallot(paxos);
}

/** §2.2, phase 1a: chooses a new ballot, and asks all acceptors for their promises. */
function startBallot(paxos: Paxos): void {
  const { state } = paxos;
  const slot = state.decidedUpTo + 1;
  const ballot = nextOwnBallot(paxos, slot);
  state.proposer = null;
  if (ballot === null) return;

  state.proposer = { phase: 'preparing', ballot, slot, promiseReports: new Map(), proposal: null };
  // §2.5: the proposer persists its own promise first, so it never reuses this ballot, even after a crash.
  if (ballot > promisedIn(paxos, slot)) promiseBallot(paxos, slot, ballot);
  send(paxos, state.voters, { type: 'Prepare', ballot, slot });
  const ownValue = oldestPendingValue(state) ?? noop;
  state.idleSincePoll = state.pollCount;
  recordBallotAction(paxos, 'want', voteFor(slot, ballot, ownValue));
  note(paxos, { note: 'prepared', slot, ballot, wanted: summarizeValue(ownValue) });
  armPhaseTimeout(paxos);
}

/**
 * Repeats the message of a phase whose timeout has grown, to the acceptors that have not answered. Otherwise a healed
 * cluster would wait for that timeout. A large value is not repeated: it may still be on its way. Our addition (K28).
 */
export function repeatPhase(paxos: Paxos): void {
  const { proposer, lostBallotCount, voters, decidedUpTo } = paxos.state;
  if (!proposer || lostBallotCount === 0) return;
  const { ballot, slot, proposal, promiseReports } = proposer;
  if (!proposal) {
    const silent = voters.filter((id) => !promiseReports.has(id));
    return send(paxos, silent, { type: 'Prepare', ballot, slot });
  }
  const silent = voters.filter((id) => !proposal.acceptedBy.includes(id));
  const accept = acceptFor(proposal.vote, decidedUpTo);
  if (silent.length * jsonSizeOf(accept) <= firstAnswerSize) send(paxos, silent, accept);
}

/** §2.5: this replica's lowest ballot above all that it has seen for `slot`; `null` on overflow (K7). */
export function nextOwnBallot(paxos: Paxos, slot: number): number | null {
  const { state, rules } = paxos;
  const above = rules.ballotToOutbid(promisedIn(paxos, slot), state.highestSeenBallot);
  const ballot = rules.nextBallot(above, state.voters.indexOf(state.self), state.voters.length);
  return ballot <= limits.integerMax ? ballot : null;
}

/** §2.2, phase 1: keeps the promise of an acceptor, if it is for the current ballot (SP3). */
export function onPromise(
  paxos: Paxos,
  proposer: OwnBallot,
  from: ReplicaId,
  answer: Message<'Promise'>,
): void {
  if (proposer.phase !== 'preparing' || answer.slot !== proposer.slot) return;
  if (!paxos.rules.mayCountPromise(proposer.ballot, answer.ballot)) return;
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
  const promises = validPromises(paxos, proposer);
  if (promises.length < rules.classicQuorum(state.voters.length)) return;

  const highestVote = pickReportedVote(paxos, promises, slot);
  const ownValue = oldestPendingValue(state) ?? noop;
  const value = highestVote ? highestVote.value : ownValue;
  if (highestVote && !isSame(value, ownValue)) {
    note(paxos, {
      note: 'inherited',
      slot,
      ballot,
      wanted: summarizeValue(ownValue),
      value: summarizeValue(value),
      acceptedIn: highestVote.ballot,
    });
  } else {
    note(paxos, { note: 'proposed', slot, ballot, value: summarizeValue(value) });
  }
  const vote = voteFor(slot, ballot, value);
  proposer.phase = 'proposing';
  proposer.promiseReports.clear();
  proposer.proposal = { vote, acceptedBy: [] };
  send(paxos, state.voters, acceptFor(vote, state.decidedUpTo));
  armPhaseTimeout(paxos);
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
  if (!proposal || !acknowledgesSlot(answer, slot)) return;
  if (!rules.mayCountAccepted(proposer.ballot, answer.ballot)) return;
  if (proposal.acceptedBy.includes(from)) return;

  proposal.acceptedBy.push(from);
  if (proposal.acceptedBy.length < rules.classicQuorum(state.voters.length)) return;
  const { vote } = proposal;
  note(paxos, { note: 'chosen', slot, ballot: answer.ballot, value: summarizeValue(vote.value) });
  send(paxos, otherVoters(state), { type: 'Decided', votes: [vote], decidedUpTo: slot });
  learn(paxos, [vote]);
}

// ── Finding out whether a value is chosen (§2.3) ─────────────────────────────────────────────────────────────────────

/** If a vote stays undecided for this many polls, the replica assumes its proposer is gone, and runs a ballot. */
const pollsBeforeBallot = 8;

/**
 * Without a leader nobody sends heartbeats, so a replica asks the others in turn for decisions. If its vote stays
 * undecided, it runs a ballot: only that can find out whether a value is chosen (§2.3, SP8).
 */
export function onPollTimeout(paxos: Paxos): void {
  const { state } = paxos;
  pollNextReplica(paxos);
  if (!state.acceptedVotes.has(state.decidedUpTo + 1)) state.idleSincePoll = state.pollCount;
  const isDue = state.pollCount - state.idleSincePoll >= pollsBeforeBallot;
  if (isDue && !state.activeTimers.has(timers.retry)) startBallot(paxos);
}
