/** One Tendermint replica: passes each event to its handler and returns the effects. */
import { watchGrownTimers } from '#protocols/shared/kit/grown-timers.ts';
import { type ClientMessage, isQuery } from '#protocols/shared/contract/service/client.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaContext } from '#protocols/shared/contract/protocol.ts';
import type { DurableState, Event, Replica } from '#protocols/shared/contract/replica.ts';
import { rateLimitTimer } from '#protocols/shared/kit/answers.ts';
import { corruptionError } from '#protocols/shared/kit/corruption.ts';
import { fetchTimer } from '#protocols/shared/kit/peer-rotation.ts';
import { bytesOfBatch } from '#protocols/shared/kit/requests/signed-batch.ts';
import { recordPeerCheckpoint } from '#protocols/shared/slots/checkpoints.ts';
import { forwardRequests } from '#protocols/shared/kit/requests/signed-requests.ts';
import { acceptClientRequests } from '#protocols/shared/slots/clients.ts';
import {
  loadStableCheckpoint,
  onSlotMessage,
  noteIfBadProof,
  resumeSigning,
} from '#protocols/shared/slots/replica.ts';
import { statementBytesMax } from '#protocols/shared/slots/setting.ts';
import { type OrderingHooks, otherVoters, stopSigning } from '#protocols/shared/slots/state.ts';
import { onFetchTimeout, updateTransfer } from '#protocols/shared/slots/transfer.ts';
import { onProbeTimeout, probeTimer } from '#protocols/shared/kit/probes.ts';
import {
  fetchMissingBatches,
  recordPeerProgress,
  onFetchBatch,
  onStatus,
  onStatusTimeout,
  sendStatus,
  updateStatusTimer,
} from './catching-up.ts';
import { recover, slotKeyPrefixes } from './durable.ts';
import type { TendermintNote } from './events.ts';
import type { Decision, TendermintMessage } from './messages.ts';
import {
  applyUponRules,
  beginHeight,
  cancelTimers,
  executeReady,
  onDecision,
  onRelay,
  onStepTimeout,
  signAndBroadcast,
} from './rounds.ts';
import * as honestRules from './rules.ts';
import {
  initialState,
  note,
  settingOf,
  type Tendermint,
  type TendermintState,
  statusTimer,
  roundSteps,
} from './state.ts';
import { onBatch, onProof, onProposal, onVote } from './votes.ts';

/** Creates a replica. Planted bugs and tests pass other `rules`, to show what breaks without one. */
export function createReplica(
  context: ReplicaContext,
  rules: honestRules.Rules = honestRules,
  { checkpointEvery }: { readonly checkpointEvery?: number } = {},
): Replica<TendermintMessage, TendermintState, TendermintNote> {
  const state = initialState(context.self, settingOf(context.voters, checkpointEvery));
  const ordering = orderingHooksOf(state, () => tm);
  // Copied for speed: in a bundle, each access to a module namespace calls a getter.
  const tm: Tendermint = { state, context, rules: { ...rules }, ordering, effects: [] };
  return {
    state,
    step(event) {
      tm.effects = [];
      if (state.stopReason === null || event.type === 'request') handleEvent(tm, event);
      applyUponRules(tm);
      if (state.stopReason !== null) return tm.effects;
      fetchMissingBatches(tm);
      updateTransfer(tm);
      updateStatusTimer(tm);
      watchGrownTimers(tm, event, roundSteps);
      return tm.effects;
    },
  };
}

/** What the slot layer needs from Tendermint. A slot is a height. */
function orderingHooksOf(state: TendermintState, tm: () => Tendermint): OrderingHooks<Decision> {
  const { decisions } = state;
  return {
    slotKeyPrefixes,
    // Clients are not redirected: their own replica forwards to all, while the proposer may have crashed.
    leader: () => null,
    decisionAt: (n) => decisions.get(n) ?? null,
    decisionBytes: ({ batch, precommits }) =>
      bytesOfBatch(batch) + precommits.length * statementBytesMax,
    discardUpTo(n) {
      for (const key of decisions.keys()) if (key <= n) decisions.delete(key);
    },
    onRestored: () => beginHeight(tm()),
    askForStatus: (id) => sendStatus(tm(), [id], 'ask'),
    executeReady: () => executeReady(tm()),
    onStopped: () => cancelTimers(tm()),
  };
}

function handleEvent(tm: Tendermint, event: Event<TendermintMessage>): void {
  switch (event.type) {
    case 'start':
      return onStart(tm, event.durable);
    case 'receive':
      return onReceive(tm, event.from, event.message);
    case 'unverified':
      return onUnverified(tm, event.from, event.message);
    case 'timeout':
      return onTimeout(tm, event.timer);
    case 'wake':
      return onWake(tm);
    case 'request':
      return onRequest(tm, event.requests);
    case 'operate':
      return note(tm, { note: 'operationRefused', operation: event.operation.type });
  }
}

