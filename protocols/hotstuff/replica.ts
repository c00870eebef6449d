/** One HotStuff replica: hands each event to its handler and returns the effects. */
import { recordResponder, watchGrownTimers } from '#protocols/shared/kit/grown-timers.ts';
import { runLookupWithinQuota } from '#protocols/shared/kit/answers.ts';
import type { ReplicaContext } from '#protocols/shared/contract/protocol.ts';
import type { DurableState, Event, Replica } from '#protocols/shared/contract/replica.ts';
import { onProbeTimeout } from '#protocols/shared/kit/probes.ts';
import {
  addBlock,
  learnCertificate,
  onAggregateResult,
  onNewView,
  onPhaseMessage,
  onProposal,
  onVote,
  proposeIfDue,
  resumeProposal,
  sendNewView,
  sendProposal,
  sendVote,
} from './ordering.ts';
import { makeStable, stopSigning } from './execution.ts';
import {
  onBlocks,
  onFetch,
  onFetchState,
  onFetchTimeout,
  onProbe,
  onStable,
  onStateData,
  onChunkDigests,
  restoreState,
  updateFetch,
} from './catching-up.ts';
import { onRequest, addPendingRequests } from './clients.ts';
import { recover, type RecoveredState } from './durable.ts';
import type { HotStuffNote } from './events.ts';
import { clearSuspicion } from './linear-view-change.ts';
import type { HotStuffMessage } from './messages.ts';
import {
  announceViewEnd,
  broadcastSync,
  broadcastTimeout,
  recordPeerView,
  onLaggardsTimeout,
  onSync,
  onTimeoutMessage,
  onViewTimeout,
  processTimeouts,
  updateLaggardTimer,
  updateViewTimer,
} from './pacemaker.ts';
import { type HotStuffOptions, optionsOf, settingOf } from './setting.ts';
import type { Rules } from './rules.ts';
import {
  lastEndedView,
  type HotStuff,
  type HotStuffState,
  initialState,
  note,
  timers,
} from './state.ts';

type ReceiveEvent = Extract<Event<HotStuffMessage>, { type: 'receive' }>;

/** Creates a replica. `rules` select the variant of HotStuff, and `options` override the switches. */
export function createReplica(
  context: ReplicaContext,
  rules: Rules,
  options: Partial<HotStuffOptions> = {},
): Replica<HotStuffMessage, HotStuffState, HotStuffNote> {
  const { voters, switches } = context;
  const state = initialState(context, settingOf(voters, { ...optionsOf(switches), ...options }));
  // The rules are copied, because in a bundle each access to a module's namespace calls a getter.
  const hotStuff: HotStuff = { state, context, rules: { ...rules }, effects: [] };
  let hasStarted = false;
  return {
    state,
    step(event) {
      hotStuff.effects = [];
      if (hasStarted === (event.type === 'start')) throw new Error('start comes first, and once');
      hasStarted = true;
      if (event.type === 'unverified') {
        // A vote that came too late to count still shows how far its sender is. It has no other effect.
        const { from, message } = event;
        if (message.type === 'VOTE') recordPeerView(hotStuff, from, message.statement.body.view);
        return hotStuff.effects;
      }
      handleEvent(hotStuff, event);
      resumeProposal(hotStuff);
      processTimeouts(hotStuff);
      updateFetch(hotStuff);
      sendNewView(hotStuff);
      proposeIfDue(hotStuff);
      announceViewEnd(hotStuff);
      updateViewTimer(hotStuff);
      updateLaggardTimer(hotStuff);
      watchGrownTimers(hotStuff, event, [timers.view]);
      return hotStuff.effects;
    },
  };
}

function handleEvent(
  hotStuff: HotStuff,
  event: Exclude<Event<HotStuffMessage>, { type: 'unverified' }>,
): void {
  switch (event.type) {
    case 'start':
      return onStart(hotStuff, event.durable);
    case 'receive':
      return onReceive(hotStuff, event);
    case 'timeout':
      return onTimeout(hotStuff, event.timer);
    case 'wake':
      return onWake(hotStuff);
    case 'request':
      return onRequest(hotStuff, event.requests);
    case 'answer':
      return onAggregateResult(hotStuff, event.answer);
    case 'operate':
      note(hotStuff, { note: 'operationRefused', operation: event.operation.type });
  }
}

/** Dispatches a timeout: the view timer of the paper (Algorithm 2, nextView), or our timers for catching up. */
function onTimeout(hotStuff: HotStuff, timer: string): void {
  const { state } = hotStuff;
  if (state.stopped !== null) return;
  switch (timer) {
    case timers.view:
      if (state.viewTimerFor === null) return;
      state.viewTimerFor = null;
      return onViewTimeout(hotStuff);
    case timers.probe:
      return onProbeTimeout(hotStuff, hotStuff.state.peerRotation);
    case timers.fetch:
      return onFetchTimeout(hotStuff);
    case timers.laggards:
      return onLaggardsTimeout(hotStuff);
    case timers.answers:
      return state.answered.clear();
  }
}

/**
 * Dispatches a message to its handler (Algorithms 2 and 4, the pacemaker, and catching up). A statement counts for its
 * signer, whoever delivers it: the host has checked the signature (K9).
 */
