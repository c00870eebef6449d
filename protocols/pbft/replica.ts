/** One PBFT replica: passes each event to its handler and returns the effects. */
import { watchGrownTimers } from '#protocols/shared/kit/grown-timers.ts';
import { onForwardedRequests } from '#protocols/shared/slots/clients.ts';
import * as honestRules from './rules.ts';
import { corruptionError } from '#protocols/shared/kit/corruption.ts';
import type { ReplicaContext } from '#protocols/shared/contract/protocol.ts';
import type { DurableState, Event, Replica } from '#protocols/shared/contract/replica.ts';
import { notYetSigned, toBeSigned } from '#protocols/shared/kit/signatures/signed.ts';
import { recordPeerCheckpoint } from '#protocols/shared/slots/checkpoints.ts';
import { emptyHistoryDigest, snapshotOf } from '#protocols/shared/slots/execution.ts';
import { sendMissingHistory } from '#protocols/shared/slots/serving.ts';
import { resendUnlessInFlight } from '#protocols/shared/slots/resending.ts';
import {
  loadStableCheckpoint,
  onSlotMessage,
  noteIfBadProof,
  resumeSigning,
} from '#protocols/shared/slots/replica.ts';
import { statementBytesMax } from '#protocols/shared/slots/setting.ts';
import { type OrderingHooks, otherVoters, stopSigning } from '#protocols/shared/slots/state.ts';
import {
  catchUp,
  peerIfLagging,
  onFetchTimeout,
  updateTransfer,
} from '#protocols/shared/slots/transfer.ts';
import { executeReady, onDecided } from './execution.ts';
import {
  batchOf,
  decisionMessageOf,
  initialState,
  isActivePrimary,
  type Pbft,
  type PbftEffect,
  type PbftState,
  viewChangeSenders,
  type Slot,
  ensureSlot,
  slotsInOrder,
  timers,
} from './state.ts';
import { onRequest, resendToPrimary } from './clients.ts';
import { sendComplaint, withdrawComplaintIfServed } from './complaints.ts';
import { recover, slotKeyPrefixes, type RecoveredState, type RecoveredSlot } from './durable.ts';
import type { PbftNote } from './events.ts';
import type { DecidedMessage, FetchBatch, PbftMessage, Status } from './messages.ts';
import {
  noteIgnoredVote,
  onBatch,
  onCommit,
  onPrepare,
  onPrePrepare,
  proposeQueuedBatches,
  sendCommit,
  sendPrepare,
  sendToAll,
  replayEarlyPrePrepares,
} from './ordering.ts';
import { type PbftOptions, primaryOf, settingOf, optionsFromSwitches } from './setting.ts';
import {
  startNewViewTimer,
  laggingReplicas,
  isWaitingForPeers,
  endStatusPeriod,
  cancelNewViewTimer,
  cancelRequestTimer,
  cancelTurnTimer,
  highestPeerSlots,
  updateRequestTimer,
  updateStatusTimer,
} from './pacemaker.ts';
import {
  fetchMissingBatches,
  joinOnComplaints,
  newViewOf,
  onBatchesTimeout,
  onComplaint,
  onNewView,
  onNewViewTimeout,
  onRequestTimeout,
  onTurnTimeout,
  onViewChange,
  onViewChangeTimeout,
  ownViewChangeMessage,
  prepareNewViewSlots,
  relayNewView,
  requeueRequests,
  sendNewViewIfReady,
  sendViewChange,
} from './view-change.ts';
import { mayAnswer, sendAnswer } from '#protocols/shared/kit/answers.ts';
import { listBytesMax } from '#protocols/shared/kit/requests/batches.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { commonQuota } from '#protocols/shared/contract/service/rights.ts';
import { bytesOfBatch } from '#protocols/shared/kit/requests/signed-batch.ts';
import { takeTurnToRelay } from '#protocols/shared/kit/requests/signed-requests.ts';
import { onProbeTimeout } from '#protocols/shared/kit/probes.ts';

type ReceiveEvent = Extract<Event<PbftMessage>, { type: 'receive' }>;
type UnverifiedEvent = Extract<Event<PbftMessage>, { type: 'unverified' }>;

