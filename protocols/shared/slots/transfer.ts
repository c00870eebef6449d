/**
 * A replica that is behind asks the others in turn for the missing decisions (`kit/peer-rotation.ts`; P12). If these are
 * deleted or larger than the state, it is offered a state instead, and fetches that in chunks from all
 * (`kit/downloads.ts`). Then it asks for the decisions after that state.
 */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { mayAnswer } from '#protocols/shared/kit/answers.ts';
import type { ChunkedState } from '#protocols/shared/kit/certified-state.ts';
import {
  admitOffer,
  retryChunks,
  downloadProgress,
  dropDownloadsUpTo,
  fastestSource,
  hasDelivered,
  isFetching,
  areDownloadsIdle,
  emptyDownloads,
  type ChunkRequest,
  acceptOffer,
  acceptChunk,
} from '#protocols/shared/kit/downloads.ts';
import {
  backOff,
  recordAnswerSize,
  endRotation,
  extendTurn,
  peerAfter,
  startTurn,
} from '#protocols/shared/kit/peer-rotation.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import { startProbing, type Probe, handleProbe } from '#protocols/shared/kit/probes.ts';
import { recordCheckpoint, acceptCheckpointProof, makeStable } from './checkpoints.ts';
import { restoreState } from './execution.ts';
import type { Checkpoint, SlotMessage, StateChunk } from './messages.ts';
import { quorumOf, weakQuorumOf } from './setting.ts';
import {
  type CheckpointProof,
  type SlotsCore,
  otherVoters,
  type SlotState,
  newHistorySegment,
  type StateTransfer,
} from './state.ts';

/**
 * Learns a stable checkpoint from its proof, and catches up if it is behind (PBFT §4.3; P12). Returns whether the proof
 * is valid.
 */
export function onStableProof(
  core: SlotsCore,
  checkpoints: readonly Signed<Checkpoint>[],
): boolean {
  const { state, rules } = core;
  const proof = rules.stableProof(checkpoints, state.setting);
  if (!proof) return false;
  if (proof.n <= state.stable.n) return true;
  // The proof may arrive before this replica executed the slot. It replaces earlier checkpoints of its signers.
  for (const checkpoint of checkpoints) {
    state.checkpoints.get(checkpoint.signer)?.delete(proof.n);
    recordCheckpoint(state, checkpoint);
  }
  acceptCheckpointProof(core, proof);
  // The proof came in reply to a STATUS, so no peer will resend the slots below it.
  catchUp(core);
  return true;
}

/** Called after every step. Begins a transfer if a proven checkpoint is beyond the buffered votes, or ends a finished one. */
export function updateTransfer(core: SlotsCore): void {
  const { state, rules } = core;
  const { provenCheckpoint, transfer, executed } = state;
  if (state.stopReason !== null) return;
  if (!transfer) {
    if (provenCheckpoint && !rules.isNear(provenCheckpoint.n, state)) catchUp(core);
    return;
  }
  dropDownloadsUpTo(transfer.downloads, executed);
  for (const [id, n] of transfer.peersAhead) if (n <= executed) transfer.peersAhead.delete(id);
  // During a reply, wait for its closing AHEAD: the peer may have executed more slots.
  if (transfer.receivedSize === 0) endIfCaughtUp(core, transfer);
}

/** Ends the transfer if nobody is known to be ahead. Returns whether it did. */
function endIfCaughtUp(core: SlotsCore, { peersAhead }: StateTransfer): boolean {
  const { state } = core;
  if (state.provenCheckpoint || peersAhead.size > 0) return false;
  state.transfer = null;
  endRotation(core, state.peerRotation);
  return true;
}

/** Begins a transfer if this replica is behind a proven checkpoint, unless one runs. */
export function catchUp(core: SlotsCore): void {
  const { provenCheckpoint, transfer, catchUpPeer } = core.state;
  if (provenCheckpoint && !transfer) beginTransfer(core, catchUpPeer, new Map());
}

function beginTransfer(
  core: SlotsCore,
  peer: ReplicaId,
  peersAhead: StateTransfer['peersAhead'],
): void {
  const transfer: StateTransfer = {
    peer,
    receivedSize: 0,
    chunksAtTurnStart: 0,
    peersAhead,
    suspectedPeers: new Set(),
    acceptsSnapshot: true,
    downloads: emptyDownloads(),
  };
  core.state.transfer = transfer;
  beginPeerTurn(core, transfer, peer);
  askForDecisions(core, transfer, fanOut(core));
}

/**
 * Handles the claim of `from` that it has executed slot `n`. It begins a transfer, or closes a reply; a useful reply is
 * followed by the next request. The last request fetches the slots whose votes arrived while they were beyond the window.
 * Our addition (P12, K24).
 */
