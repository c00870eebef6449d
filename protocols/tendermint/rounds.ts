/** The rounds of one height: propose, prevote, precommit, decide. Lines are those of the paper's Algorithm 1. */
import type { SignedRequest } from '#protocols/shared/contract/service/client.ts';
import { summarizeBatch } from '#protocols/shared/contract/display/summary.ts';
import { sendingAllowance } from '#protocols/shared/kit/requests/signed-requests.ts';
import { firstBatch } from '#protocols/shared/kit/requests/signed-batch.ts';
import { toBeSigned, type Signed } from '#protocols/shared/kit/signatures/signed.ts';
import { checkpointIfDue } from '#protocols/shared/slots/checkpoints.ts';
import { executeSlot } from '#protocols/shared/slots/execution.ts';
import { digestOf } from '#protocols/shared/slots/messages.ts';
import { weakQuorumOf } from '#protocols/shared/slots/setting.ts';
import { storeBatch, storeDecision, storeVotingState } from './durable.ts';
import type { NilReason } from './events.ts';
import type {
  Decision,
  RoundStatement,
  Precommits,
  Prevotes,
  Proposal,
  TendermintMessage,
} from './messages.ts';
import { proposerOf } from './rules.ts';
import {
  type Height,
  newHeight,
  note,
  noStatements,
  type ProofOfLock,
  type Round,
  roundAt,
  send,
  type Step,
  stepOf,
  type Tendermint,
  roundSteps,
} from './state.ts';
import { onProof, onVote, oneStatementPerSigner } from './votes.ts';

/**
 * Applies each "upon" rule of Algorithm 1 whose condition holds now. Called after every event. It goes round the loop
 * once more for each height that it decides.
 */
export function applyUponRules(tm: Tendermint): void {
  const { state, rules } = tm;
  for (;;) {
    executeReady(tm);
    const height = state.currentHeight;
    if (state.stopReason !== null) return;
    if (!rules.isInWindow(height.n, state)) return;
    joinLaterRound(tm);
    const round = roundAt(height, height.round);
    if (stepOf(height) === 'propose') {
      updateValidValue(tm);
      propose(tm);
      if (round.proposal) prevoteOn(tm, round.proposal.body);
    }
    if (stepOf(height) === 'prevote') precommitIfQuorum(tm, round);
    updateValidValue(tm);

    // A quorum of precommits decides (lines 49 to 51; TM11).
    const { decidingPrecommits: precommits } = height;
    if (!precommits || !rules.mayDecide(precommits, height)) return updateTimers(tm, round);
    const batch = height.batches.get(precommits[0]?.body.digest ?? '') ?? [];
    recordDecision(tm, { type: 'DECISION', batch, precommits });
  }
}

/**
 * Whether the current height has begun; until then no timer runs (TM17). Votes of only f replicas do not begin it,
 * because Byzantine replicas could then keep an idle chain busy.
 */
export function hasHeightBegun(tm: Tendermint): boolean {
  const { currentHeight, setting } = tm.state;
  const round = currentHeight.rounds.get(0);
  if (currentHeight.round > 0 || currentHeight.valid || round?.proposal) return true;
  if (!waitingRequests(tm).next().done) return true;
  return round !== undefined && oneStatementPerSigner(round).length >= weakQuorumOf(setting);
}

/** The pending requests, round robin over the members (K11). Drops those that their client has abandoned. */
export function waitingRequests({ state, context }: Tendermint): Generator<SignedRequest> {
  return state.requests.unanswered(context.service);
}

/**
 * The proposer of the round proposes its valid value, or else a new batch (lines 14 to 19; TM1). If the others have
 * begun and no request waits here, the new batch is empty: the height must end.
 */
function propose(tm: Tendermint): void {
  const { state, rules } = tm;
  const { n, round, said, batches } = state.currentHeight;
  if (said.PROPOSAL) return;
  if (proposerOf(n, round, state.setting) !== state.self) return;
  if (!hasHeightBegun(tm)) return;
  const valid = rules.valueToPropose(state.currentHeight);
  const batch =
    (valid && batches.get(valid.digest)) ??
    firstBatch(waitingRequests(tm), state.setting.voters.length - 1);
  const digest = valid?.digest ?? digestOf(batch);
  const validRound = valid?.round ?? null;
  const proof = valid?.prevotes ?? [];
  batches.set(digest, batch);
  storeBatch(tm, n, digest, batch);
  note(tm, { note: 'proposed', height: n, round, validRound, batch: summarizeBatch(batch) });
  signAndBroadcast(tm, { kind: 'PROPOSAL', height: n, round, digest, validRound, proof });
}

