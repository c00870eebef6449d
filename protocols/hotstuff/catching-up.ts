/** How a replica that fell behind catches up: by the blocks that it lacks, or by a whole state. */
import { hasHadEnough, mayAnswer, sendAnswer } from '#protocols/shared/kit/answers.ts';
import { listBytesMax } from '#protocols/shared/kit/requests/batches.ts';
import {
  beginDownload,
  downloaded,
  firstWanted,
  givePieces,
  nextWanted,
  type Pieces,
  takePiece,
} from '#protocols/shared/kit/certified-state.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { statementBytesMax, bytesOfBatch } from '#protocols/shared/kit/requests/signed-batch.ts';
import { digestOf, type Node, saidIn } from './certificates.ts';
import { makeStable, keepDigest } from './execution.ts';
import { installWrites } from './durable.ts';
import type {
  HotStuffMessage,
  FetchState,
  StatePieces,
  StateData,
  Certificate,
  Block,
} from './messages.ts';
import { addBlock, isOfPhase, onCertified } from './ordering.ts';
import { armFetch, disarmFetch } from './pacemaker.ts';
import { type Snapshot, parseState } from './setting.ts';
import {
  type HotStuff,
  send,
  note,
  type IncomingState,
  findHelper,
  type StableCheckpoint,
  findHead,
  missingIn,
} from './state.ts';

// If a replica's missing blocks are deleted, it fetches a state in pieces (C15; `kit/certified-state.ts`).

/**
 * Offers a state instead of the deleted blocks above height `above`. The state is kept long enough to be fetched:
 * otherwise each new checkpoint would make the receiver start again.
 */
function offerStable(hotStuff: HotStuff, to: ReplicaId, above: number): void {
  const { state } = hotStuff;
  const offer = [state.offered, state.stable].find((held) => held && held.height > above);
  if (!offer || !mayAnswer(hotStuff, to, `stable ${offer.height}`)) return;
  state.offered ??= offer;
  const { block, certificate } = offer;
  sendAnswer<HotStuffMessage>(hotStuff, to, { type: 'STABLE', block, certificate });
}

/**
 * Begins to fetch the state that the helper offers, if a quorum voted for it and it is ahead of this replica. Our
 * addition: the paper deletes no blocks (C15).
 */
export function onStable(
  hotStuff: HotStuff,
  from: ReplicaId,
  { block, certificate }: Extract<HotStuffMessage, { type: 'STABLE' }>,
): void {
  const { state, rules } = hotStuff;
  const { fetching, helper, incoming, committed } = state;
  const { checkpoint } = block;
  if (!fetching || from !== helper) return;
  if (!checkpoint) return;
  const { height } = checkpoint;
  if (height <= Math.max(committed.height, incoming?.height ?? 0)) return;
  const isProven =
    certificate.block === digestOf(block, state.setting) &&
    isOfPhase(hotStuff, certificate, rules.phases[0]);
  if (!isProven) return note(hotStuff, { note: 'stateRefused', height, from });
  // A liar that offers one state after another would keep this replica from ever finishing one.
  if (incoming?.isOfHelper) return onFetchTimeout(hotStuff);
  state.incoming = { ...checkpoint, block, certificate, download: null, isOfHelper: true };
  note(hotStuff, { note: 'stateFetched', height, from });
  askForState(hotStuff, state.incoming);
}

/** Asks for the first missing pieces, or for the list of pieces if that is missing. */
function askForState(hotStuff: HotStuff, { height, download }: IncomingState): void {
  const pieces = download ? firstWanted(download) : [];
  send(hotStuff, [hotStuff.state.helper], { type: 'FETCH-STATE', height, pieces });
  armFetch(hotStuff);
}

/**
 * Sends the list of pieces or the pieces that are asked for, or offers the state that it has instead. Our addition
 * (C15).
 */
