/** The view change (§4.4): leaving a view with a VIEW-CHANGE, and entering the next one with its NEW-VIEW. */
import { mayAnswer } from '#protocols/shared/kit/answers.ts';
import { progressToEarlyEnd } from '#protocols/shared/kit/grown-timers.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { toBeSigned, type Signed } from '#protocols/shared/kit/signatures/signed.ts';
import { stopIfForked, rollBack } from './execution.ts';
import { acceptCheckpointProof } from '#protocols/shared/slots/checkpoints.ts';
import { markRequestsPending, resendToPrimary, unproposedRequests } from './clients.ts';
import { collectComplaint, complain } from './complaints.ts';
import {
  complaintsWrite,
  ownNewViewWrite,
  newViewWrite,
  prePrepareWrite,
  viewChangeWrite,
  viewWrite,
} from './durable.ts';
import type { ViewChangeReason } from './events.ts';
import {
  type Complaint,
  type NewView,
  nullDigest,
  type PreparedCertificate,
  type PrePrepare,
  type ViewChange,
  type ViewChangeMessage,
} from './messages.ts';
import { takeTurn } from '#protocols/shared/kit/turns.ts';
import { RequestPool } from '#protocols/shared/kit/requests/request-pool.ts';
import { advanceSlot, missingBatches, noteProposed, sendPrepare, sendToAll } from './ordering.ts';
import {
  batchOf,
  isActivePrimary,
  ensureSlot,
  slotsInOrder,
  type Pbft,
  type PbftState,
  timers,
} from './state.ts';
import { committedOutcome, otherVoters } from '#protocols/shared/slots/state.ts';
import {
  startNewViewTimer,
  cancelNewViewTimer,
  cancelRequestTimer,
  cancelTurnTimer,
  countTimeoutWithoutTurn,
  setShortTimer,
  shortTimeoutOf,
} from './pacemaker.ts';
import { isLarge, primaryOf } from './setting.ts';

/** A backup that has waited too long for a request asks for the next view (§4.4; P14). */
export function onRequestTimeout(pbft: Pbft): void {
  const { state } = pbft;
  const { awaitedRequest } = state;
  if (awaitedRequest === null) return;
  // A request that its client abandoned never executes, so it must not cause a view change. But its member has had its
  // turn. Otherwise an accomplice of the primary could keep the timer for itself, and hide the censorship of others.
  const isAbandoned = committedOutcome(pbft, awaitedRequest) !== null;
  if (isAbandoned) state.requests.delete(awaitedRequest);
  const isLate = state.isViewActive && !isAbandoned;
  if (isLate && state.setting.complaints) return complain(pbft, awaitedRequest);
  state.awaitedRequest = null;
  if (isLate) startViewChange(pbft, state.view + 1, 'request-late');
}

/** A backup treats a member that gets no turn like a request that is late. Our addition (P30). */
export function onTurnTimeout(pbft: Pbft): void {
  const passedOver = countTimeoutWithoutTurn(pbft);
  if (!passedOver) return;
  pbft.state.awaitedRequest = passedOver;
  onRequestTimeout(pbft);
}

/** Asks for yet another view if the NEW-VIEW has not come in time (§4.5.2; P19). */
export function onNewViewTimeout(pbft: Pbft): void {
  const { state } = pbft;
  if (!state.awaitsNewView) return;
  if (state.setting.complaints) return complain(pbft, 'new view');
  state.awaitsNewView = false;
  if (!state.isViewActive) startViewChange(pbft, state.view + 1, 'new-view-late');
}

/** Leaves the view once f + 1 replicas complain. Our addition (P24). */
export function onComplaint(pbft: Pbft, from: ReplicaId, complaint: Signed<Complaint>): void {
  const certificate = collectComplaint(pbft, from, complaint);
  if (certificate) startViewChange(pbft, complaint.body.view, 'complaints', certificate);
}

/** Joins a view change whose VIEW-CHANGE carries f + 1 complaints, even if some were withdrawn since (P25). */
export function joinOnComplaints(pbft: Pbft, { statement, complaints }: ViewChangeMessage): void {
  const { state, rules } = pbft;
  const { view } = statement.body;
  if (!complaints || view <= state.view) return;
  if (rules.isComplaintCertificate(complaints, view, state.setting)) {
    startViewChange(pbft, view, 'complaints', complaints);
  }
}