/**
 * Prevotes for the proposal if it is valid and the lock allows it, and otherwise for nil (lines 22 to 33; TM3 to TM6).
 */
function prevoteOn(tm: Tendermint, proposal: Proposal): void {
  const { state, rules } = tm;
  const { locked, batches } = state.currentHeight;
  const { height, round, digest, validRound } = proposal;
  if (!batches.has(digest)) return prevoteNil(tm, 'wrong-digest');
  if (!rules.isProven(proposal, state.setting)) return prevoteNil(tm, 'unproven');
  if (!rules.isAllowedByLock(proposal, locked)) {
    return prevoteNil(tm, validRound === null ? 'locked' : 'older-proof');
  }
  if (locked && locked.digest !== digest && validRound !== null) {
    const batch = summarizeBatch(batches.get(digest) ?? []);
    note(tm, { note: 'lockOpened', height, round, lockedRound: locked.round, validRound, batch });
  }
  signAndBroadcast(tm, rules.prevoteFor(proposal));
}

function prevoteNil(tm: Tendermint, reason: NilReason): void {
  const { currentHeight, setting } = tm.state;
  const { n: height, round, locked } = currentHeight;
  roundAt(currentHeight, round).nilReason = reason;
  const proposer = proposerOf(height, round, setting);
  note(tm, {
    note: 'prevotedNil',
    height,
    round,
    proposer,
    lockedRound: locked?.round ?? null,
    reason,
  });
  signAndBroadcast(tm, { kind: 'PREVOTE', height, round, digest: null, validRound: null });
}

/**
 * Locks and precommits a value that a quorum has prevoted (lines 36 to 43; TM7). After a quorum for nil, it precommits
 * nil (lines 44 to 46; TM8).
 */
function precommitIfQuorum(tm: Tendermint, roundState: Round): void {
  const { state, rules } = tm;
  const { proofOfLock, prevotes } = roundState;
  const height = state.currentHeight;
  if (proofOfLock && rules.mayLock(proofOfLock, height)) {
    const { round, digest } = proofOfLock;
    height.locked = rules.lockOn(proofOfLock, height.locked);
    setValidValue(tm, proofOfLock);
    const batch = summarizeBatch(height.batches.get(digest) ?? []);
    note(tm, { note: 'locked', height: height.n, round, batch });
    return signAndBroadcast(tm, { kind: 'PRECOMMIT', height: height.n, round, digest });
  }
  const nilVotes = [...prevotes.values()].filter(({ body }) => body.digest === null);
  if (nilVotes.length >= rules.quorum(state.setting)) precommitNil(tm, 'quorum-nil');
}

function precommitNil(tm: Tendermint, reason: 'quorum-nil' | 'no-quorum'): void {
  const { currentHeight } = tm.state;
  const { n: height, round } = currentHeight;
  currentHeight.locked = tm.rules.lockAfterNil(currentHeight.locked);
  note(tm, { note: 'precommittedNil', height, round, reason });
  signAndBroadcast(tm, { kind: 'PRECOMMIT', height, round, digest: null });
}

/** Makes the value of the newest proof the valid value (lines 42 and 43; TM7). */
function updateValidValue(tm: Tendermint): void {
  const { currentHeight } = tm.state;
  const oldValid = currentHeight.valid;
  for (const { proofOfLock } of currentHeight.rounds.values()) {
    if (proofOfLock && tm.rules.isNewerValid(proofOfLock, currentHeight))
      setValidValue(tm, proofOfLock);
  }
  if (currentHeight.valid !== oldValid) storeVotingState(tm);
}

function setValidValue(tm: Tendermint, proof: ProofOfLock): void {
  const { currentHeight } = tm.state;
  currentHeight.valid = proof;
  const batch = currentHeight.batches.get(proof.digest);
  if (batch) storeBatch(tm, currentHeight.n, proof.digest, batch);
}

/** Signs a proposal or a vote, unless that would equivocate. Persists it, and then sends it to all voters (TM18, K2). */
export function signAndBroadcast(tm: Tendermint, body: RoundStatement): void {
  const { currentHeight, setting } = tm.state;
  const { kind, height, round } = body;
  if (!tm.rules.maySign(body, currentHeight.said))
    return note(tm, { note: 'signingRefused', kind, height, round });
  if (!currentHeight.said[kind]) {
    currentHeight.said = { ...currentHeight.said, [kind]: body };
    storeVotingState(tm);
  }
  send(tm, setting.voters, messageOf(tm, body));
}