/** Creates a replica. Planted bugs and tests pass other `rules`, to show what breaks without one. */
export function createReplica(
  context: ReplicaContext,
  rules: honestRules.Rules = honestRules,
  options: Partial<PbftOptions> = {},
): Replica<PbftMessage, PbftState, PbftNote> {
  const setting = settingOf(context.voters, {
    ...options,
    ...optionsFromSwitches(context.switches),
  });
  const genesis = { index: 0, history: emptyHistoryDigest };
  const initialSnapshot = setting.tentative ? snapshotOf(0, genesis, context.service, rules) : null;
  const state = initialState(context, setting, initialSnapshot);
  // The rules are copied for speed: in a bundle, each access to a module namespace calls a getter.
  const pbft: Pbft = {
    state,
    context,
    rules: { ...rules },
    ordering: slotLayerHooks(state, () => pbft),
    effects: [],
  };
  let hasStarted = false;
  return {
    state,
    step(event) {
      const effects: PbftEffect[] = [];
      pbft.effects = effects;
      if (hasStarted === (event.type === 'start')) throw new Error('start comes first, and once');
      hasStarted = true;
      if ('from' in event && event.from === primaryOf(state.view, setting))
        state.isPrimarySilent = false;
      handleEvent(pbft, event);
      sendNewViewIfReady(pbft);
      fillWindow(pbft);
      updateTransfer(pbft);
      proposeQueuedBatches(pbft);
      updateRequestTimer(pbft);
      if (withdrawComplaintIfServed(pbft)) broadcastStatus(pbft);
      updateStatusTimer(pbft);
      watchGrownTimers(pbft, event, [timers.request, timers.newView]);
      return effects;
    },
  };
}

/** Accepts the pre-prepares that waited for the window to reach them (P5, P18). Called after every step. */
function fillWindow(pbft: Pbft): void {
  const { n } = pbft.state.stable;
  prepareNewViewSlots(pbft);
  replayEarlyPrePrepares(pbft);
  // These slots may have executed at once, and moved the window again.
  if (pbft.state.stable.n > n) fillWindow(pbft);
}

/** The hooks through which the shared slot layer calls PBFT. */
function slotLayerHooks(state: PbftState, pbft: () => Pbft): OrderingHooks<DecidedMessage> {
  const { slots } = state;
  return {
    slotKeyPrefixes,
    leader: () => primaryOf(state.view, state.setting),
    decisionAt(n) {
      const slot = slots.get(n);
      return slot ? decisionMessageOf(slot, pbft()) : null;
    },
    decisionBytes: ({ batch, commits }) => bytesOfBatch(batch) + commits.length * statementBytesMax,
    discardUpTo(n) {
      for (const key of slots.keys()) if (key <= n) slots.delete(key);
    },
    onRestored() {
      state.tentativeSlot = null;
      // The skipped slots may have given any member its turn.
      cancelTurnTimer(pbft());
      state.lastProposedSlot = Math.max(state.lastProposedSlot, state.executed);
      // A backup stops waiting for clients without a grant: the skipped slots may have served one (see
      // `endsUngrantedWait`).
      if (!isActivePrimary(state)) state.requests.deleteAllOf(commonQuota);
    },
    executeReady: () => executeReady(pbft()),
    askForStatus(id) {
      pbft().effects.push({ type: 'send', to: [id], message: statusOf(state, 'ask') });
    },
    onWaiting(request) {
      if (isActivePrimary(state)) state.proposalQueue.add(request, pbft().context.service);
    },
    onStopped() {
      cancelRequestTimer(pbft());
      cancelTurnTimer(pbft());
      cancelNewViewTimer(pbft());
    },
    tentativeViewOf: (outcome) => (pbft().rules.isTentative(outcome, state) ? state.view : null),
  };
}

function handleEvent(pbft: Pbft, event: Event<PbftMessage>): void {
  switch (event.type) {
    case 'start':
      return onStart(pbft, event.durable);
    case 'receive':
      return onReceive(pbft, event);
    case 'unverified':
      return onUnverifiedVote(pbft, event);
    case 'timeout':
      return onTimeout(pbft, event.timer);
    case 'wake':
      return onWake(pbft);
    case 'request':
      return onRequest(pbft, event.requests);
    case 'operate': {
      const note = { note: 'operationRefused', operation: event.operation.type } as const;
      pbft.effects.push({ type: 'note', note });
    }
  }
}