function onReceive(hotStuff: HotStuff, { from, message }: ReceiveEvent): void {
  if (hotStuff.state.stopped !== null) return;
  clearSuspicion(hotStuff, from, message);
  switch (message.type) {
    case 'PROPOSAL':
      return onProposal(hotStuff, message);
    case 'PRE-COMMIT':
    case 'COMMIT':
    case 'DECIDE':
      return onPhaseMessage(hotStuff, from, message);
    case 'NEW-VIEW':
      return onNewView(hotStuff, from, message);
    case 'VOTE':
      recordPeerView(hotStuff, message.statement.signer, message.statement.body.view);
      return onVote(hotStuff, message.statement);
    case 'TIMEOUT':
      return onTimeoutMessage(hotStuff, from, message);
    case 'SYNC':
      return onSync(hotStuff, from, message);
    case 'HEARD':
      // The runtime checks this message for equivocation. The core ignores it.
      return;
    case 'REQUEST':
      return addPendingRequests(hotStuff, message.requests);
    case 'FETCH':
      return runLookupWithinQuota(hotStuff, from, () => onFetch(hotStuff, from, message));
    case 'PROBE':
      recordResponder(hotStuff, from, message);
      return onProbe(hotStuff, from, message);
    case 'BLOCKS':
      return onBlocks(hotStuff, from, message);
    case 'STABLE':
      return onStable(hotStuff, from, message);
    case 'FETCH-STATE':
      return onFetchState(hotStuff, from, message);
    case 'STATE':
      return onChunkDigests(hotStuff, from, message);
    case 'DATA':
      return onStateData(hotStuff, from, message);
  }
}

/**
 * Recovers from the disk after a crash, and repeats every statement that is still current, unchanged. Our addition: the
 * paper's replicas never restart (C11).
 */
function onStart(hotStuff: HotStuff, durable: DurableState): void {
  const { state } = hotStuff;
  if (durable.size === 0) return;
  const recovered = recover(durable);
  if (!recovered.ok) return stopSigning(hotStuff, recovered.error);
  const damagedState = 'stable: not the state that a quorum vouched for';
  if (!restoreCheckpoint(hotStuff, recovered)) return stopSigning(hotStuff, damagedState);
  restoreTree(hotStuff, recovered);
  note(hotStuff, { note: 'recovered', view: state.view, blocks: recovered.blocks.length });
  // A disk of release 0.6.0 may call a valid state damaged. If the state loads, that stop is void.
  const hasLoadedAfterAll =
    recovered.stableCheckpoint !== null && recovered.stopReason === damagedState;
  if (recovered.stopReason !== null && !hasLoadedAfterAll) {
    state.stopped = recovered.stopReason;
    return note(hotStuff, { note: 'assumptionBroken', text: recovered.stopReason });
  }
  resendStatements(hotStuff, recovered);
  broadcastSync(hotStuff);
}

/** Restores the stable checkpoint. Returns `false` if the state on disk does not match its certified digest. */
function restoreCheckpoint(hotStuff: HotStuff, { stableCheckpoint }: RecoveredState): boolean {
  if (!stableCheckpoint) return true;
  if (!hotStuff.rules.matchesCheckpoint(stableCheckpoint.snapshot.chunkDigests, stableCheckpoint))
    return false;
  makeStable(hotStuff, stableCheckpoint);
  return restoreState(hotStuff, stableCheckpoint.snapshot);
}

/** Restores the vote, the lock and the view, and rebuilds the tree. That executes the committed blocks again. */
function restoreTree(hotStuff: HotStuff, { safetyRecord, proposal, blocks }: RecoveredState): void {
  const { state } = hotStuff;
  if (safetyRecord) {
    state.lastVotedView = safetyRecord.lastVoted;
    state.lastVote = safetyRecord.vote;
    state.lock = safetyRecord.lock;
    state.lastTimeout = safetyRecord.timeout;
    state.highTC = safetyRecord.highTC;
    state.view = lastEndedView(safetyRecord) + 1;
  }
  for (const { block, digest } of blocks) {
    const parent = state.nodes.get(block.justify.block);
    if (parent) addBlock(hotStuff, block, { parent, digest });
    learnCertificate(hotStuff, block.justify);
  }
  if (safetyRecord?.decided) learnCertificate(hotStuff, safetyRecord.decided);
  if (safetyRecord) learnCertificate(hotStuff, safetyRecord.highQC);
  state.proposedView = proposal?.view ?? 0;
}

/** After a restart, resends this replica's last proposal, vote and timeout, if they are still current. */
function resendStatements(hotStuff: HotStuff, { proposal }: RecoveredState): void {
  const { state } = hotStuff;
  const { view, lastVote, lastTimeout, nodes } = state;
  const block = proposal && nodes.get(proposal.block)?.block;
  if (block && proposal.view === view) sendProposal(hotStuff, proposal, block);
  const votedBlock = lastVote && nodes.get(lastVote.block);
  if (votedBlock && lastVote.view >= view - 1) sendVote(hotStuff, lastVote, votedBlock);
  if (lastTimeout?.view === view) broadcastTimeout(hotStuff, lastTimeout);
}

/** After the tab has slept, restarts the timers and asks the peers for missed certificates. Our addition (K13). */
function onWake(hotStuff: HotStuff): void {
  const { state } = hotStuff;
  if (state.stopped !== null) return;
  state.viewTimerFor = null;
  state.isLaggardTimerSet = false;
  state.answered.clear();
  onFetchTimeout(hotStuff);
  broadcastSync(hotStuff);
}