/** Wraps a statement in a message, with the batch for a proposal, or the proof of lock for a precommit (TM14). */
function messageOf(tm: Tendermint, body: RoundStatement): TendermintMessage {
  const { self, currentHeight } = tm.state;
  switch (body.kind) {
    case 'PROPOSAL':
      return {
        type: body.kind,
        statement: toBeSigned(self, body),
        batch: currentHeight.batches.get(body.digest) ?? [],
      };
    case 'PREVOTE':
      return { type: body.kind, statement: toBeSigned(self, body) };
    case 'PRECOMMIT': {
      const proof =
        body.digest !== null && currentHeight.valid
          ? tm.rules.proofToRelay(currentHeight.valid)
          : [];
      return { type: body.kind, statement: toBeSigned(self, body), proof };
    }
  }
}

// ── Timers and later rounds ─────────────────────────────────────────────────────────────────────────────────────────

/** Starts the timer of each step that is due, and cancels the others (lines 21, 34 and 47; TM6, TM9, TM10). */
function updateTimers(tm: Tendermint, round: Round): void {
  const { state, rules } = tm;
  const { currentHeight, timerRounds } = state;
  const threshold = rules.quorum(state.setting);
  for (const step of roundSteps) {
    const timerRound = timerRounds[step];
    if (timerRound !== null && !rules.isTimerCurrent(timerRound, currentHeight))
      cancelTimer(tm, step);
    if (rules.isTimerDue(step, currentHeight, round, threshold)) startTimer(tm, step);
    else if (timerRounds[step] === currentHeight.round) cancelTimer(tm, step);
  }
}

/** Starts a step's timer. The propose timer does not run on the proposer, or while the chain is idle (TM17). */
function startTimer(tm: Tendermint, step: Step): void {
  const { currentHeight, timerRounds, setting, self } = tm.state;
  if (timerRounds[step] !== null) return;
  if (step === 'propose') {
    if (proposerOf(currentHeight.n, currentHeight.round, setting) === self) return;
    if (!hasHeightBegun(tm)) return;
  }
  timerRounds[step] = currentHeight.round;
  const allowance = step === 'propose' ? sendingAllowance(tm) : 0;
  const ticks =
    tm.rules.timeoutOf(step, currentHeight.round, tm.context.timing, setting) + allowance;
  tm.effects.push({ type: 'setTimer', timer: step, ticksMin: ticks, ticksMax: ticks });
}

function cancelTimer(tm: Tendermint, step: Step): void {
  const { timerRounds } = tm.state;
  if (timerRounds[step] === null) return;
  timerRounds[step] = null;
  tm.effects.push({ type: 'cancelTimer', timer: step });
}

/** Cancels the timers of all three steps, when the height ends or the replica wakes or stops. */
export function cancelTimers(tm: Tendermint): void {
  for (const step of roundSteps) cancelTimer(tm, step);
}

/** Gives up on a step: prevotes nil, precommits nil, or begins the next round (lines 57 to 67; TM6, TM9, TM10). */
export function onStepTimeout(tm: Tendermint, step: Step): void {
  const { currentHeight, timerRounds } = tm.state;
  if (timerRounds[step] === null) return;
  timerRounds[step] = null;
  if (step === 'propose') return prevoteNil(tm, 'no-proposal');
  if (step === 'prevote') return precommitNil(tm, 'no-quorum');
  const { precommits } = roundAt(currentHeight, currentHeight.round);
  beginRound(tm, currentHeight.round + 1, [...precommits.values()], 'undecided');
}

/** Begins a later round in which f + 1 replicas have signed something (lines 55 and 56; TM12). */
function joinLaterRound(tm: Tendermint): void {
  const { currentHeight } = tm.state;
  for (const [number, round] of currentHeight.rounds) {
    if (number <= currentHeight.round) continue;
    tryRoundSkip(tm, oneStatementPerSigner(round));
    if (round.proofOfLock) tryRoundSkip(tm, round.proofOfLock.prevotes);
  }
  for (const { body } of currentHeight.futureVotes.values()) {
    const sameRound = [...currentHeight.futureVotes.values()].filter(
      (vote) => vote.body.round === body.round,
    );
    tryRoundSkip(tm, sameRound);
  }
}