/** Dispatches a timeout: the view-change timers of the paper (§4.4, §4.5.2), or our timers for retransmission. */
function onTimeout(pbft: Pbft, timer: string): void {
  if (pbft.state.stopReason !== null) return;
  switch (timer) {
    case timers.request:
      return onRequestTimeout(pbft);
    case timers.silence:
      if (pbft.state.isPrimarySilent) onRequestTimeout(pbft);
      return;
    case timers.turn:
      return onTurnTimeout(pbft);
    case timers.newView:
      return onNewViewTimeout(pbft);
    case timers.viewChange:
      return onViewChangeTimeout(pbft);
    case timers.batches:
      return onBatchesTimeout(pbft);
    case timers.status:
      return onStatusTimeout(pbft);
    case timers.probe:
      return onProbeTimeout(pbft, pbft.state.peerRotation);
    case timers.fetch:
      return onFetchTimeout(pbft);
    case timers.answers:
      return pbft.state.answered.clear();
  }
}

/**
 * Dispatches a message to its handler (§4.2 to §4.4). A statement counts for its signer, whoever sent it: the host has
 * checked the signature (K9).
 */
function onReceive(pbft: Pbft, { from, message }: ReceiveEvent): void {
  if (pbft.state.stopReason !== null) return;
  switch (message.type) {
    case 'REQUEST':
      if (pbft.rules.acceptsForwarded(pbft.state)) onForwardedRequests(pbft, message.requests);
      return;
    case 'PRE-PREPARE':
      return onPrePrepare(pbft, message.statement, message.batch);
    case 'PREPARE': {
      const { body, signer } = message.statement;
      recordPeerProgress(pbft, signer, body.view, body.n);
      return onPrepare(pbft, message.statement);
    }
    case 'COMMIT': {
      const { body, signer } = message.statement;
      recordPeerProgress(pbft, signer, body.view, body.n);
      return onCommit(pbft, message.statement);
    }
    case 'CHECKPOINT':
      if (!pbft.state.setting.voters.includes(message.statement.signer)) {
        noteIgnoredVote(pbft, message.statement);
      }
      return onSlotMessage(pbft, from, message);
    case 'COMPLAINT':
      return onComplaint(pbft, from, message.statement);
    case 'VIEW-CHANGE': {
      const { body, signer } = message.statement;
      recordPeerProgress(pbft, signer, body.view, body.stable);
      joinOnComplaints(pbft, message);
      return onViewChange(pbft, message.statement);
    }
    case 'NEW-VIEW':
      return onNewView(pbft, message.statement);
    case 'DECIDED':
      return noteIfBadProof(pbft, from, onDecided(pbft, message.commits, message.batch));
    case 'BATCH':
      return onBatch(pbft, message.n, message.batch);
    case 'STATUS':
      recordPeerProgress(pbft, from, message.view, message.executed);
      if (!message.complains) pbft.state.complaints.delete(from);
      return onStatus(pbft, from, message);
    case 'FETCH-BATCH':
      return onFetchBatch(pbft, from, message);
    default:
      return onSlotMessage(pbft, from, message);
  }
}

/**
 * Handles a vote that arrived after its quorum and was not verified: records the sender's progress, and keeps the vote
 * for screens. Our addition, which saves signature checks.
 */
function onUnverifiedVote(pbft: Pbft, { from, message }: UnverifiedEvent): void {
  if (pbft.state.stopReason !== null) return;
  if (message.type === 'CHECKPOINT')
    recordPeerCheckpoint(pbft.state, from, message.statement.body.n);
  if (message.type !== 'PREPARE' && message.type !== 'COMMIT') return;
  const { statement } = message;
  const { kind, view, n } = statement.body;
  recordPeerProgress(pbft, from, view, n);
  const lateVotes = pbft.state.slots.get(n)?.lateVotes;
  if (!lateVotes) return;
  const index = lateVotes.findIndex(({ signer, body }) => signer === from && body.kind === kind);
  if (index < 0) lateVotes.push(statement);
  else lateVotes[index] = statement;
}