export function onAhead(core: SlotsCore, from: ReplicaId, n: number): void {
  const { state } = core;
  const { transfer, executed } = state;
  if (!otherVoters(state).includes(from)) return;
  if (!transfer) {
    // Rate-limit new transfers: each sends requests, and a Byzantine peer could start and end them in a loop (K11).
    const mayBegin = n > executed && mayAnswer(core, from, 'ahead', limits.statusesAnsweredMax);
    if (mayBegin) beginTransfer(core, from, new Map([[from, n]]));
    return;
  }
  if (transfer.receivedSize > 0) transfer.suspectedPeers.clear();
  if (n > executed && !transfer.suspectedPeers.has(from)) transfer.peersAhead.set(from, n);
  // If decisions carry no proofs, f + 1 matching replies are needed, and any peer's reply may be the last of them.
  const isAwaited = from === transfer.peer || core.ordering.lacksProofs;
  if (!isAwaited || transfer.receivedSize === 0) return;
  recordAnswerSize(state.peerRotation, transfer.receivedSize * fanOut(core));
  if (state.peerRotation.isTurnEnding) beginPeerTurn(core, transfer, nextPeer(state, transfer));
  askForDecisions(core, transfer, fanOut(core));
}

/** Ends the peer's turn, and asks silent sources of a state again. Our addition (P12, K23). */
export function onFetchTimeout(core: SlotsCore): void {
  const { state } = core;
  const { transfer, setting } = state;
  if (!transfer) return;
  const { downloads } = transfer;
  requestChunks(core, retryChunks(downloads));
  if (extendTurn(core, state.peerRotation)) return;
  if (downloadProgress(downloads, setting.voters) <= transfer.chunksAtTurnStart) {
    // Byzantine replicas alone must not keep a transfer going. An honest replica repeats its claim after the next STATUS.
    if (isSurelyBehind(state)) backOff(core, state.peerRotation);
    else suspectPeer(transfer, transfer.peer);
  }
  askNextPeer(core, transfer);
}

/** Asks the next peer if a PROBE shows a lost reply, unless a state download is running. Our addition (K24). */
export function onProbe(core: SlotsCore, from: ReplicaId, probe: Probe): void {
  const { state } = core;
  const { transfer } = state;
  const isLost = handleProbe(core, state.peerRotation, from, probe);
  if (!isLost || !transfer || !areDownloadsIdle(transfer.downloads)) return;
  if (!isSurelyBehind(state)) suspectPeer(transfer, from);
  askNextPeer(core, transfer);
}

function suspectPeer({ peersAhead, suspectedPeers }: StateTransfer, peer: ReplicaId): void {
  peersAhead.delete(peer);
  suspectedPeers.add(peer);
}

/** Repeats the pending request, unless nobody is left to ask. */
function askNextPeer(core: SlotsCore, transfer: StateTransfer): void {
  const { state } = core;
  if (endIfCaughtUp(core, transfer)) return;
  beginPeerTurn(core, transfer, nextPeer(state, transfer));
  askForDecisions(core, transfer, 1);
}

/** Whether a checkpoint proof or the claims of f + 1 peers show that this replica lags. */
function isSurelyBehind({ provenCheckpoint, transfer, setting }: SlotState): boolean {
  return provenCheckpoint !== null || (transfer?.peersAhead.size ?? 0) >= weakQuorumOf(setting);
}

function beginPeerTurn(core: SlotsCore, transfer: StateTransfer, peer: ReplicaId): void {
  const { state } = core;
  transfer.peer = peer;
  // Remember the peer only if a checkpoint proves the lag. Otherwise a liar could steer `peerIfLagging`.
  if (state.provenCheckpoint) state.catchUpPeer = peer;
  transfer.chunksAtTurnStart = downloadProgress(transfer.downloads, state.setting.voters);
  startTurn(core, state.peerRotation);
}

/** The next peer that claims to be ahead. If at most f do, and a checkpoint proves the lag, any peer may be next. */
function nextPeer(state: SlotState, { peer, peersAhead }: StateTransfer): ReplicaId {
  const mayAllLie = peersAhead.size < weakQuorumOf(state.setting);
  const candidates =
    state.provenCheckpoint && mayAllLie ? otherVoters(state) : [...peersAhead.keys()];
  return peerAfter(peer, state.setting.voters, candidates);
}

/** The number of peers to ask at once. Decisions without proofs need f + 1 replies, even if f peers are silent. */
function fanOut({ state, ordering }: SlotsCore): number {
  return ordering.lacksProofs ? quorumOf(state.setting) : 1;
}

/** A text that changes when this replica executes a slot, or gets chunks of a state that an honest replica has. */
export function transferProgressKey({ executed, transfer, setting }: SlotState): string {
  return `${executed} ${transfer ? downloadProgress(transfer.downloads, setting.voters) : 0}`;
}

/**
 * Asks `count` replicas: the peer and those before it, so that the next peer is a new one. Also asks while a state is
 * being fetched: perhaps only a Byzantine replica has that state, and the others have the decisions.
 */
function askForDecisions(core: SlotsCore, transfer: StateTransfer, count: number): void {
  const { state, effects } = core;
  const { peer, acceptsSnapshot: takesState, downloads } = transfer;
  const others = otherVoters(state);
  const next = others.indexOf(peer) + 1;
  const rotated = [...others.slice(next), ...others.slice(0, next)];
  const to = rotated.slice(-count).filter((id) => !takesState || !hasDelivered(downloads, id));
  transfer.receivedSize = 0;
  if (to.length === 0) return;
  const message: SlotMessage = {
    type: 'FETCH-DECIDED',
    stable: state.stable.n,
    executed: state.executed,
    size: Math.ceil(state.peerRotation.requestedSize / fanOut(core)),
    takesState,
  };
  effects.push({ type: 'send', to, message });
  startProbing(core, state.peerRotation, peer);
}