/** Leaves the view, and sends VIEW-CHANGE (§4.4; P14, P22). Until the new view begins, this replica casts no votes. */
function startViewChange(
  pbft: Pbft,
  view: number,
  reason: ViewChangeReason,
  certificate: PbftState['complaintCertificate'] = null,
): void {
  const { state, effects } = pbft;
  const { setting } = state;
  cancelRequestTimer(pbft);
  cancelTurnTimer(pbft);
  cancelNewViewTimer(pbft);
  rollBack(pbft);
  state.view = view;
  state.isViewActive = false;
  state.failedViewCount++;
  state.batchWait = 'none';
  for (const slot of state.slots.values()) slot.shownDigests.clear();
  state.ownViewChange = buildViewChange(view, pbft);
  state.overdueWait = null;
  state.complaintCertificate = certificate;
  const late = primaryOf(view - 1, setting);
  const primary = primaryOf(view, setting);
  effects.push({ type: 'note', note: { note: 'viewChangeStarted', view, primary, late, reason } });
  const writes = [viewWrite(view), viewChangeWrite(state.ownViewChange)];
  if (certificate) writes.push(complaintsWrite(certificate));
  effects.push({ type: 'persist', writes });
  if (certificate && isLarge(setting)) sendToPrimaryFirst(pbft, state.ownViewChange);
  else sendViewChange(pbft, state.ownViewChange);
  processViewChanges(pbft);
}

/**
 * After f + 1 complaints, the others usually leave the view by themselves, and only the next primary needs this
 * VIEW-CHANGE. The others get it if the NEW-VIEW does not come soon. Our addition (P28).
 */
function sendToPrimaryFirst({ state, context, effects }: Pbft, viewChange: ViewChange): void {
  const { self, view, setting } = state;
  const to = [...new Set([self, primaryOf(view, setting)])];
  const message = ownViewChangeMessage(state, toBeSigned(self, viewChange));
  effects.push({ type: 'send', to, message });
  const ticks = shortTimeoutOf(context.timing);
  effects.push({ type: 'setTimer', timer: timers.viewChange, ticksMin: ticks, ticksMax: ticks });
}

/** The NEW-VIEW has not come soon, so all get the VIEW-CHANGE, as in §4.4 (P28). */
export function onViewChangeTimeout(pbft: Pbft): void {
  const { ownViewChange } = pbft.state;
  if (ownViewChange) sendViewChange(pbft, ownViewChange);
}

function buildViewChange(view: number, { state, rules }: Pbft): ViewChange {
  const { n: stable, checkpoints } = state.stable;
  const prepared = rules.preparedToReport(state);
  return { kind: 'VIEW-CHANGE', view, stable, checkpoints, prepared };
}

/** Sends its own VIEW-CHANGE, unchanged every time (P22). */
export function sendViewChange(pbft: Pbft, viewChange: ViewChange): void {
  const { state } = pbft;
  sendToAll(pbft, ownViewChangeMessage(state, toBeSigned(state.self, viewChange)));
}

/** Builds this replica's VIEW-CHANGE message, with the complaints that caused it, if any (P25). */
export function ownViewChangeMessage(
  { complaintCertificate: complaints }: PbftState,
  statement: Signed<ViewChange>,
): ViewChangeMessage {
  return { type: 'VIEW-CHANGE', statement, ...(complaints && { complaints }) };
}

/**
 * Keeps a valid VIEW-CHANGE. With f + 1 of them this replica joins, and with a quorum the new primary begins its view
 * (§4.4, §4.5.2; P16 to P20). One for a view that has begun is answered with its NEW-VIEW (P22).
 */
