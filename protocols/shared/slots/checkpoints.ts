/** Checkpoints (§4.3) are taken every K slots. With a quorum they are stable, and replace everything before them. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { MessageRelevance } from '#protocols/shared/contract/protocol.ts';
import { bytesOfText, listBytesMax } from '#protocols/shared/kit/requests/batches.ts';
import { toBeSigned, type Signed } from '#protocols/shared/kit/signatures/signed.ts';
import { checkpointWrite, stableCheckpointWrites } from './durable.ts';
import { historyDigestOf, snapshotOf } from './execution.ts';
import type { Checkpoint } from './messages.ts';
import { isNear } from './rules.ts';
import { quorumOf, weakQuorumOf } from './setting.ts';
import {
  type CheckpointProof,
  type SlotsCore,
  type SlotState,
  type Snapshot,
  stopSigning,
  newHistorySegment,
} from './state.ts';

/** After every K-th slot, takes a checkpoint and sends its digest to all (§4.3; P11). */
export function checkpointIfDue(core: SlotsCore): void {
  const { state, context, rules, effects } = core;
  const n = state.executed;
  if (!rules.isCheckpointDue(n, state.setting)) return;
  const at = { index: state.executedCount, history: historyDigestOf(state) };
  const snapshot = snapshotOf(n, at, context.service, rules);
  state.snapshots.set(n, snapshot);
  const body: Checkpoint = { kind: 'CHECKPOINT', n, digest: snapshot.digest };
  effects.push({ type: 'persist', writes: [checkpointWrite(body)] });
  sendCheckpoint(core, body);
  if (state.provenCheckpoint && state.provenCheckpoint.n <= n)
    acceptCheckpointProof(core, state.provenCheckpoint);
  else tryProveCheckpoint(core, n);
}

/** Sends its own CHECKPOINT to all, itself included: it counts once it comes back signed (§4.3; K4). */
export function sendCheckpoint({ state, effects }: SlotsCore, body: Checkpoint): void {
  const statement = toBeSigned(state.self, body);
  effects.push({
    type: 'send',
    to: state.setting.voters,
    message: { type: 'CHECKPOINT', statement },
  });
}

/** Keeps a CHECKPOINT until 2f + 1 of them agree, which proves it (PBFT §4.3; P11). */
export function onCheckpoint(core: SlotsCore, checkpoint: Signed<Checkpoint>): void {
  const { state } = core;
  const { signer } = checkpoint;
  const { n } = checkpoint.body;
  if (!state.setting.voters.includes(signer)) return;
  recordPeerCheckpoint(state, signer, n);
  recordCheckpoint(state, checkpoint);
  tryProveCheckpoint(core, n);
}

/** Records that peer `id` claims checkpoint `n`. A peer that overstates it only loses help in catching up. */
export function recordPeerCheckpoint(state: SlotState, id: ReplicaId, n: number): void {
  state.peerCheckpoints.set(id, Math.max(n, state.peerCheckpoints.get(id) ?? 0));
  pruneDecisions(state);
}

/** Keeps a signer's first CHECKPOINT for each slot near the window, and only its highest beyond, to bound memory (K11). */
export function recordCheckpoint(state: SlotState, checkpoint: Signed<Checkpoint>): void {
  const { checkpoints, stable, setting } = state;
  const { n } = checkpoint.body;
  const bySlot = checkpoints.get(checkpoint.signer) ?? new Map<number, Signed<Checkpoint>>();
  checkpoints.set(checkpoint.signer, bySlot);
  if (n <= stable.n) return;
  if (n % setting.checkpointEvery !== 0) return;
  if (bySlot.has(n)) return;
  if (!isNear(n, state)) {
    const farSlots = [...bySlot.keys()].filter((other) => !isNear(other, state));
    if (farSlots.some((other) => other > n)) return;
    for (const other of farSlots) bySlot.delete(other);
  }
  bySlot.set(n, checkpoint);
}

/** Checks whether a quorum signed the same checkpoint for slot `n`. */
function tryProveCheckpoint(core: SlotsCore, n: number): void {
  const { state, rules } = core;
  const byDigest = new Map<string, Signed<Checkpoint>[]>();
  for (const voter of state.setting.voters) {
    const checkpoint = state.checkpoints.get(voter)?.get(n);
    if (!checkpoint) continue;
    const { digest } = checkpoint.body;
    const matching = byDigest.get(digest) ?? [];
    byDigest.set(digest, matching);
    matching.push(checkpoint);
  }
  for (const matching of byDigest.values()) {
    const proof = rules.stableProof(matching, state.setting);
    if (proof) return acceptCheckpointProof(core, proof);
  }
}

/**
 * Makes a proven checkpoint stable if this replica has executed its slot (§4.3; P11). Otherwise the replica is behind,
 * and keeps the proof for a state transfer (P12).
 */
