/** How a replica that fell behind catches up: by the blocks that it lacks, or by a whole state. */
import { mayAnswer, sendAnswer } from '#protocols/shared/kit/answers.ts';
import { evictOldest } from '#protocols/shared/kit/collections/bounded-map.ts';
import { listBytesMax } from '#protocols/shared/kit/requests/batches.ts';
import {
  serveChunks,
  isStateTransferCheaper,
  type ChunkedState,
} from '#protocols/shared/kit/certified-state.ts';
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
  startTurn,
} from '#protocols/shared/kit/peer-rotation.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { statementBytesMax, bytesOfBatch } from '#protocols/shared/kit/requests/signed-batch.ts';
import { prefixWithin, jsonSizeOf } from '#protocols/shared/kit/answer-sizes.ts';
import { startProbing, type Probe, handleProbe } from '#protocols/shared/kit/probes.ts';
import { digestOf, type Node, voteBodies } from './certificates.ts';
import { makeStable, keepCheckpointDigest } from './execution.ts';
import { newCheckpointWrites } from './durable.ts';
import type {
  HotStuffMessage,
  FetchState,
  ChunkDigests,
  StateData,
  Certificate,
  Block,
} from './messages.ts';
import { addBlock, isValidQC, onCertified } from './ordering.ts';
import { type Snapshot, parseState } from './setting.ts';
import {
  type HotStuff,
  type HotStuffState,
  send,
  note,
  type BlockFetch,
  pickFetchPeer,
  type StableCheckpoint,
  updateHead,
  missingBlockQC,
  nextFetchPeer,
  type OfferedCheckpoint,
  otherVoters,
} from './state.ts';

// State transfer: if the missing blocks are pruned or larger than the state, a replica fetches the state in chunks
// (C15).

/**
 * Offers a state instead of the blocks above height `above`. The state is kept long enough to be fetched:
 * otherwise each new checkpoint would make the receiver start again.
 */
function offerCheckpoint(hotStuff: HotStuff, to: ReplicaId, above: number): void {
  const { state } = hotStuff;
  const offer = checkpointAbove(hotStuff, above);
  if (!offer || !mayAnswer(hotStuff, to, `stable ${offer.height}`)) return;
  state.offeredCheckpoint ??= offer;
  const { block, certificate } = offer;
  sendAnswer<HotStuffMessage>(hotStuff, to, { type: 'STABLE', block, certificate });
}

function checkpointAbove({ state }: HotStuff, above: number): StableCheckpoint | null {
  return (
    [state.offeredCheckpoint, state.stableCheckpoint].find(
      (checkpoint) => checkpoint && checkpoint.height > above,
    ) ?? null
  );
}

/**
 * Asks for the list of chunks of the state that `from` offers, if a quorum voted for it and it is ahead of this replica.
 * Our addition: the paper deletes no blocks (C15).
 */
export function onStable(
  hotStuff: HotStuff,
  from: ReplicaId,
  { block, certificate }: Extract<HotStuffMessage, { type: 'STABLE' }>,
): void {
  const { state, rules } = hotStuff;
  const { blockFetch, lastCommitted } = state;
  const { checkpoint } = block;
  if (!blockFetch || !otherVoters(state).includes(from)) return;
  if (!checkpoint) return;
  const { height } = checkpoint;
  if (height <= lastCommitted.height || !admitOffer(blockFetch.downloads, from, height)) return;
  const isCertified =
    certificate.block === digestOf(block, state.setting) &&
    isValidQC(hotStuff, certificate, rules.phases[0]);
  if (!isCertified) return note(hotStuff, { note: 'stateRefused', height, from });
  blockFetch.offers.set(from, { ...checkpoint, block, certificate });
  send(hotStuff, [from], { type: 'FETCH-STATE', height, pieces: [] });
}

function requestChunks(hotStuff: HotStuff, requests: readonly ChunkRequest[]): void {
  for (const { to, checkpoint, chunks } of requests) {
    send(hotStuff, [to], { type: 'FETCH-STATE', height: checkpoint, pieces: chunks });
  }
}