/**
 * Dispatches a message to its handler: those of Algorithm 1, or ours that replace its gossip. A statement counts for its
 * signer, whoever sent it, since the host has checked the signature (K9).
 */
function onReceive(tm: Tendermint, from: ReplicaId, message: TendermintMessage): void {
  switch (message.type) {
    case 'PROPOSAL':
      recordPeerProgress(tm, message.statement.signer, message.statement.body);
      return onProposal(tm, from, message);
    case 'PREVOTE':
    case 'PRECOMMIT':
      recordPeerProgress(tm, message.statement.signer, message.statement.body);
      if (message.type === 'PRECOMMIT') onProof(tm, message.proof);
      return onVote(tm, message.statement);
    case 'RELAY':
      return onRelay(tm, message.statements);
    case 'DECISION':
      return noteIfBadProof(tm, from, onDecision(tm, message));
    case 'STATUS':
      return onStatus(tm, from, message);
    case 'FETCH-BATCH':
      return onFetchBatch(tm, from, message.height, message.digest);
    case 'BATCH':
      return onBatch(tm, message.batch);
    default:
      return onSlotMessage(tm, from, message);
  }
}

/** Records the sender's progress from a vote that came after its quorum and was not verified. Our addition (TM14). */
function onUnverified(tm: Tendermint, from: ReplicaId, message: TendermintMessage): void {
  if (!('statement' in message)) return;
  const { body } = message.statement;
  if (body.kind === 'CHECKPOINT') recordPeerCheckpoint(tm.state, from, body.n);
  else recordPeerProgress(tm, from, body);
}

/** Dispatches a timeout: the three step timers (Algorithm 1, lines 57 to 67), or our timers for retransmission. */
function onTimeout(tm: Tendermint, timer: string): void {
  switch (timer) {
    case 'propose':
    case 'prevote':
    case 'precommit':
      return onStepTimeout(tm, timer);
    case statusTimer:
      return onStatusTimeout(tm);
    case probeTimer:
      return onProbeTimeout(tm, tm.state.peerRotation);
    case fetchTimer:
      return onFetchTimeout(tm);
    case rateLimitTimer:
      return tm.state.answered.clear();
  }
}

/**
 * Keeps the requests of its clients, and forwards new ones to all, since any replica may have to propose them. Our
 * addition: the paper does not say where values come from (TM17).
 */
function onRequest(tm: Tendermint, messages: readonly ClientMessage[]): void {
  const { state } = tm;
  const known = new Set(
    messages.filter((message) => !isQuery(message) && state.requests.has(message)),
  );
  const newRequests = acceptClientRequests(tm, messages).filter((request) => !known.has(request));
  forwardRequests(tm, otherVoters(state), newRequests);
}

/**
 * After a crash, executes its decisions again, and returns to its round and its lock. Our addition: the paper's
 * replicas never restart (TM18).
 */
function onStart(tm: Tendermint, durable: DurableState): void {
  const { state } = tm;
  if (durable.size === 0) return;
  const recovered = recover(durable);
  if (!recovered.ok) return stopSigning(tm, recovered.error);
  if (!loadStableCheckpoint(tm, recovered)) return stopSigning(tm, corruptionError('stable'));
  // Unstable checkpoints are not restored, because replaying the decisions takes them again.
  if (!resumeSigning(tm, { ...recovered, ownCheckpoints: [] })) return;
  const { decisions, voting, batches } = recovered;
  for (const [n, decision] of decisions) state.decisions.set(n, decision);
  executeReady(tm);
  const { currentHeight } = state;
  if (voting && voting.n > currentHeight.n) return stopSigning(tm, corruptionError('decision'));
  if (voting?.n === currentHeight.n) {
    Object.assign(currentHeight, voting);
    for (const [digest, batch] of batches) currentHeight.batches.set(digest, batch);
    currentHeight.storedDigests.push(...batches.keys());
  }
  const { n: height, round, locked } = currentHeight;
  note(tm, { note: 'recovered', height, round, lockedRound: locked?.round ?? null });
  resendStatements(tm);
}

/** After the host was suspended, resets the timers and resends the replica's statements. Our addition (K13). */
function onWake(tm: Tendermint): void {
  cancelTimers(tm);
  tm.state.progressAtTimer = null;
  tm.state.answered.clear();
  resendStatements(tm);
  onFetchTimeout(tm);
}

/** Repeats its statements of the round, unchanged, and asks for what it has missed (TM18). */
function resendStatements(tm: Tendermint): void {
  const { PROPOSAL, PREVOTE, PRECOMMIT } = tm.state.currentHeight.said;
  for (const body of [PROPOSAL, PREVOTE, PRECOMMIT]) {
    if (body) signAndBroadcast(tm, body);
  }
  sendStatus(tm, otherVoters(tm.state), 'ask');
}
