/** The entry points of the slot layer: recovery at the start, and the dispatch of its messages. */
import { answerFromHistory } from '#protocols/shared/kit/answers.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { onCheckpoint, sendCheckpoint } from './checkpoints.ts';
import { onForwardedRequests } from './clients.ts';
import type { StoredSlotState } from './durable.ts';
import { restoreState, snapshotFrom } from './execution.ts';
import { onFetch, onFetchDecided } from './serving.ts';
import type { SlotMessage } from './messages.ts';
import { endResend } from './resending.ts';
import { type SlotsCore, segmentFrom } from './state.ts';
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
      return answerFromHistory(core, from, () => onFetchDecided(core, from, message));
    case 'PROBE':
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
  { stable, chunks }: StoredSlotState,
): boolean {
  const { state, rules, effects } = core;
  if (!stable) return true;
  const snapshot = snapshotFrom(stable.n, chunks, rules);
  if (snapshot.digest !== stable.digest || !restoreState(core, snapshot)) return false;
  state.stable = stable;
  state.stableSnapshot = snapshot;
  state.past = [segmentFrom(stable)];
  effects.push({ type: 'note', note: { note: 'stateInstalled', n: stable.n, from: null } });
  return true;
}

/** Resends the replica's own checkpoints after a restart. Returns `false` if it had stopped signing, which is final. */
export function resumeSigning(core: SlotsCore, stored: StoredSlotState): boolean {
  core.state.stopped = stored.stopped;
  if (stored.stopped !== null) {
    core.effects.push({ type: 'note', note: { note: 'assumptionBroken', text: stored.stopped } });
    return false;
  }
  for (const checkpoint of stored.checkpoints) sendCheckpoint(core, checkpoint);
  return true;
}