/** Sends the list of chunks or the chunks that are asked for, or offers the state that it has instead. Our addition (C15). */
export function onFetchState(
  hotStuff: HotStuff,
  from: ReplicaId,
  { height, pieces }: FetchState,
): void {
  const { state } = hotStuff;
  const offer = [state.offeredCheckpoint, state.stableCheckpoint].find(
    (checkpoint) => checkpoint?.height === height,
  );
  if (!offer) return offerCheckpoint(hotStuff, from, height);
  state.offeredCheckpoint ??= offer;
  const { snapshot } = offer;
  if (pieces.length === 0 && mayAnswer(hotStuff, from, `pieces ${height}`)) {
    const list: ChunkDigests = { type: 'STATE', height, pieces: snapshot.chunkDigests };
    sendAnswer(hotStuff, from, list);
  }
  const dataMessageOf = (chunkIndex: number, data: string): StateData => {
    return { type: 'DATA', height, piece: chunkIndex, data };
  };
  serveChunks(
    hotStuff,
    { requester: from, checkpoint: height, chunkIndices: pieces },
    snapshot,
    dataMessageOf,
  );
}

/**
 * Fetches the state that `from` has offered, if this list of its chunks has the digest that a quorum vouched for. Our
 * addition (C15).
 */
export function onChunkDigests(
  hotStuff: HotStuff,
  from: ReplicaId,
  { height, pieces: chunkDigests }: ChunkDigests,
): void {
  const { state, rules } = hotStuff;
  const { blockFetch, lastCommitted, stableCheckpoint } = state;
  const proof = blockFetch?.offers.get(from);
  if (!blockFetch || proof?.height !== height) return;
  blockFetch.offers.delete(from);
  if (height <= lastCommitted.height) return;
  if (!rules.matchesCheckpoint(chunkDigests, proof)) {
    return note(hotStuff, { note: 'stateRefused', height, from });
  }
  const { downloads } = blockFetch;
  if (!isFetching(downloads, height)) note(hotStuff, { note: 'stateFetched', height, from });
  const offer = { checkpoint: height, proof, chunkDigests };
  const ownState = stableCheckpoint?.snapshot ?? null;
  requestChunks(
    hotStuff,
    acceptOffer(downloads, { from, offer, otherVoters: otherVoters(state), ownState }),
  );
}

/**
 * Keeps a chunk of a state, and asks for more or installs the whole. The digest shows whether the chunk is right. Our
 * addition (C15).
 */
export function onStateData(
  hotStuff: HotStuff,
  from: ReplicaId,
  { height, piece: chunkIndex, data }: StateData,
): void {
  const { state, rules } = hotStuff;
  const { blockFetch } = state;
  if (!blockFetch) return;
  const { downloads } = blockFetch;
  const outcome = acceptChunk(
    downloads,
    { from, checkpoint: height, chunk: chunkIndex, data },
    rules,
  );
  switch (outcome.type) {
    case 'false':
      return note(hotStuff, { note: 'stateRefused', height, from });
    case 'incomplete':
      return requestChunks(hotStuff, outcome.requests);
    case 'whole':
      state.fetchPeer = fastestSource(downloads, state.setting.voters) ?? state.fetchPeer;
      dropDownloadsUpTo(downloads, height);
      installState(hotStuff, outcome.proof, outcome.state, from);
      blockFetch.failureCount = 0;
      blockFetch.acceptsSnapshot = false;
      switchPeer(hotStuff, blockFetch, pickFetchPeer(state));
      return askForBlocks(hotStuff, blockFetch, state.lastCommitted.height);
  }
}

/**
 * Installs a fetched state atomically, in memory and on disk. A crash before that leaves the old state, and the fetch
 * restarts.
 */
function installState(
  hotStuff: HotStuff,
  offer: OfferedCheckpoint,
  chunks: ChunkedState,
  from: ReplicaId,
): void {
  const { height, digest } = offer;
  const snapshot = { height, digest, ...chunks };
  const { nodes } = hotStuff.state;
  const oldNodes = [...nodes.values()];
  if (!restoreState(hotStuff, snapshot)) return;
  const stable: StableCheckpoint = { ...offer, snapshot };
  makeStable(hotStuff, stable);
  hotStuff.effects.push({ type: 'persist', writes: newCheckpointWrites(stable) });
  note(hotStuff, { note: 'stateInstalled', height, from });
  // The blocks above the state stay. A vote for one promised to hand it over, and a liar may still show its certificate.
  for (const node of oldNodes) {
    const parent = node.block && nodes.get(node.block.justify.block);
    if (parent) addBlock(hotStuff, node.block, { parent, digest: node.digest });
  }
}

