/** The entry points of the slot layer: recovery at the start, and the dispatch of its messages. */
import { recordResponder } from '#protocols/shared/kit/grown-timers.ts';
import { runLookupWithinQuota } from '#protocols/shared/kit/answers.ts';
import { corruptionError } from '#protocols/shared/kit/corruption.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { onCheckpoint, sendCheckpoint } from './checkpoints.ts';
import { onForwardedRequests } from './clients.ts';
import type { StoredSlotState } from './durable.ts';
import { restoreState, snapshotFromChunks } from './execution.ts';
import { onFetch, onFetchDecided } from './serving.ts';
import type { SlotMessage } from './messages.ts';
import { endResend } from './resending.ts';
import { type SlotsCore, newHistorySegment } from './state.ts';
import { onAhead, onProbe, onStableProof, onStateOffer, onStateChunk } from './transfer.ts';

/** Hands a message of the layer to its handler: requests (PBFT §4.1), checkpoints (§4.3) and state transfer. */
export function onSlotMessage(core: SlotsCore, from: ReplicaId, message: SlotMessage): void {
  switch (message.type) {
    case 'REQUEST':
      return onForwardedRequests(core, message.requests);
    case 'CHECKPOINT':
      return onCheckpoint(core, message.statement);
    case 'STABLE':
      return noteIfBadProof(core, from, onStableProof(core, message.checkpoints));
    case 'AHEAD':
      return onAhead(core, from, message.executed);
    case 'FETCH-DECIDED':
      return runLookupWithinQuota(core, from, () => onFetchDecided(core, from, message));
    case 'PROBE':
      recordResponder(core, from, message);
      endResend(core, from, message);
      return onProbe(core, from, message);
    case 'STATE':
      return onStateOffer(core, from, message);
    case 'FETCH':
      return onFetch(core, from, message);
    case 'DATA':
      return onStateChunk(core, from, message);
  }
}

/** Tells the screens if the proof that `from` has sent is not valid. */
export function noteIfBadProof({ effects }: SlotsCore, from: ReplicaId, isProof: boolean): void {
  if (!isProof) effects.push({ type: 'note', note: { note: 'proofRefused', from } });
}

/** Goes on from the stable checkpoint on the disk. `false` if its state is corrupt. */
export function loadStableCheckpoint(
  core: SlotsCore,
  { stableCheckpoint, chunks }: StoredSlotState,
): boolean {
  const { state, rules, effects } = core;
  if (!stableCheckpoint) return true;
  const snapshot = snapshotFromChunks(stableCheckpoint.n, chunks, rules);
  if (snapshot.digest !== stableCheckpoint.digest || !restoreState(core, snapshot)) return false;
  state.stable = stableCheckpoint;
  state.stableSnapshot = snapshot;
  state.historySegments = [newHistorySegment(stableCheckpoint)];
  effects.push({
    type: 'note',
    note: { note: 'stateInstalled', n: stableCheckpoint.n, from: null },
  });
  return true;
}

/**
 * Resends the replica's own checkpoints after a restart. Returns `false` if it had stopped signing, which is final. Call it
 * once {@link loadStableCheckpoint} has succeeded.
 */
export function resumeSigning(core: SlotsCore, stored: StoredSlotState): boolean {
  // A disk of release 0.6.0 may call a valid state damaged. If the state loads, that stop is void.
  const hasLoadedAfterAll =
    stored.stableCheckpoint !== null && stored.stopReason === corruptionError('stable');
  if (stored.stopReason !== null && !hasLoadedAfterAll) {
    core.state.stopReason = stored.stopReason;
    core.effects.push({
      type: 'note',
      note: { note: 'assumptionBroken', text: stored.stopReason },
    });
    return false;
  }
  for (const checkpoint of stored.ownCheckpoints) sendCheckpoint(core, checkpoint);
  return true;
}
