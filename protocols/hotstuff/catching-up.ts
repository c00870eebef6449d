/** How a replica that fell behind catches up: by the blocks that it lacks, or by a whole state. */
import { mayAnswer } from '../kit/answers.ts';
import { listBytesMax } from '../kit/batches.ts';
import type { ReplicaId } from '../contract/ids.ts';
import { limits } from '../contract/limits.ts';
import { statementBytesMax, bytesOfBatch } from '../kit/signed-batch.ts';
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
import { snapshotFrom, type Snapshot, parseState } from './setting.ts';
import {
  type HotStuff,
  send,
  note,
  type Incoming,
  findHelper,
  type StableCheckpoint,
  findHead,
  missingIn,
} from './state.ts';

// C15: if a replica's missing blocks are deleted, it fetches a state in pieces from one that vouched for it.

/**
 * Offers a state instead of the deleted blocks above height `above`. The state is kept long enough to be fetched:
 * otherwise each new checkpoint would make the receiver start again.
 */
export function sayStable(hotStuff: HotStuff, to: ReplicaId, above: number): void {
  const { state } = hotStuff;
  const shown = [state.lent, state.stable].find((held) => held && held.height > above);
  if (!shown || !mayAnswer(hotStuff, to, `stable ${shown.height}`)) return;
  state.lent ??= shown;
  const { block, certificate } = shown;
  send(hotStuff, [to], { type: 'STABLE', block, certificate });
}

/** Accepts only a state that a quorum voted for and that is ahead of this replica. */
export function onStable(
  hotStuff: HotStuff,
  from: ReplicaId,
  { block, certificate }: Extract<HotStuffMessage, { type: 'STABLE' }>,
): void {
  const { state, rules } = hotStuff;
  const { checkpoint } = block;
  if (!state.fetching || !checkpoint) return;
  if (checkpoint.height <= Math.max(state.committed.height, state.incoming?.height ?? 0)) return;
  const isProven =
    certificate.block === digestOf(block, state.setting) &&
    isOfPhase(hotStuff, certificate, rules.phases[0]);
  if (!isProven) return note(hotStuff, { note: 'stateRefused', height: checkpoint.height, from });
  // If the sender is honest, it has this state. The others may only have a later one.
  state.helper = from;
  state.incoming = {
    ...checkpoint,
    block,
    certificate,
    pieceDigests: null,
    pieces: new Map(),
    asked: 0,
  };
  note(hotStuff, { note: 'stateFetched', height: checkpoint.height, from });
  ask(hotStuff, state.incoming);
}

/** The timer expired without a useful answer. */
export function turnToAnother(hotStuff: HotStuff, incoming: Incoming): void {
  findHelper(hotStuff.state, incoming.certificate, true);
  incoming.asked = 0;
  ask(hotStuff, incoming);
}

/** Asks for the list of digests, or for the next pieces. */
function ask(
  hotStuff: HotStuff,
  incoming: Incoming,
  count: number = limits.chunksInFlightMax,
): void {
  const { height, pieceDigests, pieces } = incoming;
  armFetch(hotStuff);
  const wanted: number[] = [];
  while (pieceDigests && wanted.length < count && incoming.asked < pieceDigests.length) {
    const piece = incoming.asked++;
    if (!pieces.has(piece)) wanted.push(piece);
  }
  if (pieceDigests && wanted.length === 0) return;
  send(hotStuff, [hotStuff.state.helper], { type: 'FETCH-STATE', height, pieces: wanted });
}

/** Sends what is asked for, or offers the state that it has instead. */
export function onFetchState(
  hotStuff: HotStuff,
  from: ReplicaId,
  { height, pieces }: FetchState,
): void {
  const { lent, stable, snapshots } = hotStuff.state;
  const shown = [lent, stable].find((held) => held?.height === height);
  const held = shown?.snapshot ?? snapshots.get(height);
  if (!held) return sayStable(hotStuff, from, height);
  if (pieces.length === 0 && mayAnswer(hotStuff, from, `pieces ${height}`)) {
    send(hotStuff, [from], { type: 'STATE', height, pieces: held.pieceDigests });
  }
  for (const piece of pieces) {
    const data = held.pieces[piece];
    if (data === undefined || !mayAnswer(hotStuff, from, `piece ${height} ${piece}`)) continue;
    send(hotStuff, [from], { type: 'DATA', height, piece, data });
  }
}