export function acceptCheckpointProof(core: SlotsCore, proof: CheckpointProof): void {
  const { state } = core;
  if (proof.n <= state.stable.n) return;
  if (proof.n > state.executed) {
    if (proof.n > (state.provenCheckpoint?.n ?? 0)) state.provenCheckpoint = proof;
    return;
  }
  const own = state.snapshots.get(proof.n);
  if (own?.digest === proof.digest) return makeStable(core, proof, own);
  stopSigning(core, `a quorum has another state after slot ${proof.n}`);
}

/** Makes the proven checkpoint the low water mark h, and deletes the slots and checkpoints up to it (§4.3; P11). */
export function makeStable(core: SlotsCore, proof: CheckpointProof, snapshot: Snapshot): void {
  const { state, ordering, effects } = core;
  const { n } = proof;
  retainDecisions(core, proof, snapshot);
  state.stable = proof;
  state.stableSnapshot = snapshot;
  ordering.discardUpTo(n);
  for (const key of state.snapshots.keys()) if (key <= n) state.snapshots.delete(key);
  for (const bySlot of state.checkpoints.values()) {
    for (const key of bySlot.keys()) if (key <= n) bySlot.delete(key);
  }
  if (state.provenCheckpoint && state.provenCheckpoint.n <= n) state.provenCheckpoint = null;
  pruneDecisions(state);
  effects.push({
    type: 'persist',
    writes: stableCheckpointWrites(proof, snapshot, ordering.slotKeyPrefixes),
  });
  effects.push({ type: 'note', note: { note: 'checkpointStable', n } });
}

/** Whether this replica waits for checkpoints of the others, or for their state. */
export function awaitsCheckpoint(state: SlotState): boolean {
  return state.provenCheckpoint !== null || state.snapshots.size > 0 || hasFallenBehind(state);
}

/** f + 1 others, so at least one honest one, have executed slots beyond this replica's window (P12). */
function hasFallenBehind({ checkpoints, stable, setting }: SlotState): boolean {
  let farSlots = 0;
  for (const bySlot of checkpoints.values()) {
    if ([...bySlot.keys()].some((n) => n > stable.n + setting.window)) farSlots++;
  }
  return farSlots >= weakQuorumOf(setting);
}

/**
 * Whether a CHECKPOINT needs verifying: only until a quorum is reached, in which this replica counts once it has executed
 * the slot (P11). One that is far ahead always does, since it may show that this replica lags (P12).
 */
export function relevanceOfCheckpoint(
  state: SlotState,
  { body, signer }: Signed<Checkpoint>,
): MessageRelevance {
  const { setting, stable, executed, checkpoints, self } = state;
  const { n, digest } = body;
  if (!setting.voters.includes(signer)) return 'needed';
  if (n <= stable.n) return 'settled';
  if (!isNear(n, state)) return 'needed';
  let bySlot = executed >= n ? 1 : 0;
  for (const [id, own] of checkpoints) {
    if (id !== self && own.get(n)?.body.digest === digest) bySlot++;
  }
  return { tallyKey: `CHECKPOINT ${n} ${digest}`, votesNeeded: quorumOf(setting) - bySlot };
}

// A replica keeps offered states and the decisions after them for others that are behind (P12). Catching up takes time, and
// the others go on meanwhile. So a state and the decisions after it are kept until twice the size of a state has been
// decided since. A replica that fetches faster than people write can then catch up.

// At most two segments of history are kept. The older one stays available until the newer one is full.

/** Keeps the decisions up to `proof`, just before it becomes the stable checkpoint and its slots are deleted. */
function retainDecisions(core: SlotsCore, proof: CheckpointProof, snapshot: Snapshot): void {
  const { state, ordering } = core;
  const [first, last = first] = state.historySegments;
  for (let n = state.stable.n + 1; n <= proof.n; n++) {
    const decided = ordering.decisionAt(n);
    if (!decided) continue;
    last.decisions.set(n, decided);
    last.sizeBytes += ordering.decisionBytes(decided);
  }
  last.checkpointProofs.set(proof.n, proof);
  const bytesMax = Math.max(listBytesMax, bytesOfText(snapshot.chunks));
  if (last.sizeBytes < bytesMax) return;
  state.historySegments = [last, newHistorySegment(proof)];
}

/** Deletes old decisions once every other replica has reached the stable checkpoint, and the states that are of no use. */
function pruneDecisions(state: SlotState): void {
  const { self, setting, historySegments, peerCheckpoints, stable, offeredStates } = state;
  const isBehind = (id: ReplicaId): boolean =>
    id !== self && (peerCheckpoints.get(id) ?? 0) < stable.n;
  if (historySegments[0].baseCheckpoint !== stable && !setting.voters.some(isBehind))
    state.historySegments = [newHistorySegment(stable)];
  for (const [id, { proof }] of offeredStates) {
    if (
      proof.n < state.historySegments[0].baseCheckpoint.n ||
      proof.n <= (peerCheckpoints.get(id) ?? 0)
    )
      offeredStates.delete(id);
  }
}