/**
 * Recovers from the disk after a crash, and sends every statement that still matters again, unchanged. Our addition: in
 * the paper, a replica that crashes counts as faulty (P22).
 */
function onStart(pbft: Pbft, durable: DurableState): void {
  const { state, effects } = pbft;
  if (durable.size === 0) return;
  const recovered = recover(durable);
  if (!recovered.ok) return stopSigning(pbft, recovered.error);
  if (!restoreFromDisk(pbft, recovered)) return stopSigning(pbft, corruptionError('stable'));
  const note = {
    note: 'recovered',
    view: state.view,
    stable: state.stable.n,
    slots: state.slots.size,
  } as const;
  effects.push({ type: 'note', note });
  if (!resumeSigning(pbft, recovered)) return;
  if (state.isViewActive) resendVotes(pbft, recovered);
  else resendViewChange(pbft, recovered);
  broadcastStatus(pbft);
}

/** Restores the state from disk. `false` if the disk is damaged. */
function restoreFromDisk(pbft: Pbft, recovered: RecoveredState): boolean {
  const { state } = pbft;
  if (!loadStableCheckpoint(pbft, recovered)) return false;
  state.executedAtCrash = recovered.lastExecuted;
  restoreView(pbft, recovered);
  for (const slot of recovered.slots.values()) {
    if (!pbft.rules.isInWindow(slot.n, state)) return false;
    restoreSlot(state, slot);
  }
  return state.isViewActive || state.ownViewChange !== null;
}

function restoreView(pbft: Pbft, recovered: RecoveredState): void {
  const { state, rules } = pbft;
  const { view, newView, viewChange, complaintCertificate, ownNewView } = recovered;
  state.view = view;
  state.newView = newView;
  state.isViewActive = view === 0 || newView?.body.view === view;
  state.ownViewChange = !state.isViewActive && viewChange?.view === view ? viewChange : null;
  if (!state.isViewActive && complaintCertificate?.[0]?.body.view === view)
    state.complaintCertificate = complaintCertificate;
  state.newViewSentFor = ownNewView?.view ?? 0;
  if (!newView) return;

  state.newViewStableSlot =
    rules.newViewPrePrepares(newView.body.viewChanges).stableCheckpoint?.n ?? 0;
  state.lastProposedSlot = state.newViewStableSlot;
  if (!state.isViewActive) return;
  // The NEW-VIEW may propose slots beyond this replica's window. As primary it must not reuse their numbers.
  const lastReproposed = newView.body.prePrepares.at(-1)?.body.n ?? 0;
  state.lastProposedSlot = Math.max(state.lastProposedSlot, lastReproposed);
}

function restoreSlot(state: PbftState, recovered: RecoveredSlot): void {
  const { n, prePrepare, preparedCertificate, batches } = recovered;
  const slot = ensureSlot(state, n);
  slot.preparedCertificate = preparedCertificate;
  for (const [digest, batch] of batches) slot.batches.set(digest, batch);
  // During a view change, the pre-prepare of the last active view still holds its batch for the next one (P32).
  if (prePrepare?.body.view !== (state.newView?.body.view ?? 0)) return;
  state.lastProposedSlot = Math.max(state.lastProposedSlot, n);
  // A primary stores its own pre-prepare unsigned, and counts it only once the host has signed it.
  if (prePrepare.signature !== notYetSigned) slot.prePrepare = prePrepare;
}

/** Repeats this replica's pre-prepares or prepares, and its commits, in the current view. */
function resendVotes(pbft: Pbft, { slots }: RecoveredState): void {
  const { state } = pbft;
  const { view, self, newView, setting } = state;
  if (newView && primaryOf(view, setting) === self) {
    sendToAll(pbft, { type: 'NEW-VIEW', statement: newView });
  }
  for (const slot of slotsInOrder(state)) {
    const { prePrepare, preparedCertificate } = slot;
    const unsigned = slots.get(slot.n)?.prePrepare;
    const batch = unsigned && batchOf(slot, unsigned.body.digest);
    if (batch && unsigned.body.view === view && unsigned.signature === notYetSigned) {
      sendToAll(pbft, { type: 'PRE-PREPARE', statement: unsigned, batch });
    }
    if (prePrepare && batchOf(slot, prePrepare.body.digest)) sendPrepare(pbft, prePrepare.body);
    if (preparedCertificate?.prePrepare.body.view === view)
      sendCommit(pbft, preparedCertificate.prePrepare.body);
  }
}

