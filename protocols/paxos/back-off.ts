/** Ballots that fail ("Paxos Made Simple", §2.4): the proposer of single-decree Paxos gives up, waits, and tries again. */
import type { Message } from './messages.ts';
import { armTimer, note, ballotOwner, timers, type Paxos, type Proposer } from './state.ts';

/** The end of §2.2: an acceptor has promised a higher ballot, so the proposer gives up its own (SP7). */
export function onRefused(paxos: Paxos, proposer: Proposer, refusal: Message<'Refused'>): void {
  const { state } = paxos;
  if (refusal.ballot !== proposer.ballot || refusal.slot !== proposer.slot) return;
  if (refusal.promised <= proposer.ballot) return;
  state.highestSeenBallot = Math.max(state.highestSeenBallot, refusal.promised);
  onHigherBallot(paxos, refusal.slot, refusal.promised);
}

/**
 * §2.4: a rival runs the ballot `higherBallot` in `slot`. To avoid a livelock, this proposer gives up and backs off for a
 * random time. Each rival may restart a running back-off only once, since a rival that receives no messages
 * starts ballots for ever (SP7).
 */
export function onHigherBallot(paxos: Paxos, slot: number, higherBallot: number): void {
  const { state, rules, context } = paxos;
  const { proposer } = state;
  if (slot !== state.decidedUpTo + 1) return;
  const isOutbid = proposer !== null && higherBallot > proposer.ballot;
  const isBackingOff = proposer === null && state.activeTimers.has(timers.retry);
  const rival = ballotOwner(state, higherBallot);
  if (isOutbid) giveUpBallot(paxos, proposer, higherBallot);
  else if (isBackingOff && !state.rivalsYieldedTo.includes(rival))
    state.rivalsYieldedTo.push(rival);
  else return;

  const [ticksMin, ticksMax] = rules.backOff(
    state.lostBallotCount,
    context.timing.electionTicksMin,
  );
  armTimer(paxos, timers.retry, ticksMin, ticksMax);
}

/** §2.4: a phase or the back-off has timed out. The proposer begins its next ballot at the end of this step (SP7). */
export function onRetryTimeout(paxos: Paxos): void {
  const { proposer } = paxos.state;
  if (proposer) giveUpBallot(paxos, proposer, null);
}

/**
 * Abandons the current ballot, and counts it as lost.
 * @param higherBallot the competing ballot; `null` if too few acceptors have answered
 */
function giveUpBallot(paxos: Paxos, proposer: Proposer, higherBallot: number | null): void {
  paxos.state.lostBallotCount++;
  paxos.state.rivalsYieldedTo = [];
  paxos.state.proposer = null;
  note(paxos, {
    note: 'ballotLost',
    slot: proposer.slot,
    ballot: proposer.ballot,
    by: higherBallot,
  });
}

/** Starts the timeout of a phase. It grows with each lost ballot, until it is long enough for slow links (SP7). */
export function armPhaseTimeout(paxos: Paxos): void {
  const { state, rules, context } = paxos;
  const { electionTicksMin } = context.timing;
  const [backOffTicks] = rules.backOff(state.lostBallotCount + 1, electionTicksMin);
  const ticks = Math.max(electionTicksMin, backOffTicks);
  armTimer(paxos, timers.retry, ticks, 2 * ticks);
}
