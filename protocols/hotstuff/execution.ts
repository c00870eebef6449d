/** Executes committed blocks, and takes checkpoints of the resulting state. */
import { limits } from '#protocols/shared/contract/limits.ts';
import type { ExecutedSlot } from '#protocols/shared/contract/protocol.ts';
import { evictOldest } from '#protocols/shared/kit/collections/bounded-map.ts';
import { newCheckpointWrites, stoppedWrite } from './durable.ts';
import type { Certificate, Checkpoint } from './messages.ts';
import {
  updateHead,
  type HotStuff,
  type HotStuffState,
  note,
  type StableCheckpoint,
} from './state.ts';
import { ancestorAt, pathFrom, type Node } from './certificates.ts';
import { snapshotOf } from './setting.ts';
import type { Batch } from '#protocols/shared/kit/requests/signed-batch.ts';
import { replyToClient } from './clients.ts';
import { applyRequest } from '#protocols/shared/kit/requests/signed-requests.ts';

// A block's digest covers all its ancestors, so two replicas can compare their histories by one digest (C1).

/** The maximum number of executed blocks in a report. Older blocks are left out. */
const blocksReportedMax = 1_024;

/** Executed blocks above height `n`, ascending. */
export function executedAbove(
  { lastCommitted }: Readonly<HotStuffState>,
  n: number,
): ExecutedSlot[] {
  const slots: ExecutedSlot[] = [];
  for (let node: Node | null = lastCommitted; node && node.height > n; node = node.parent) {
    if (slots.length >= blocksReportedMax) break;
    const { height, digest, block } = node;
    slots.push({ n: height, digest: block && digest, history: digest });
  }
  return slots.reverse();
}

// Checkpoints (C14, C15): taken every K blocks, stable once a certified block names them. Then old blocks are deleted.

/** How many snapshots wait to become stable. If a long branch commits at once, the older ones are dropped. */
const snapshotsMax = 2;
/** How many of its own checkpoint digests a replica keeps to check proposals. Honest leaders name no older one. */
const checkpointDigestsMax = 8;

/** Takes a snapshot of the state after every K-th block. Called after `node` is executed. */
function takeCheckpoint({ state, context }: HotStuff, node: Node): void {
  if (node.height % state.setting.checkpointEvery !== 0) return;
  const snapshot = snapshotOf(node, state.executedCount, context.service);
  evictOldest(state.snapshots, snapshotsMax - 1);
  state.snapshots.set(node.height, snapshot);
  keepCheckpointDigest(state, snapshot);
}

/** Keeps the digest of its own checkpoint, to check the blocks that name it (C15). */
export function keepCheckpointDigest(
  { checkpointDigests }: HotStuffState,
  { height, digest }: Checkpoint,
): void {
  evictOldest(checkpointDigests, checkpointDigestsMax - 1);
  checkpointDigests.set(height, digest);
}

/** The checkpoint that a block on `parent` names. Every replica that may vote for the block has executed up to it. */
export function checkpointFor(parent: Node, { state, rules }: HotStuff): Checkpoint | null {
  const interval = state.setting.checkpointEvery;
  const height = Math.floor(rules.provenCommittedHeight(parent, state) / interval) * interval;
  const digest = state.checkpointDigests.get(height);
  return digest === undefined ? null : { height, digest };
}

/** Makes the checkpoint in a certified block stable: the certificate shows that f + 1 honest replicas have it (C15). */
export function stabilizeCheckpoint(
  hotStuff: HotStuff,
  certified: Node,
  certificate: Certificate,
): void {
  const { state } = hotStuff;
  const { block } = certified;
  const claimed = block?.checkpoint;
  if (!claimed || claimed.height <= (state.stableCheckpoint?.height ?? 0)) return;
  const ownSnapshot = state.snapshots.get(claimed.height);
  if (!ownSnapshot) return;
  const { height, digest } = ownSnapshot;
  if (digest !== claimed.digest) {
    return stopSigning(hotStuff, `a quorum has another state at height ${height}`);
  }
  const stable: StableCheckpoint = { height, digest, block, certificate, snapshot: ownSnapshot };
  makeStable(hotStuff, stable);
  pruneBlocks(hotStuff);
  hotStuff.effects.push({ type: 'persist', writes: newCheckpointWrites(stable) });
  note(hotStuff, { note: 'checkpointStable', height });
}

/**
 * Makes a checkpoint the stable one, and drops the snapshots that it covers (C14). The caller writes it to the disk.
 */
export function makeStable({ state }: HotStuff, stable: StableCheckpoint): void {
  state.stableCheckpoint = stable;
  const { offeredCheckpoint } = state;
  if (offeredCheckpoint && stable.height > offeredCheckpoint.height + limits.blocksPerCheckpoint)
    state.offeredCheckpoint = null;
  for (const height of state.snapshots.keys()) {
    if (height <= stable.height) state.snapshots.delete(height);
  }
}

/** Deletes all blocks except the lowest kept one and its descendants (C14). */
function pruneBlocks({ state, rules }: HotStuff): void {
  const root = ancestorAt(state.lastCommitted, rules.lowestKeptHeight(state));
  if (!root || root === state.root) return;
  root.parent = null;
  state.root = root;
  for (const [digest, node] of state.nodes) {
    const { parent } = node;
    if (node === root || parent === root || parent?.parent) continue;
    // The node's children come later in this loop. They see the cleared link, and are deleted too.
    node.parent = null;
    state.nodes.delete(digest);
  }
  updateHead(state);
}

/** Commits `node` and all its ancestors, and executes them, oldest first (Algorithm 4, onCommit; C7). */
export function commitBlock(hotStuff: HotStuff, node: Node): void {
  const { state, rules } = hotStuff;
  if (state.stopped !== null) return;
  if (node.height <= state.lastCommitted.height) {
    const ancestor = ancestorAt(state.lastCommitted, node.height);
    if (ancestor && ancestor !== node) return stopForConflict(hotStuff, node);
    return;
  }
  const path = pathFrom(state.lastCommitted, node);
  if (!path) return stopForConflict(hotStuff, node);
  state.lastCommitted = node;
  state.failedViewCount = rules.failuresAfterCommit(state);
  for (const next of path) {
    executeBatch(hotStuff, next.block?.batch ?? []);
    takeCheckpoint(hotStuff, next);
  }
  note(hotStuff, { note: 'committed', view: node.view, height: node.height });
  // A block may be certified before this replica has executed the checkpoint that it names.
  if (state.highQCBlock) stabilizeCheckpoint(hotStuff, state.highQCBlock, state.highQC);
}

/** Stops the replica, because two conflicting commits prove that more than f replicas are Byzantine (H7). */
function stopForConflict(hotStuff: HotStuff, { height }: Node): void {
  stopSigning(
    hotStuff,
    `a block at height ${height} is committed that conflicts with a committed one`,
  );
}

function executeBatch(hotStuff: HotStuff, batch: Batch): void {
  const { state, rules, context } = hotStuff;
  for (const request of batch) {
    const execute = (index: number) => rules.execute(context.service, request, index);
    const outcome = applyRequest(hotStuff, request, execute);
    replyToClient(hotStuff, request, outcome);
    state.requests.delete(request);
  }
}

// A replica that saw its fault model violated stops signing, but stays visible.

/** Stops this replica for good: it signs and executes nothing more, even after a restart. */
export function stopSigning(hotStuff: HotStuff, reason: string): void {
  hotStuff.state.stopped = reason;
  hotStuff.effects.push({ type: 'persist', writes: [stoppedWrite(reason)] });
  note(hotStuff, { note: 'assumptionBroken', text: reason });
}