/** Begins the round of `statements` if it is a later one, and enough distinct voters signed them. */
function tryRoundSkip(tm: Tendermint, statements: readonly Signed<RoundStatement>[]): void {
  const { currentHeight, setting } = tm.state;
  const number = statements[0]?.body.round ?? 0;
  if (number <= currentHeight.round) return;
  const sameRound = statements.filter(
    ({ body }) => body.height === currentHeight.n && body.round === number,
  );
  const entry = setting.voters.flatMap((id) => sameRound.find(({ signer }) => signer === id) ?? []);
  if (entry.length >= tm.rules.roundSkipThreshold(setting))
    beginRound(tm, number, entry, 'others-ahead');
}

/**
 * Enters a later round, in step propose (lines 11 to 13). Votes that were too far ahead may count now (TM16).
 *
 * @param entry the statements that let this replica begin the round
 */
function beginRound(
  tm: Tendermint,
  round: number,
  entry: Height['entry'],
  reason: 'undecided' | 'others-ahead',
): void {
  const { currentHeight, setting } = tm.state;
  currentHeight.round = round;
  currentHeight.entry = entry;
  currentHeight.said = noStatements;
  storeVotingState(tm);
  const proposer = proposerOf(currentHeight.n, round, setting);
  note(tm, { note: 'roundBegan', height: currentHeight.n, round, proposer, reason });
  for (const [signer, vote] of currentHeight.futureVotes) {
    if (!tm.rules.keepsRound(vote.body.round, currentHeight)) continue;
    currentHeight.futureVotes.delete(signer);
    onVote(tm, vote);
  }
}

/**
 * Counts the statements that another replica relays: first as a whole, and then one by one. Our addition, in place of
 * the paper's gossip (TM13, TM14).
 */
export function onRelay(tm: Tendermint, statements: readonly Signed<RoundStatement>[]): void {
  tryRoundSkip(tm, statements);
  if (statements[0]?.body.kind === 'PREVOTE') onProof(tm, statements as Prevotes);
  for (const statement of statements) {
    if (statement.body.kind !== 'PROPOSAL') onVote(tm, statement as Prevotes[0] | Precommits[0]);
  }
}

// ── Deciding ────────────────────────────────────────────────────────────────────────────────────────────────────────

/**
 * Keeps a batch with a quorum of precommits from any replica, also for a later height (line 49; TM13, TM19). Returns
 * `false` if the proof is invalid.
 */
export function onDecision(tm: Tendermint, decision: Decision): boolean {
  const { state, rules } = tm;
  const first = decision.precommits[0]?.body;
  if (!first) return false;
  if (!rules.isNear(first.height, state) || state.decisions.has(first.height)) return true;
  if (!rules.isCertificate(decision.precommits, state.setting)) return false;
  if (digestOf(decision.batch) !== first.digest) return false;
  recordDecision(tm, decision);
  return true;
}

function recordDecision(tm: Tendermint, decision: Decision): void {
  const { height, digest } = decidedProposalIdOf(decision);
  tm.state.decisions.set(height, decision);
  storeBatch(tm, height, digest, decision.batch);
  storeDecision(tm, height, decision);
}

/** The value that a decision is for, and where it was decided. */
export function decidedProposalIdOf(decision: Decision): {
  height: number;
  round: number;
  digest: string;
} {
  const [first] = decision.precommits;
  if (!first?.body.digest) throw new Error('a decision has precommits for a value');
  const { height, round, digest } = first.body;
  return { height, round, digest };
}

/** Executes the decided heights in order (TM11). */
export function executeReady(tm: Tendermint): void {
  const { state, rules } = tm;
  while (state.stopReason === null && rules.isInWindow(state.executed + 1, state)) {
    const decision = state.decisions.get(state.executed + 1);
    if (!decision) return;
    const { digest } = decidedProposalIdOf(decision);
    state.currentHeight.decidingPrecommits = decision.precommits;
    state.currentHeight.batches.set(digest, decision.batch);
    executeSlot(tm, { digest, batch: decision.batch });
    beginHeight(tm);
    checkpointIfDue(tm);
  }
}

/** The height after `executed` begins with round 0, without a lock or a valid value (lines 52 to 54; TM11). */
export function beginHeight(tm: Tendermint): void {
  const { state } = tm;
  const n = state.executed + 1;
  cancelTimers(tm);
  if (state.nextHeight.n === n) {
    state.previousHeight = state.currentHeight.decidingPrecommits ? state.currentHeight : null;
    state.currentHeight = state.nextHeight;
  } else {
    // The replica has jumped to a checkpoint.
    state.previousHeight = null;
    state.currentHeight = newHeight(n);
  }
  state.nextHeight = newHeight(n + 1);
}