/** Restores `snapshot`, whose block becomes the root of the tree. Returns `false` if the snapshot is malformed. */
export function restoreState(hotStuff: HotStuff, snapshot: Snapshot): boolean {
  const { state, rules, context, effects } = hotStuff;
  const parsed = parseState(snapshot);
  if (!parsed) return false;
  const { block: digest, height, view, justifyView, commandHeight, index } = parsed;
  const { service } = context;
  const wasStopped = service.isStopped;
  service.restoreCheckpoint(parsed.service);
  const root = { digest, view, height, justifyView, commandHeight };
  state.offeredCheckpoint = null;
  state.root = { ...root, block: null, parent: null, committedHeight: height };
  state.lastCommitted = state.root;
  state.nodes.clear();
  state.nodes.set(digest, state.root);
  updateHead(state);
  state.executedCount = index;
  state.failedViewCount = rules.failuresAfterCommit(state);
  keepCheckpointDigest(state, snapshot);
  effects.push({ type: 'restore', index });
  if (state.highQCBlock) onCertified(hotStuff, state.highQCBlock, state.highQC);
  state.requests.deleteAnswered(service);
  if (parsed.service.stoppedAt !== null && !wasStopped) {
    const stopIndex = parsed.service.stoppedAt;
    note(hotStuff, { note: 'epochEnded', index: stopIndex, digest: service.digest() });
  }
  return true;
}

// Missing blocks that a certificate names are fetched by their hash (C12, C13, H4).

/**
 * Asks for missing blocks, or stops asking. Called after every step. Only the blocks of the highest certificates and
 * their ancestors can be missing. One request is in flight at a time, whatever becomes certified meanwhile.
 */
export function updateFetch(hotStuff: HotStuff): void {
  const { state } = hotStuff;
  const { blockFetch, lastCommitted } = state;
  const missingQC = state.stopped === null ? missingBlockQC(state) : null;
  if (!missingQC) {
    if (blockFetch) endRotation(hotStuff, state.peerRotation);
    state.blockFetch = null;
    return;
  }
  if (blockFetch) {
    keepSuspendedBlock(state, blockFetch);
    return dropDownloadsUpTo(blockFetch.downloads, lastCommitted.height);
  }
  state.blockFetch = {
    blockDigest: missingQC.block,
    aboveHeight: lastCommitted.height,
    failureCount: 0,
    reachedHeight: null,
    acceptsSnapshot: true,
    chunksAtTurnStart: 0,
    offers: new Map(),
    downloads: emptyDownloads(),
    proposedBlocks: new Map(),
    outrunCount: 0,
  };
  keepSuspendedBlock(state, state.blockFetch);
  switchPeer(hotStuff, state.blockFetch, pickFetchPeer(state));
  askForBlocks(hotStuff, state.blockFetch, lastCommitted.height);
}

/**
 * The blocks of one command outrun a fetch at most this often, and then the chain rests. Until then a replica only
 * fetches. Stored scripts depend on this number.
 */
const outrunCountMax = 4;

/** More views than this rarely pass during one round trip. Each block may fill a message (K11). */
const proposedBlocksMax = 8;

/**
 * Keeps a proposed block that lacks its parent, also after its view. A busy chain grows by a block in each round trip, so
 * a replica that only fetched would stay behind for ever, and never vote (C13).
 */
function keepSuspendedBlock(
  { suspendedProposal }: HotStuffState,
  { proposedBlocks }: BlockFetch,
): void {
  if (!suspendedProposal) return;
  proposedBlocks.set(suspendedProposal.statement.body.block, suspendedProposal.block);
  evictOldest(proposedBlocks, proposedBlocksMax);
}

