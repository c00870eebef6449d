/** Execution of committed slots, decisions that arrive with their proof, and tentative execution. */
import { commonQuota } from '#protocols/shared/contract/service/rights.ts';
import type { RequestOutcome } from '#protocols/shared/contract/service/sessions.ts';
import type { Batch } from '#protocols/shared/kit/requests/signed-batch.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import { checkpointIfDue } from '#protocols/shared/slots/checkpoints.ts';
import { replyToClient } from '#protocols/shared/slots/clients.ts';
import { executeSlot, parseState } from '#protocols/shared/slots/execution.ts';
import { type Snapshot, stopSigning } from '#protocols/shared/slots/state.ts';
import { answerReads, persistExecuted } from './clients.ts';
import { contradictedWrite, forkReason } from './durable.ts';
import type { Commit, PrePrepare } from './messages.ts';
import { recordTurns, startTurnTimer } from './pacemaker.ts';
import { batchOf, type Pbft, type PbftState, type Slot, ensureSlot } from './state.ts';

/** Executes committed slots once, in the order of sequence numbers, and answers the clients (§4.2; P10). */
export function executeReady(pbft: Pbft): void {
  const { state, rules } = pbft;
  for (;;) {
    const slot = state.slots.get(state.executed + 1);
    if (!slot || !rules.mayExecute(slot, state)) break;
    const { decision } = slot;
    const batch = decision && batchOf(slot, decision.digest);
    if (!batch) break;
    state.lastBatch = batch;
    recordTurns(pbft, batch);
    const outcomes = confirmTentative(pbft, decision.digest);
    const pendingBefore = state.requests.size;
    persistExecuted(pbft, slot.n);
    const view = decision.commits[0]?.body.view;
    executeSlot(pbft, { digest: decision.digest, batch, view }, outcomes);
    // A waiting request was executed in this view, which is progress (P19).
    if (state.requests.size < pendingBefore && state.isViewActive) {
      state.failedViewCount = rules.failuresAfterProgress(state);
    }
    if (rules.endsUngrantedWait(batch, state, pbft.context.service)) {
      state.requests.deleteAllOf(commonQuota);
    }
    startTurnTimer(pbft);
    answerReads(pbft);
    checkpointIfDue(pbft);
    if (state.stopReason !== null) return;
  }
  executeTentatively(pbft);
}

/**
 * Decides a slot by a quorum of commits that any replica has relayed. Returns `false` if the proof is invalid. Our
 * addition, for replicas that are behind; it is safe by §4.5.1 (P9, P12).
 */
export function onDecided(pbft: Pbft, commits: readonly Signed<Commit>[], batch: Batch): boolean {
  const { state, rules } = pbft;
  const [first] = commits;
  if (!first || !rules.isInWindow(first.body.n, state)) return true;
  const existing = state.slots.get(first.body.n);
  if (existing?.decision && batchOf(existing, existing.decision.digest)) return true;
  const proven = rules.provenDecision(commits, batch, state);
  if (!proven) return false;
  const slot = ensureSlot(state, proven.n);
  slot.decision = { digest: proven.digest, commits };
  slot.batches.set(proven.digest, batch);
  executeReady(pbft);
  return true;
}

/** Stops signing if this pre-prepare of a NEW-VIEW proves that more than f replicas are Byzantine (P31). */
export function stopIfForked(pbft: Pbft, { n, decision }: Slot, prePrepare: PrePrepare): boolean {
  const decided = decision?.commits[0]?.body;
  if (!decided || !pbft.rules.contradictsDecision(prePrepare, decided)) return false;
  stopSigning(pbft, `${forkReason} ${n}`, [contradictedWrite(decided)]);
  return true;
}

// Tentative execution (§5.1): one slot ahead of the committed ones, rolled back if necessary.

/** Executes the next slot if it is prepared, and answers its clients before it is committed. */
export function executeTentatively(pbft: Pbft): void {
  const { state, rules, context } = pbft;
  const n = state.executed + 1;
  const slot = state.slots.get(n);
  if (!slot?.prePrepare) return;
  const { digest } = slot.prePrepare.body;
  const batch = batchOf(slot, digest);
  if (!batch || !rules.mayExecuteTentatively(slot, batch, state)) return;

  const first = state.executedCount + 1;
  const outcomes = batch.map((request, i) => rules.execute(context.service, request, first + i));
  state.tentativeSlot = { n, digest, outcomes };
  for (const [i, request] of batch.entries())
    replyToClient(pbft, request, outcomes[i] as RequestOutcome);
}

/**
 * Handles the commit of the digest `committed` in the next slot. Returns the batch's results if it was executed
 * tentatively; `null` if it must still be executed.
 */
function confirmTentative(pbft: Pbft, committed: string): readonly RequestOutcome[] | null {
  return confirmOrRollBack(pbft, committed);
}

/** Undoes tentative execution. Called when this replica leaves its view. */
export function rollBack(pbft: Pbft): void {
  confirmOrRollBack(pbft, null);
}

function confirmOrRollBack(pbft: Pbft, committed: string | null): readonly RequestOutcome[] | null {
  const { state, rules, effects } = pbft;
  const { tentativeSlot } = state;
  if (!tentativeSlot) return null;
  state.tentativeSlot = null;
  const { n, outcomes } = tentativeSlot;
  if (!rules.mustRollBack(tentativeSlot, committed)) return outcomes;
  restoreCommittedState(pbft);
  effects.push({ type: 'restore', index: state.executedCount });
  effects.push({ type: 'note', note: { note: 'rolledBack', n, count: outcomes.length } });
  return null;
}

/** Restores this replica's last own checkpoint and executes the committed slots after it again. */
function restoreCommittedState(pbft: Pbft): void {
  const { state, rules } = pbft;
  const { service } = pbft.context;
  const snapshot = lastCheckpoint(state);
  const parsed = parseState(snapshot.chunks);
  if (!parsed) throw new Error('this replica cannot read its own checkpoint');
  service.restoreCheckpoint(parsed.service);
  let { index } = parsed;
  for (let n = snapshot.n + 1; n <= state.executed; n++) {
    const slot = state.slots.get(n);
    const batch = slot?.decision ? batchOf(slot, slot.decision.digest) : null;
    if (!batch) throw new Error(`slot ${n} was executed, but its batch is missing`);
    for (const request of batch) rules.execute(service, request, ++index);
  }
}

function lastCheckpoint({ snapshots, stableSnapshot, initialSnapshot }: PbftState): Snapshot {
  const own = [...snapshots.values()].sort((a, b) => b.n - a.n)[0];
  const last = own ?? stableSnapshot ?? initialSnapshot;
  if (!last) throw new Error('there is no state to return to');
  return last;
}