function resendViewChange(pbft: Pbft, { ownNewView }: RecoveredState): void {
  const { state } = pbft;
  if (!state.ownViewChange) return;
  sendViewChange(pbft, state.ownViewChange);
  if (ownNewView?.view !== state.view) return;
  const body = newViewOf(pbft, ownNewView.view, ownNewView.viewChanges);
  sendToAll(pbft, { type: 'NEW-VIEW', statement: toBeSigned(state.self, body) });
}

/** After the tab has slept, restarts the timers and asks the peers for missed messages. Our addition (K13). */
function onWake(pbft: Pbft): void {
  const { state } = pbft;
  if (state.stopReason !== null) return;
  state.awaitedRequest = null;
  cancelTurnTimer(pbft);
  state.progressAtTimerStart = null;
  state.batchWait = 'none';
  state.answered.clear();
  if (state.awaitsNewView) {
    state.awaitsNewView = false;
    startNewViewTimer(pbft);
  }
  broadcastStatus(pbft);
  onFetchTimeout(pbft);
  if (state.isViewActive) requeueRequests(pbft);
}

/**
 * Starts retransmission. A stalled replica sends STATUS to all peers, or only to lagging ones if it lacks nothing
 * itself. A replica that advances but stays behind asks one peer (K23). A backup also repeats requests that the
 * primary has not proposed, so that a lost one deposes nobody. Our addition.
 */
function onStatusTimeout(pbft: Pbft): void {
  const { state, effects } = pbft;
  if (!endStatusPeriod(pbft)) {
    const peer = peerIfLagging(state, highestPeerSlots(state));
    if (peer) effects.push({ type: 'send', to: [peer], message: statusOf(state, 'ask') });
    return resendToPrimary(pbft);
  }
  if (!isWaitingForPeers(state)) {
    effects.push({ type: 'send', to: laggingReplicas(state), message: statusOf(state, 'ask') });
    return;
  }
  if (state.overdueWait !== null) sendComplaint(pbft);
  broadcastStatus(pbft);
  fetchMissingBatches(pbft);
  catchUp(pbft);
  if (state.isViewActive) requeueRequests(pbft);
}

/** Sends STATUS to the others, since this replica may have missed messages. */
function broadcastStatus({ state, effects }: Pbft): void {
  effects.push({ type: 'send', to: otherVoters(state), message: statusOf(state, 'ask') });
}

function statusOf(state: PbftState, purpose: 'ask' | 'reply'): Status {
  const { view, isViewActive: active, stable, executed } = state;
  const openSlots = slotsInOrder(state).filter(({ n }) => n > executed);
  const accepted = openSlots.filter(({ prePrepare }) => prePrepare !== null);
  const prepared = accepted.filter(
    (slot) => slot.preparedCertificate?.prePrepare.body.view === view,
  );
  return {
    type: 'STATUS',
    view,
    active,
    stable: stable.n,
    executed,
    prePrepared: accepted.map(({ n }) => n),
    prepared: prepared.map(({ n }) => n),
    ...(!active && { viewChanges: viewChangeSenders(state) }),
    reply: purpose === 'reply',
    ...(state.overdueWait !== null && { complains: true }),
  };
}

/**
 * Retransmits what the sender of a STATUS lacks, with proofs. The STATUS is unsigned, so it affects no vote. Our
 * addition: the paper leaves retransmission out.
 */
function onStatus(pbft: Pbft, from: ReplicaId, status: Status): void {
  const { state, effects } = pbft;
  if (!mayAnswer(pbft, from, 'status', limits.statusesAnsweredMax)) return;
  if (!status.reply) effects.push({ type: 'send', to: [from], message: statusOf(state, 'reply') });
  const isCaughtUp = sendMissingHistory(pbft, from, status);
  resendUnlessInFlight(pbft, from, () => {
    sendViewProof(pbft, from, status);
    if (isCaughtUp) resendOpenSlots(pbft, from, status);
  });
}