function requestChunks({ effects }: SlotsCore, requests: readonly ChunkRequest[]): void {
  for (const { to, checkpoint, chunks } of requests) {
    effects.push({
      type: 'send',
      to: [to],
      message: { type: 'FETCH', n: checkpoint, pieces: chunks },
    });
  }
}

/**
 * A protocol asks for help when nothing moves (K23). A Byzantine replica could prevent that, with one decision before each timeout. So
 * the protocol calls this function whenever its timer ends after some progress. If f + 1 others were further at the last
 * call than this replica is now, it returns the next peer, and the protocol sends that one its STATUS. Otherwise `null`.
 *
 * @param positions for each other replica the last slot that it says it has reached
 */
export function peerIfLagging(state: SlotState, positions: readonly number[]): ReplicaId | null {
  const { transfer, provenCheckpoint, executed, setting } = state;
  const reached = positions.toSorted((a, b) => b - a)[weakQuorumOf(setting) - 1] ?? 0;
  const targetSlot = Math.min(state.targetSlot, reached);
  state.targetSlot = reached;
  // A running transfer rotates peers itself. Rely on it only up to one window past the proven checkpoint,
  // since a Byzantine peer may have sent an old proof.
  const covered = transfer && provenCheckpoint ? provenCheckpoint.n + setting.window : executed;
  if (covered >= targetSlot) return null;
  state.catchUpPeer = peerAfter(state.catchUpPeer, setting.voters, otherVoters(state));
  return state.catchUpPeer;
}

/**
 * Fetches the state that `from` offers, if a quorum signed its checkpoint and the list of chunks has that digest. PBFT
 * §4.3 asks for such a transfer; the messages are ours (P12).
 */
export function onStateOffer(
  core: SlotsCore,
  from: ReplicaId,
  { checkpoints, pieces: chunkDigests }: Extract<SlotMessage, { type: 'STATE' }>,
): void {
  const { state, rules, effects } = core;
  const { transfer, setting, executed, stableSnapshot: ownState } = state;
  const others = otherVoters(state);
  if (!transfer || !others.includes(from)) return;
  const proof = rules.stableProof(checkpoints, setting);
  if (!proof || rules.checkpointDigest(chunkDigests) !== proof.digest) {
    effects.push({ type: 'note', note: { note: 'stateRefused', n: proof?.n ?? 0, from } });
    if (from === transfer.peer) {
      suspectPeer(transfer, from);
      askNextPeer(core, transfer);
    }
    return;
  }
  const { downloads } = transfer;
  const { n } = proof;
  if (n <= executed || !admitOffer(downloads, from, n)) return;
  if (!isFetching(downloads, n)) {
    effects.push({ type: 'note', note: { note: 'stateFetched', n, from } });
  }
  const offer = { checkpoint: n, proof, chunkDigests };
  requestChunks(core, acceptOffer(downloads, { from, offer, otherVoters: others, ownState }));
}

/**
 * Keeps a chunk of a state, and asks for more or installs the whole. The digest shows whether the chunk is right. PBFT
 * §4.3 asks for such a transfer; the messages are ours (P12).
 */
export function onStateChunk(
  core: SlotsCore,
  from: ReplicaId,
  { n, piece, data }: StateChunk,
): void {
  const { state, rules, effects } = core;
  const { transfer } = state;
  if (!transfer) return;
  const { downloads } = transfer;
  const outcome = acceptChunk(downloads, { from, checkpoint: n, chunk: piece, data }, rules);
  switch (outcome.type) {
    case 'false':
      effects.push({ type: 'note', note: { note: 'stateRefused', n, from } });
      return;
    case 'incomplete':
      return requestChunks(core, outcome.requests);
    case 'whole': {
      const peer = fastestSource(downloads, state.setting.voters) ?? transfer.peer;
      dropDownloadsUpTo(downloads, n);
      installState(core, outcome.proof, outcome.state, from);
      transfer.acceptsSnapshot = false;
      beginPeerTurn(core, transfer, peer);
      return askForDecisions(core, transfer, fanOut(core));
    }
  }
}

/** Installs the state, the client table and the stable checkpoint in one step (P12). */
function installState(
  core: SlotsCore,
  proof: CheckpointProof,
  chunked: ChunkedState,
  from: ReplicaId,
): void {
  const { state, effects } = core;
  const { n, digest } = proof;
  const snapshot = { n, digest, ...chunked };
  if (!restoreState(core, snapshot)) return;
  makeStable(core, proof, snapshot);
  state.historySegments = [newHistorySegment(proof)];
  state.offeredStates.clear();
  effects.push({ type: 'note', note: { note: 'stateInstalled', n, from } });
  core.ordering.executeReady();
}