export function onViewChange(pbft: Pbft, viewChange: Signed<ViewChange>): void {
  const { state, rules, effects } = pbft;
  const { body, signer } = viewChange;
  const { view } = body;
  if (hasReachedView(state, view)) {
    if (signer !== state.self) relayNewView(pbft, signer);
    return;
  }
  if (!rules.replacesViewChange(viewChange, state.viewChanges.get(signer), state.view)) return;
  const reason = rules.reasonToRefuseViewChange(viewChange, state.setting);
  if (reason !== null) {
    const note = { note: 'viewChangeRefused', from: signer, view, reason } as const;
    effects.push({ type: 'note', note });
    return;
  }
  state.viewChanges.set(signer, viewChange);
  const proof = rules.stableProof(body.checkpoints, state.setting);
  if (proof) acceptCheckpointProof(pbft, proof);
  processViewChanges(pbft);
}

/** Whether this replica has entered `view`, or is beyond it. */
function hasReachedView(state: PbftState, view: number): boolean {
  return view < state.view || (view === state.view && state.isViewActive);
}

/** About this many replicas respond when a peer lacks the NEW-VIEW. */
const newViewSenderCount = 3;

/**
 * Sends the NEW-VIEW to a replica that lacks it (P22). It is the largest message, and that replica asks all peers. So
 * the peers respond in rotation, and a silent one costs only another request.
 */
export function relayNewView(pbft: Pbft, to: ReplicaId): void {
  const { state, effects } = pbft;
  const { newView, isViewActive, setting } = state;
  if (!isViewActive || !newView) return;
  if (!mayAnswer(pbft, to, 'new view', limits.newViewsAnsweredMax)) return;
  const turns = Math.floor((setting.voters.length - 1) / newViewSenderCount);
  if (!takeTurn(state, 'new view', to, turns)) return;
  effects.push({ type: 'send', to: [to], message: { type: 'NEW-VIEW', statement: newView } });
}

/** Acts on the view changes collected so far. */
function processViewChanges(pbft: Pbft): void {
  const { state, rules } = pbft;
  if (state.stopReason !== null) return;
  const laterView = rules.viewToJoin(state.viewChanges.values(), state);
  if (laterView !== null) return startViewChange(pbft, laterView, 'others-move');
  if (state.isViewActive) return;
  if (rules.mustAwaitNewView(state.viewChanges.values(), state)) startNewViewTimer(pbft);
}

/**
 * Sends the NEW-VIEW if this replica is the new primary and has a quorum of view changes (P17). Called after every step,
 * since a batch or a checkpoint may be the last thing that it waits for (P32).
 */
export function sendNewViewIfReady(pbft: Pbft): void {
  const { state, rules, effects } = pbft;
  const { view, self, setting } = state;
  if (state.isViewActive || state.stopReason !== null) return;
  if (primaryOf(view, setting) !== self || state.newViewSentFor >= view) return;
  const anyQuorum = rules.newViewQuorum(state.viewChanges, view, setting);
  if (!anyQuorum) return;
  const viewChanges = quorumWithBatches(pbft) ?? (isBatchWaitOver(pbft) ? anyQuorum : null);
  if (!viewChanges) return awaitBatches(pbft);
  state.newViewSentFor = view;
  const body = newViewOf(pbft, view, viewChanges);
  effects.push({ type: 'persist', writes: [ownNewViewWrite(body)] });
  const slots = body.prePrepares.length;
  effects.push({ type: 'note', note: { note: 'newViewSaid', view, slots } });
  sendToAll(pbft, { type: 'NEW-VIEW', statement: toBeSigned(self, body) });
}

/**
 * A quorum of view changes whose batches the backups can get; `null` if there is none yet. Any quorum is safe (§4.5.1),
 * so a VIEW-CHANGE is left out while its batch is missing. The honest replicas alone are a quorum, and each hands over
 * the batches of its certificates. Our addition (P32).
 */
function quorumWithBatches(pbft: Pbft): NewView['viewChanges'] | null {
  const { state, rules } = pbft;
  const candidates = new Map(state.viewChanges);
  for (;;) {
    const quorum = rules.newViewQuorum(candidates, state.view, state.setting);
    if (!quorum) return null;
    const { slots } = rules.newViewPrePrepares(quorum);
    const owing = slots.flatMap(({ n, digest }) => requireBatch(pbft, n, digest));
    if (owing.length === 0) return quorum;
    for (const signer of owing) candidates.delete(signer);
  }
}