export function onFetchState(
  hotStuff: HotStuff,
  from: ReplicaId,
  { height, pieces }: FetchState,
): void {
  const { state } = hotStuff;
  const offer = [state.offered, state.stable].find((held) => held?.height === height);
  if (!offer) return offerStable(hotStuff, from, height);
  state.offered ??= offer;
  const { snapshot } = offer;
  if (pieces.length === 0 && mayAnswer(hotStuff, from, `pieces ${height}`)) {
    const list: StatePieces = { type: 'STATE', height, pieces: snapshot.pieceDigests };
    sendAnswer(hotStuff, from, list);
  }
  const messageOf = (piece: number, data: string): StateData => {
    return { type: 'DATA', height, piece, data };
  };
  givePieces(hotStuff, { by: from, checkpoint: height, wanted: pieces }, snapshot, messageOf);
}

/**
 * Keeps the list of a state's pieces, and asks for the first ones. Any replica may send the list: it must have the
 * digest that a quorum vouched for. Our addition (C15).
 */
export function onStatePieces(
  hotStuff: HotStuff,
  from: ReplicaId,
  { height, pieces }: StatePieces,
): void {
  const { incoming, stable } = hotStuff.state;
  if (incoming?.height !== height || incoming.download) return;
  if (!hotStuff.rules.isVouchedFor(pieces, incoming)) {
    return note(hotStuff, { note: 'stateRefused', height, from });
  }
  incoming.download = beginDownload(pieces, [stable?.snapshot]);
  askForState(hotStuff, incoming);
}

/**
 * Keeps a piece of the state, and asks for the next one or installs the whole. Any replica may send a piece: the digest
 * shows whether it is right. Our addition (C15).
 */
export function onStateData(hotStuff: HotStuff, from: ReplicaId, message: StateData): void {
  const { incoming, helper } = hotStuff.state;
  const { height } = message;
  if (incoming?.height !== height || !incoming.download) return;
  const result = takePiece(incoming.download, message, hotStuff.rules);
  if (result === 'false') note(hotStuff, { note: 'stateRefused', height, from });
  if (result !== 'taken') return;
  const whole = downloaded(incoming.download);
  if (whole) return install(hotStuff, incoming, whole);
  const pieces = nextWanted(incoming.download);
  if (pieces.length > 0) send(hotStuff, [helper], { type: 'FETCH-STATE', height, pieces });
  armFetch(hotStuff);
}

/**
 * Installs everything in one step, on the disk too. After an earlier crash the old state is intact, and fetching starts
 * again.
 */
function install(hotStuff: HotStuff, incoming: IncomingState, whole: Pieces): void {
  const { state, effects } = hotStuff;
  const { height, block, certificate, digest } = incoming;
  state.incoming = null;
  state.fetching = null;
  const snapshot = { height, digest, ...whole };
  if (height <= state.committed.height) return;
  if (!restoreState(hotStuff, snapshot)) return;
  const stable: StableCheckpoint = { height, digest, block, certificate, snapshot };
  makeStable(hotStuff, stable);
  effects.push({ type: 'persist', writes: installWrites(stable) });
  note(hotStuff, { note: 'stateInstalled', height, from: state.helper });
}

