/** A leader sends its snapshot to followers that lack the entries it replaced (§7; dissertation, chapter 5). */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { applyCommitted } from '#protocols/shared/log/execution.ts';
import { type Configuration, type LogPosition, termAt } from '#protocols/shared/log/log.ts';
import { appendChunk, type ChunkBuffer, chunkOf } from '#protocols/shared/log/chunks.ts';
import { maySendChunk } from '#protocols/shared/log/quota.ts';
import { replaceWithSnapshot } from '#protocols/shared/log/snapshots.ts';
import type { Snapshot } from '#protocols/shared/log/state.ts';
import type { RaftNote } from './events.ts';
import type {
  AppendEntriesResponse,
  InstallSnapshot,
  InstallSnapshotResponse,
} from './messages.ts';
import {
  followLeader,
  adoptTerm,
  type Progress,
  type Raft,
  setNextIndex,
  refuseStaleTerm,
  startProbe,
  startSnapshotTransfer,
} from './state.ts';

/** A partly received snapshot, assembled from chunks in order. */
export interface IncomingSnapshot extends ChunkBuffer {
  readonly from: ReplicaId;
  readonly term: number;
  readonly position: LogPosition;
  readonly configuration: Configuration;
}

/**
 * The last index to remove from the log. A leader keeps the entries that it still has to send to followers that answer.
 * Otherwise a follower could install a snapshot, find the next entries compacted, and need yet another snapshot.
 */
export function compactionIndex(raft: Raft): number {
  const { state, rules } = raft;
  const { timing } = raft.context;
  const { log, lastApplied, role, self } = state;
  const base = rules.baseAfterSnapshot(log, lastApplied);
  if (role.name !== 'leader') return base;
  const neededIndices = [...role.progress].flatMap(([id, { lastActiveRound, nextIndex }]) => {
    const silentTicks = (role.round - lastActiveRound) * timing.heartbeatTicks;
    return id === self || silentTicks > timing.electionTicksMax ? [] : [nextIndex - 1];
  });
  const lowestIndex = Math.max(log.baseIndex, lastApplied - limits.entriesForFollowersMax);
  return Math.max(lowestIndex, Math.min(base, ...neededIndices));
}

// The leader's half of InstallSnapshot: a bounded number of chunks in flight, sent again when there is no progress.

/** Chunks count as lost after this many heartbeat answers without progress: one may have overtaken the last chunk. */
const stalledRoundsMax = 2;

/** Switches a follower to receiving the leader's newest snapshot, because the entry at `nextIndex` is compacted. */
export function switchToSnapshot(
  { state, effects }: Raft,
  to: ReplicaId,
  progress: Progress,
): void {
  const { snapshot } = state;
  if (!snapshot) throw new Error('a log that begins above 0 without a snapshot');
  startSnapshotTransfer(progress, snapshot);
  const { lastIncludedIndex } = snapshot;
  effects.push({ type: 'note', note: { note: 'snapshotNeeded', to, lastIncludedIndex } });
}

/** Sends as many chunks as the in-flight window (R21) and the rate limit (K11) allow. */
export function sendChunks({ state, effects }: Raft, to: ReplicaId, progress: Progress): void {
  const { transfer, sendQuota } = progress;
  if (!transfer) return;
  const { snapshot } = transfer;
  const { lastIncludedIndex, lastIncludedTerm, configuration, data } = snapshot;
  const windowEnd = transfer.ackedOffset + limits.chunksInFlightMax * limits.chunkCharactersMax;
  while (transfer.sentOffset < data.length && transfer.sentOffset < windowEnd) {
    const chunk = chunkOf(data, transfer.sentOffset, limits.chunkCharactersMax);
    if (!maySendChunk(sendQuota, lastIncludedIndex, chunk)) return;
    transfer.sentOffset += chunk.data.length;
    if (state.role.name === 'leader') transfer.sentRound = state.role.round;
    const message: InstallSnapshot = {
      type: 'InstallSnapshot',
      term: state.currentTerm,
      lastIncludedIndex,
      lastIncludedTerm,
      configuration,
      ...chunk,
    };
    effects.push({ type: 'send', to: [to], message });
  }
}