/**
 * Keeps a batch for the NEW-VIEW, or asks for it if it is missing. Returns the replicas that have shown its certificate
 * and still owe the batch (P32).
 */
function requireBatch({ state, rules, effects }: Pbft, n: number, digest: string): ReplicaId[] {
  const shown = new Map<ReplicaId, PreparedCertificate>();
  for (const [signer, { body }] of state.viewChanges) {
    const certificate = body.prepared.find(({ prePrepare }) => prePrepare.body.n === n);
    if (body.view === state.view && certificate?.prePrepare.body.digest === digest)
      shown.set(signer, certificate);
  }
  if (digest === nullDigest || rules.isBatchSurelyKept(n, [...shown.values()], state)) return [];
  const signers = [...shown.keys()];
  // The VIEW-CHANGE has proven a checkpoint, so a state transfer will move the window.
  if (!rules.isInWindow(n, state)) return signers;

  const slot = ensureSlot(state, n);
  const unasked = signers.filter((id) => id !== state.self && slot.shownDigests.get(id) !== digest);
  for (const signer of signers) slot.shownDigests.set(signer, digest);
  if (slot.batches.has(digest)) return [];
  if (unasked.length > 0)
    effects.push({ type: 'send', to: unasked, message: { type: 'FETCH-BATCH', n, digest } });
  return signers;
}

/** Begins the new primary's wait for missing batches, or for view changes that need none (P32). */
function awaitBatches(pbft: Pbft): void {
  const { state } = pbft;
  if (state.batchWait !== 'none') return;
  state.batchWait = 'running';
  setShortTimer(pbft, timers.batches);
  // Liars may have shown their complaints to only some, and the rest must leave the view now (P28).
  if (isLarge(state.setting) && state.ownViewChange) sendViewChange(pbft, state.ownViewChange);
}

/**
 * Whether the backups will soon give up this view, also if their grown timers end early (K28). Its primary then takes any
 * quorum: they may still get the batches (P32).
 */
function isBatchWaitOver(pbft: Pbft): boolean {
  const { batchWait } = pbft.state;
  return batchWait === 'over' || (batchWait === 'running' && progressToEarlyEnd(pbft) >= 1 / 2);
}

/** Ends the new primary's wait for batches. Our addition (P32). */
export function onBatchesTimeout({ state }: Pbft): void {
  if (state.batchWait === 'running') state.batchWait = 'over';
}

/** Builds ⟨NEW-VIEW, v, V, O⟩: computes the pre-prepares O from the view changes V. */
export function newViewOf(
  { state, rules }: Pbft,
  view: number,
  viewChanges: NewView['viewChanges'],
): NewView {
  const prePrepares = rules
    .newViewPrePrepares(viewChanges)
    .slots.map(({ n, digest }) =>
      toBeSigned<PrePrepare>(state.self, { kind: 'PRE-PREPARE', view, n, digest }),
    );
  return { kind: 'NEW-VIEW', view, viewChanges, prePrepares };
}

// Entering a view (§4.4): slots that the NEW-VIEW proposes again are prepared and committed again, but execute once.

/**
 * Enters a view if its NEW-VIEW follows from a quorum of valid view changes (§4.4; P18). A replica may skip views: the
 * quorum proves that the others agreed on this one.
 */
export function onNewView(pbft: Pbft, newView: Signed<NewView>): void {
  const { state, rules, effects } = pbft;
  const { body, signer } = newView;
  const { view } = body;
  if (hasReachedView(state, view)) return;
  const reason = rules.reasonToRefuseNewView(newView, state.setting);
  if (reason !== null) {
    const note = { note: 'newViewRefused', from: signer, view, reason } as const;
    effects.push({ type: 'note', note });
    return;
  }
  enterView(pbft, newView);
}