/** Continues from `snapshot`, whose block becomes the lowest one kept. `false` if no replica can have written it. */
export function restoreState(hotStuff: HotStuff, snapshot: Snapshot): boolean {
  const { state, rules, context, effects } = hotStuff;
  const read = parseState(snapshot);
  if (!read) return false;
  const { block: digest, height, view, justifyView, commandHeight, index } = read;
  const { service } = context;
  const wasStopped = service.stopped;
  service.resume(read.service);
  const root = { digest, view, height, justifyView, commandHeight };
  state.offered = null;
  state.root = { ...root, block: null, parent: null, committedHeight: height };
  state.committed = state.root;
  state.nodes.clear();
  state.nodes.set(digest, state.root);
  findHead(state);
  state.index = index;
  state.fruitlessViews = rules.fruitlessAfterCommit(state);
  keepDigest(state, snapshot);
  effects.push({ type: 'restore', index });
  if (state.head) onCertified(hotStuff, state.head, state.highQC);
  state.requests.deleteAnswered(service);
  if (read.service.stoppedAt !== null && !wasStopped) {
    const at = read.service.stoppedAt;
    note(hotStuff, { note: 'epochEnded', index: at, digest: service.digest() });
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
  if (missingIn(state) && state.stopped === null) {
    if (!state.fetching) askForBlocks(hotStuff, state.committed.height);
    return;
  }
  if (state.fetching) disarmFetch(hotStuff);
  state.fetching = null;
  state.incoming = null;
}

/** @param failures consecutive requests before this one without a useful answer */
function askForBlocks(hotStuff: HotStuff, above: number, failures = 0): void {
  const { state } = hotStuff;
  const missing = missingIn(state);
  if (!missing) return;
  const { block } = missing;
  findHelper(state, missing, failures > 0);
  state.fetching = { block, above, failures };
  note(hotStuff, { note: 'blocksFetched', from: state.helper, height: above });
  send(hotStuff, [state.helper], { type: 'FETCH', block, above });
  armFetch(hotStuff);
}

/**
 * Asks another replica, since no useful answer came. The missing block may be on another branch, so each further
 * failure asks from a lower height. Our addition (C13).
 */
export function onFetchTimeout(hotStuff: HotStuff): void {
  const { state } = hotStuff;
  const { incoming, fetching, committed } = state;
  if (!fetching) return;
  if (incoming) {
    fetching.failures++;
    incoming.isOfHelper = false;
    findHelper(state, incoming.certificate, true);
    return askForState(hotStuff, incoming);
  }
  const { above, failures } = fetching;
  const lower = above - Math.floor(2 ** (failures - 1));
  askForBlocks(hotStuff, Math.max(committed.height, lower), failures + 1);
}

/**
 * Sends the requested blocks, lowest first, as many as fit one message. Offers a state if the lowest are deleted. Our
 * addition: the paper leaves out how missing blocks are fetched (C13).
 */
export function onFetch(
  hotStuff: HotStuff,
  from: ReplicaId,
  message: Extract<HotStuffMessage, { type: 'FETCH' }>,
): void {
  const { above } = message;
  if (hasHadEnough(hotStuff, from)) return;
  const branch = branchAbove(above, hotStuff.state.nodes.get(message.block) ?? null);
  if (branch[0]?.block.height !== above + 1) return offerStable(hotStuff, from, above);

  const blocks: Block[] = [];
  let lastQC: Certificate | null = null;
  // There is room for one block at least, since none has a larger batch than `batchSchema` lets through.
  let bytes = limits.votersMax * statementBytesMax;
  for (const { digest, block } of branch) {
    bytes += bytesOfBatch(block.batch) + saidIn(block.justify).length * statementBytesMax;
    const isFull = blocks.length >= limits.blocksPerMessageMax || bytes > listBytesMax;
    if (isFull || !mayAnswer(hotStuff, from, digest)) {
      lastQC = block.justify;
      break;
    }
    blocks.push(block);
  }
  if (blocks.length === 0) return;
  sendAnswer<HotStuffMessage>(hotStuff, from, { type: 'BLOCKS', blocks, lastQC });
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
 * requested block. After a useless answer the replica waits for its timer: otherwise a liar could make it ask for ever.
 * Our addition (C13).
 */
export function onBlocks(
  hotStuff: HotStuff,
  from: ReplicaId,
  { blocks, lastQC }: Extract<HotStuffMessage, { type: 'BLOCKS' }>,
): void {
  const { state, rules } = hotStuff;
  const { fetching } = state;
  if (!fetching || state.incoming) return;
  const isProof = (qc: Certificate | null, digest: string): boolean =>
    qc?.block === digest && isOfPhase(hotStuff, qc, rules.phases[0]);
  let last: Node | null = null;
  for (const [i, block] of blocks.entries()) {
    const digest = digestOf(block, state.setting);
    const parent = state.nodes.get(block.justify.block);
    if (!parent || !isProof(block.justify, parent.digest)) break;
    if (block.height !== parent.height + 1 || block.view <= parent.view) break;
    const certificate = blocks[i + 1]?.justify ?? lastQC;
    if (digest !== fetching.block && !isProof(certificate, digest)) break;
    last = addBlock(hotStuff, block, { parent, digest });
  }
  if (!last) return note(hotStuff, { note: 'blocksRefused', from });
  // The blocks of a late answer are here already.
  if (last.height > fetching.above) askForBlocks(hotStuff, last.height);
}