/** Adds the certified block `digest` and its ancestors, if the kept proposals link it to the tree. Returns it, or `null`. */
function addProposedBranch(hotStuff: HotStuff, fetching: BlockFetch, digest: string): Node | null {
  const known = hotStuff.state.nodes.get(digest);
  const block = fetching.proposedBlocks.get(digest);
  if (known || !block) return known ?? null;
  const parent = addProposedBranch(hotStuff, fetching, block.justify.block);
  return parent && addBlock(hotStuff, block, { parent, digest });
}

function switchPeer(hotStuff: HotStuff, fetching: BlockFetch, peer: ReplicaId): void {
  const { state } = hotStuff;
  state.fetchPeer = peer;
  fetching.chunksAtTurnStart = downloadProgress(fetching.downloads, state.setting.voters);
  startTurn(hotStuff, state.peerRotation);
}

/** Requests the missing blocks, even during a state transfer: perhaps only a Byzantine replica offers that state. */
function askForBlocks(hotStuff: HotStuff, fetching: BlockFetch, above: number): void {
  const { state } = hotStuff;
  const missingQC = missingBlockQC(state);
  if (!missingQC) return;
  const { block } = missingQC;
  fetching.blockDigest = block;
  fetching.aboveHeight = above;
  fetching.reachedHeight = null;
  state.fetchPeer = pickFetchPeer(state);
  if (hasDelivered(fetching.downloads, state.fetchPeer)) return;
  note(hotStuff, { note: 'blocksFetched', from: state.fetchPeer, height: above });
  const { acceptsSnapshot: takesState } = fetching;
  send(hotStuff, [state.fetchPeer], {
    type: 'FETCH',
    block,
    above,
    size: state.peerRotation.requestedSize,
    takesState,
  });
  startProbing(hotStuff, state.peerRotation, state.fetchPeer);
}

/** Moves on to the next peer, and requests outstanding chunks again. Our addition (C13, K23). */
export function onFetchTimeout(hotStuff: HotStuff): void {
  const { blockFetch, peerRotation } = hotStuff.state;
  if (!blockFetch) return;
  requestChunks(hotStuff, retryChunks(blockFetch.downloads));
  if (extendTurn(hotStuff, peerRotation)) return;
  if (!hasNewChunks(hotStuff, blockFetch)) backOff(hotStuff, peerRotation);
  askNextPeer(hotStuff, blockFetch);
}

/** Asks the next peer at once if a probe shows a lost response, except during a state transfer. Our addition (K24). */
export function onProbe(hotStuff: HotStuff, from: ReplicaId, probe: Probe): void {
  const { blockFetch, peerRotation } = hotStuff.state;
  const isLost = handleProbe(hotStuff, peerRotation, from, probe);
  if (isLost && blockFetch && areDownloadsIdle(blockFetch.downloads))
    askNextPeer(hotStuff, blockFetch);
}

/** Asks the next peer for blocks, from a lower height after each failure: they may be on another branch (C13). */
function askNextPeer(hotStuff: HotStuff, fetching: BlockFetch): void {
  const { state } = hotStuff;
  const lowerHeight = fetching.aboveHeight - Math.floor(2 ** (fetching.failureCount - 1));
  if (!hasNewChunks(hotStuff, fetching)) fetching.failureCount++;
  switchPeer(hotStuff, fetching, nextFetchPeer(state));
  askForBlocks(
    hotStuff,
    fetching,
    Math.max(state.lastCommitted.height, fetching.reachedHeight ?? lowerHeight),
  );
}

function hasNewChunks({ state }: HotStuff, { downloads, chunksAtTurnStart }: BlockFetch): boolean {
  return downloadProgress(downloads, state.setting.voters) > chunksAtTurnStart;
}

/**
 * Sends the requested blocks, lowest first, as many as fit the request and one message. Offers a state if the lowest are
 * deleted, or if it is cheaper. Our addition: the paper leaves out how missing blocks are fetched (C13).
 */