/** Retransmits the messages that `from` lacks for slots that neither replica has executed. */
function resendOpenSlots(pbft: Pbft, from: ReplicaId, status: Status): void {
  const { state } = pbft;
  let bytes = 0;
  let hasTurn: boolean | undefined;
  for (const slot of slotsInOrder(state)) {
    if (slot.n <= Math.max(status.executed, state.executed)) continue;
    for (const message of missingMessages(slot, status, pbft)) {
      if ('batch' in message) {
        hasTurn ??= takeTurnToRelay(state, from, message.batch);
        if (!hasTurn) continue;
        bytes += bytesOfBatch(message.batch);
      }
      sendAnswer(pbft, from, message);
    }
    // Limits amplification: a small request must not cause a huge response. The peer asks again later (K11).
    if (bytes > listBytesMax) return;
  }
}

/** Brings a lagging peer into this view: sends the NEW-VIEW, or this replica's VIEW-CHANGE if the peer lacks it. */
function sendViewProof(pbft: Pbft, to: ReplicaId, status: Status): void {
  const { state, effects } = pbft;
  const { view, isViewActive, self, setting } = state;
  if (status.view > view || (status.view === view && status.active)) return;
  if (isViewActive) return relayNewView(pbft, to);
  const ownViewChange = state.viewChanges.get(self);
  const peerHasIt =
    status.view === view && status.viewChanges?.includes(setting.voters.indexOf(self));
  if (ownViewChange?.body.view !== view || peerHasIt) return;
  effects.push({ type: 'send', to: [to], message: ownViewChangeMessage(state, ownViewChange) });
}

/** The messages that the sender of `status` lacks for a slot that it has not executed. */
function missingMessages(slot: Slot, status: Status, pbft: Pbft): PbftMessage[] {
  const { state, rules } = pbft;
  const decided = decisionMessageOf(slot, pbft);
  if (decided) return [decided];
  const { prePrepare } = slot;
  const isInSameView = state.isViewActive && status.active && status.view === state.view;
  if (!isInSameView || !prePrepare) return [];
  const messages: PbftMessage[] = [];
  const batch = batchOf(slot, prePrepare.body.digest);
  if (batch && rules.mayRelay(prePrepare.signer, state) && !status.prePrepared.includes(slot.n)) {
    messages.push({ type: 'PRE-PREPARE', statement: prePrepare, batch });
  }
  const prepare = slot.prepares.get(state.self);
  if (prepare && !status.prepared.includes(slot.n)) {
    messages.push({ type: 'PREPARE', statement: prepare });
  }
  const commit = slot.commits.get(state.self);
  if (commit) messages.push({ type: 'COMMIT', statement: commit });
  return messages;
}

/** Sends a batch that `from` knows only by its digest, as from a NEW-VIEW (§4.4; P18). */
function onFetchBatch(pbft: Pbft, from: ReplicaId, { n, digest }: FetchBatch): void {
  const batch = pbft.state.slots.get(n)?.batches.get(digest);
  if (!batch || !mayAnswer(pbft, from, `batch ${n} ${digest}`)) return;
  sendAnswer<PbftMessage>(pbft, from, { type: 'BATCH', n, batch });
}

/** Records the view and slot that a peer has reached, according to its statements or its STATUS. */
function recordPeerProgress({ state }: Pbft, id: ReplicaId, view: number, slot: number): void {
  if (id === state.self || !state.setting.voters.includes(id)) return;
  const existing = state.peerProgress.get(id);
  const isLater =
    !existing || view > existing.view || (view === existing.view && slot > existing.slot);
  if (!isLater) return;
  state.peerProgress.set(id, { view, slot });
  if (state.idleTimeoutCount === 0 || slot <= (existing?.slot ?? 0)) return;
  // A peer has made progress, so reset the backoff of the status timer.
  state.idleTimeoutCount = 0;
  state.progressAtTimerStart = null;
}