/**
 * Handles a refused heartbeat during a snapshot transfer: the follower is alive, but still lacks chunks.
 * If it makes no progress, chunks were lost or it restarted, so the leader resends from the last acknowledged offset.
 * Our addition to §7.
 */
export function onRefusalDuringTransfer(
  raft: Raft,
  from: ReplicaId,
  progress: Progress,
  response: Extract<AppendEntriesResponse, { success: false }>,
): void {
  if (response.prevLogIndex !== progress.transfer?.snapshot.lastIncludedIndex) return;
  // If no chunk has been sent yet, the transfer switches to the leader's newest snapshot.
  const isNewer = progress.transfer.snapshot !== raft.state.snapshot;
  if (progress.transfer.sentOffset === 0 && isNewer) switchToSnapshot(raft, from, progress);
  const { transfer } = progress;
  // Old heartbeats do not count as a stall: a follower that wakes up answers many of them at once.
  const isOldRound = response.round <= transfer.sentRound;
  if (transfer.sentOffset > 0) {
    if (isOldRound) return;
    transfer.stalledRoundCount++;
    if (transfer.stalledRoundCount < stalledRoundsMax) return;
  }
  transfer.stalledRoundCount = 0;
  transfer.sentOffset = transfer.ackedOffset;
  sendChunks(raft, from, progress);
}

/** Records how much of the snapshot a follower holds. Once it has all, the leader sends the entries after the snapshot. */
export function recordChunkAck(
  raft: Raft,
  from: ReplicaId,
  progress: Progress,
  { installed, lastIncludedIndex, offset }: InstallSnapshotResponse,
): void {
  const { transfer } = progress;
  if (transfer?.snapshot.lastIncludedIndex !== lastIncludedIndex) return;
  if (installed) {
    startProbe(progress, progress.matchIndex + 1);
    // The logs match, so leave probe mode at once: a late heartbeat response would resend the probe (K24).
    return setNextIndex(progress, progress.nextIndex);
  }
  if (offset > transfer.snapshot.data.length) return;
  if (offset > transfer.ackedOffset) transfer.stalledRoundCount = 0;
  transfer.ackedOffset = offset;
  transfer.sentOffset = Math.max(transfer.sentOffset, offset);
  sendChunks(raft, from, progress);
}

// The follower's half of InstallSnapshot (§7, dissertation §5.1).

type SnapshotRefusal = Extract<RaftNote, { note: 'snapshotRefused' }>['reason'];

/**
 * §7: a follower collects the chunks of a snapshot and installs it, by the receiver's steps in Figure 13. Chunks are
 * accepted in order, and a repeated one is answered again. Only one snapshot is assembled at a time, and its text is
 * bounded (K11).
 */
export function onInstallSnapshot(raft: Raft, from: ReplicaId, message: InstallSnapshot): void {
  const { state, rules } = raft;
  const { term, lastIncludedIndex, lastIncludedTerm } = message;
  if (!rules.isValidSnapshot(message)) return noteSnapshotRefused(raft, from, 'impossible');
  adoptTerm(raft, term);
  if (term < state.currentTerm) {
    noteSnapshotRefused(raft, from, 'stale-term');
    return refuseStaleTerm(raft, from, message);
  }
  if (state.leaderId !== null && state.leaderId !== from) {
    return noteSnapshotRefused(raft, from, 'second-leader');
  }
  followLeader(raft, from);

  // A log with the snapshot's last entry already holds everything in the snapshot. It only commits up to there, and
  // keeps its later entries.
  if (
    !rules.coversSnapshot(state, lastIncludedIndex) &&
    termAt(state.log, lastIncludedIndex) === lastIncludedTerm
  ) {
    state.commitIndex = lastIncludedIndex;
    applyCommitted(raft);
  }
  if (rules.coversSnapshot(state, lastIncludedIndex)) {
    // The snapshot is not needed, for example an old one that arrives late. Drop any obsolete partial snapshot too.
    if ((state.incomingSnapshot?.position.index ?? 0) <= state.commitIndex)
      state.incomingSnapshot = null;
    return ackChunk(raft, from, message, { installed: true });
  }
  const incoming = addChunk(raft, from, message);
  if (!incoming?.done) return ackChunk(raft, from, message, { installed: false });
  installSnapshot(raft, from, message, incoming);
}