/** The list must have the digest that a quorum vouched for. */
export function onStatePieces(
  hotStuff: HotStuff,
  from: ReplicaId,
  { height, pieces }: StatePieces,
): void {
  const { state, rules } = hotStuff;
  const { incoming, helper } = state;
  if (incoming?.height !== height || helper !== from || incoming.pieceDigests) return;
  if (!rules.isVouchedFor(pieces, incoming))
    return note(hotStuff, { note: 'stateRefused', height, from });
  incoming.pieceDigests = pieces;
  ask(hotStuff, incoming);
}

export function onStateData(
  hotStuff: HotStuff,
  from: ReplicaId,
  { height, piece, data }: StateData,
): void {
  const { incoming, helper } = hotStuff.state;
  if (incoming?.height !== height || helper !== from) return;
  const { pieceDigests, pieces } = incoming;
  const digest = pieceDigests?.[piece];
  if (!pieceDigests || digest === undefined || pieces.has(piece)) return;
  if (!hotStuff.rules.isPiece(data, digest)) {
    return note(hotStuff, { note: 'stateRefused', height, from });
  }
  pieces.set(piece, data);
  if (pieces.size < pieceDigests.length) return ask(hotStuff, incoming, 1);
  install(
    hotStuff,
    incoming,
    pieceDigests.map((_, i) => pieces.get(i) ?? ''),
  );
}

/**
 * Installs everything in one step, on the disk too. After an earlier crash the old state is intact, and fetching starts
 * again.
 */
function install(hotStuff: HotStuff, incoming: Incoming, pieces: readonly string[]): void {
  const { state, effects } = hotStuff;
  const { height, block, certificate, digest } = incoming;
  state.incoming = null;
  state.fetching = null;
  if (height <= state.committed.height) return;
  const snapshot = snapshotFrom(height, pieces);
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
  state.lent = null;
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
 * Called after every step. Only the blocks of the highest certificates and their ancestors can be missing. One request
 * is in flight at a time, whatever becomes certified meanwhile.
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
 * No useful answer came: asks another replica. The missing block may be on another branch, so each further failure asks
 * from a lower height.
 */
export function onFetchTimeout(hotStuff: HotStuff): void {
  const { incoming, fetching, committed } = hotStuff.state;
  if (incoming) return turnToAnother(hotStuff, incoming);
  if (!fetching) return;
  const { above, failures } = fetching;
  const lower = above - Math.floor(2 ** (failures - 1));
  askForBlocks(hotStuff, Math.max(committed.height, lower), failures + 1);
}

/** Sends the requested blocks, lowest first, as many as fit one message. Offers a state if the lowest are deleted. */
export function onFetch(
  hotStuff: HotStuff,
  from: ReplicaId,
  { block, above }: Extract<HotStuffMessage, { type: 'FETCH' }>,
): void {
  const { state } = hotStuff;
  const path: { readonly digest: string; readonly block: Block }[] = [];
  let node: Node | null = state.nodes.get(block) ?? null;
  for (; node?.block && node.height > above; node = node.parent) {
    path.push({ digest: node.digest, block: node.block });
  }
  if (path.at(-1)?.block.height !== above + 1) return sayStable(hotStuff, from, above);
  if (!mayAnswer(hotStuff, from, 'blocks', limits.blockMessagesAnsweredMax)) return;
  const blocks: Block[] = [];
  let lastQC: Certificate | null = null;
  // There is room for one block at least, since none has a larger batch than `batchSchema` lets through.
  let bytes = limits.votersMax * statementBytesMax;
  for (const { digest, block: next } of path.reverse()) {
    bytes += bytesOfBatch(next.batch) + saidIn(next.justify).length * statementBytesMax;
    const isFull = blocks.length >= limits.blocksPerMessageMax || bytes > listBytesMax;
    if (isFull || !mayAnswer(hotStuff, from, digest)) {
      lastQC = next.justify;
      break;
    }
    blocks.push(next);
  }
  if (blocks.length > 0) send(hotStuff, [from], { type: 'BLOCKS', blocks, lastQC });
}

/**
 * C13: each block is certified by the next one, and the last by `lastQC`, unless it is the requested block. So a quorum
 * voted for each. After a useless answer it waits for its timer: otherwise a liar could make it ask for ever.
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
    if (digest !== fetching.block && !isProof(blocks[i + 1]?.justify ?? lastQC, digest)) break;
    last = addBlock(hotStuff, block, { parent, digest });
  }
  if (!last) return note(hotStuff, { note: 'blocksRefused', from });
  // The blocks of a late answer are here already.
  if (last.height > fetching.above) askForBlocks(hotStuff, last.height);
}