export function onFetch(
  hotStuff: HotStuff,
  from: ReplicaId,
  message: Extract<HotStuffMessage, { type: 'FETCH' }>,
): void {
  const { above, size, takesState } = message;
  const branch = branchAbove(above, hotStuff.state.nodes.get(message.block) ?? null);
  if (branch[0]?.block.height !== above + 1) return offerCheckpoint(hotStuff, from, above);
  const history = branch.map(({ block }) => block);
  const offer = takesState ? checkpointAbove(hotStuff, above) : null;
  if (offer && isStateTransferCheaper(offer.snapshot, history.slice(0, offer.height - above))) {
    return offerCheckpoint(hotStuff, from, above);
  }

  const count = prefixWithin(history.slice(0, limits.blocksPerMessageMax), size).length;
  const blocks: Block[] = [];
  let lastQC: Certificate | null = null;
  // At least one block always fits, because `batchSchema` limits the size of a batch.
  let bytes = limits.votersMax * statementBytesMax;
  for (const { digest, block } of branch) {
    bytes += bytesOfBlock(block);
    const isFull = blocks.length >= count || bytes > listBytesMax;
    if (isFull || !mayAnswer(hotStuff, from, digest)) {
      lastQC = block.justify;
      break;
    }
    blocks.push(block);
  }
  if (blocks.length === 0) return;
  sendAnswer<HotStuffMessage>(hotStuff, from, { type: 'BLOCKS', blocks, lastQC });
}

/** An upper bound for the size of a block in a message. */
function bytesOfBlock({ batch, justify }: Block): number {
  return bytesOfBatch(batch) + voteBodies(justify).length * statementBytesMax;
}

/** The blocks above `height` up to `tip`, lowest first, as far as they are kept. */
function branchAbove(height: number, tip: Node | null): { digest: string; block: Block }[] {
  const branch: { digest: string; block: Block }[] = [];
  for (let node = tip; node?.block && node.height > height; node = node.parent) {
    branch.push({ digest: node.digest, block: node.block });
  }
  return branch.reverse();
}

/**
 * Adds fetched blocks to the tree. Each is certified by the next one, and the last by `lastQC`, unless it is the
 * requested block. After a useless answer the replica waits for its timer: otherwise a Byzantine replica could make it
 * ask for ever. Our addition (C13).
 */
export function onBlocks(
  hotStuff: HotStuff,
  from: ReplicaId,
  { blocks, lastQC }: Extract<HotStuffMessage, { type: 'BLOCKS' }>,
): void {
  const { state, rules } = hotStuff;
  const { blockFetch } = state;
  if (!blockFetch) return;
  const certifies = (qc: Certificate | null, digest: string): boolean =>
    qc?.block === digest && isValidQC(hotStuff, qc, rules.phases[0]);
  let last: Node | null = null;
  const newBlocks: Block[] = [];
  for (const [i, block] of blocks.entries()) {
    const digest = digestOf(block, state.setting);
    const parent = state.nodes.get(block.justify.block);
    if (!parent || !certifies(block.justify, parent.digest)) break;
    if (block.height !== parent.height + 1 || block.view <= parent.view) break;
    const certificate = blocks[i + 1]?.justify ?? lastQC;
    if (digest !== blockFetch.blockDigest && !certifies(certificate, digest)) break;
    if (!state.nodes.has(digest)) newBlocks.push(block);
    last = addBlock(hotStuff, block, { parent, digest });
  }
  if (!last) return note(hotStuff, { note: 'blocksRefused', from });
  if (newBlocks.length > 0) {
    blockFetch.failureCount = 0;
    blockFetch.reachedHeight = last.height;
  }
  if (newBlocks.length > 0 && last.digest === blockFetch.blockDigest) blockFetch.outrunCount++;
  const missingQC = missingBlockQC(state);
  if (missingQC && blockFetch.outrunCount > outrunCountMax)
    addProposedBranch(hotStuff, blockFetch, missingQC.block);
  // A response to an older request triggers no new one: two requests in flight would fetch each block twice (K24).
  const isAwaited = blocks[0]?.height === blockFetch.aboveHeight + 1;
  if (!isAwaited || !missingBlockQC(state)) return;
  recordAnswerSize(state.peerRotation, jsonSizeOf(newBlocks));
  if (state.peerRotation.isTurnEnding) switchPeer(hotStuff, blockFetch, nextFetchPeer(state));
  askForBlocks(hotStuff, blockFetch, Math.max(last.height, blockFetch.reachedHeight ?? 0));
}