/** Adds the chunk if it is the next one. Returns what has arrived of this snapshot, or `null` if it is not accepted. */
function addChunk(
  { state }: Raft,
  from: ReplicaId,
  message: InstallSnapshot,
): IncomingSnapshot | null {
  const { term, offset, configuration } = message;
  if (!isChunkOf(state.incomingSnapshot, from, message)) {
    if (offset !== 0) return null;
    const position = { index: message.lastIncludedIndex, term: message.lastIncludedTerm };
    // Of two snapshots of one leader, the newer one is kept. A new leader's snapshot replaces any other.
    const current = state.incomingSnapshot;
    if (current?.term === term && current.position.index > position.index) return null;
    state.incomingSnapshot = { from, term, position, configuration, data: '', done: false };
  }
  const { incomingSnapshot } = state;
  if (incomingSnapshot) appendChunk(incomingSnapshot, message);
  return incomingSnapshot;
}

/** Whether `message` belongs to the snapshot that has arrived in part. Chunks of different leaders never mix. */
function isChunkOf(
  incoming: IncomingSnapshot | null,
  from: ReplicaId,
  message: InstallSnapshot,
): boolean {
  return (
    incoming?.from === from &&
    incoming.term === message.term &&
    incoming.position.index === message.lastIncludedIndex &&
    incoming.position.term === message.lastIncludedTerm
  );
}

/**
 * The snapshot replaces the whole log, the state and the configuration. It is durable, and its configuration in effect
 * (R35), before the answer is sent.
 */
function installSnapshot(
  raft: Raft,
  from: ReplicaId,
  message: InstallSnapshot,
  { position, configuration, data }: IncomingSnapshot,
): void {
  const { state, rules, effects } = raft;
  const snapshot: Snapshot = {
    lastIncludedIndex: position.index,
    lastIncludedTerm: position.term,
    configuration,
    data,
  };
  state.incomingSnapshot = null;
  const writes = replaceWithSnapshot(raft, snapshot);
  if (!writes) return noteSnapshotRefused(raft, from, 'impossible');
  state.currentTerm = rules.termAfterSnapshot(state.currentTerm, position.term);
  effects.push({ type: 'persist', writes });
  const note = { note: 'snapshotRestored', lastIncludedIndex: position.index, from } as const;
  effects.push({ type: 'note', note });
  ackChunk(raft, from, message, { installed: true });
}

function ackChunk(
  { state, effects }: Raft,
  from: ReplicaId,
  message: InstallSnapshot,
  { installed }: { readonly installed: boolean },
): void {
  const { currentTerm: term, incomingSnapshot } = state;
  const response = {
    type: 'InstallSnapshotResponse',
    term,
    lastIncludedIndex: message.lastIncludedIndex,
    offset: isChunkOf(incomingSnapshot, from, message) ? (incomingSnapshot?.data.length ?? 0) : 0,
    installed,
  } as const;
  effects.push({ type: 'send', to: [from], message: response });
}

function noteSnapshotRefused(
  { state, effects }: Raft,
  from: ReplicaId,
  reason: SnapshotRefusal,
): void {
  const { currentTerm: term } = state;
  effects.push({ type: 'note', note: { note: 'snapshotRefused', from, term, reason } });
}