/** Enters the view, and prepares the slots that the NEW-VIEW proposes again. */
function enterView(pbft: Pbft, newView: Signed<NewView>): void {
  const { state, rules, effects } = pbft;
  const { view, viewChanges, prePrepares } = newView.body;
  cancelRequestTimer(pbft);
  cancelTurnTimer(pbft);
  cancelNewViewTimer(pbft);
  rollBack(pbft);
  state.view = view;
  state.isViewActive = true;
  state.newView = newView;
  state.ownViewChange = null;
  state.complaintCertificate = null;
  for (const [signer, { body }] of state.viewChanges) {
    if (body.view <= view) state.viewChanges.delete(signer);
  }
  effects.push({ type: 'persist', writes: [viewWrite(view), newViewWrite(newView)] });
  dropEarlierViews(pbft);
  const primary = primaryOf(view, state.setting);
  effects.push({
    type: 'note',
    note: { note: 'viewEntered', view, primary, leads: isActivePrimary(state) },
  });
  const { stableCheckpoint } = rules.newViewPrePrepares(viewChanges);
  state.newViewStableSlot = stableCheckpoint?.n ?? 0;
  // The checkpoint that the NEW-VIEW proves counts here too, and may move the window (P17).
  if (stableCheckpoint) acceptCheckpointProof(pbft, stableCheckpoint);
  prepareNewViewSlots(pbft);
  state.lastProposedSlot = Math.max(state.newViewStableSlot, prePrepares.at(-1)?.body.n ?? 0);
  requeueRequests(pbft);
}

/** Drops votes and pre-prepares of earlier views. Their certificates are kept (P15). */
function dropEarlierViews({ state, rules }: Pbft): void {
  const { view } = state;
  for (const slot of state.slots.values()) {
    if (slot.prePrepare && slot.prePrepare.body.view < view) slot.prePrepare = null;
    slot.shownDigests.clear();
    for (const votes of [slot.prepares, slot.commits]) {
      for (const [signer, { body }] of votes) {
        if (body.view < view) votes.delete(signer);
      }
    }
    slot.preparedCertificate = rules.preparedAfterNewView(slot.preparedCertificate);
  }
}

/**
 * Accepts the pre-prepares of the NEW-VIEW that the window has reached (P18). The window of a lagging replica may end
 * before the last one, so it takes the rest as it catches up.
 */
export function prepareNewViewSlots(pbft: Pbft): void {
  const { state, rules } = pbft;
  if (!state.isViewActive || !state.newView) return;
  for (const prePrepare of state.newView.body.prePrepares) {
    const { n } = prePrepare.body;
    if (state.stopReason !== null) return;
    if (rules.isInWindow(n, state) && !state.slots.get(n)?.prePrepare)
      prepareInNewView(pbft, prePrepare);
  }
}

/** Handles one pre-prepare of a NEW-VIEW. The others may need votes even for slots that have executed here. */
function prepareInNewView(pbft: Pbft, prePrepare: Signed<PrePrepare>): void {
  const { state, effects } = pbft;
  const { n, digest } = prePrepare.body;
  const slot = ensureSlot(state, n);
  if (stopIfForked(pbft, slot, prePrepare.body)) return;
  slot.prePrepare = prePrepare;
  effects.push({ type: 'persist', writes: [prePrepareWrite(prePrepare)] });
  const batch = batchOf(slot, digest);
  if (prePrepare.signer === state.self) noteProposed(pbft, prePrepare.body, batch);
  if (!batch) {
    const message = { type: 'FETCH-BATCH', n, digest } as const;
    effects.push({ type: 'send', to: otherVoters(state), message });
    return;
  }
  markRequestsPending(pbft, n, batch);
  sendPrepare(pbft, prePrepare.body);
  advanceSlot(pbft, slot);
}

/** Asks the others again for batches that this replica still lacks (P18). */
export function fetchMissingBatches({ state, effects }: Pbft): void {
  for (const slot of slotsInOrder(state)) {
    for (const digest of missingBatches(slot)) {
      const message = { type: 'FETCH-BATCH', n: slot.n, digest } as const;
      effects.push({ type: 'send', to: otherVoters(state), message });
    }
  }
}

/** Resubmits pending requests that no open slot holds: the primary queues them, and a backup sends it the first ones. */
export function requeueRequests(pbft: Pbft): void {
  const { state } = pbft;
  state.proposalQueue = new RequestPool();
  if (!isActivePrimary(state)) return resendToPrimary(pbft);
  for (const request of unproposedRequests(state))
    state.proposalQueue.add(request, pbft.context.service);
}
