/**
 * P12: a replica that is behind a proven checkpoint asks one other replica for the missing decisions, window by window.
 * If these are deleted, it gets a state instead. It fetches all pieces of this state, even if later checkpoints become
 * stable meanwhile, and checks each one against the proof. Then it asks for the decisions after that state.
 */
import type { ReplicaId } from '../contract/ids.ts';
import { limits } from '../contract/limits.ts';
import { mayAnswer } from '../kit/answers.ts';
import { sha256Hex } from '../kit/digest.ts';
import type { Signed } from '../kit/signed.ts';
import { keep, learnProof, makeStable } from './checkpoints.ts';
import { restoreState } from './execution.ts';
import type { Checkpoint, Fetch, FetchDecided, SlotMessage, StateData } from './messages.ts';
import {
  type CheckpointProof,
  type Core,
  type Incoming,
  othersThan,
  stretchFrom,
  type Transfer,
} from './state.ts';

/** Handles the proof of a checkpoint from another replica. Returns whether it is valid. */
export function onStable(core: Core, checkpoints: readonly Signed<Checkpoint>[]): boolean {
  const { state, rules } = core;
  const proof = rules.stableProof(checkpoints, state.setting);
  if (!proof || proof.n <= state.stable.n) return proof !== null;
  // The proof may arrive before this replica executed the slot. It replaces earlier checkpoints of its signers.
  for (const checkpoint of checkpoints) {
    state.checkpoints.get(checkpoint.signer)?.delete(proof.n);
    keep(state, checkpoint);
  }
  learnProof(core, proof);
  // It answers a STATUS: nobody will send the slots below it again.
  if (!state.transfer) catchUp(core);
  return true;
}

/** Called after every step. Votes for slots that far ahead were not kept, so this replica asks for the decisions. */
export function updateTransfer(core: Core): void {
  const { state, rules } = core;
  const { proven, transfer } = state;
  if (!transfer) {
    if (proven && !rules.isNear(proven.n, state)) catchUp(core);
    return;
  }
  const { stable, executed } = state;
  if (transfer.incoming && transfer.incoming.proof.n <= executed) transfer.incoming = null;
  if (!transfer.incoming && stable.n > transfer.askedAt) {
    transfer.helped = true;
    askOn(core, transfer);
  } else if (!proven) state.transfer = null;
}

/**
 * Asks for help the first time, or again after a time without progress. If the current replier sent something useful, a
 * message was probably lost, and it is asked again. Otherwise the next replica is asked.
 */
export function catchUp(core: Core): void {
  const { proven, transfer, self } = core.state;
  if (!proven) return;
  if (!transfer?.helped) return askNext(core, transfer?.replier ?? self);
  transfer.helped = false;
  if (transfer.incoming) transfer.incoming.asked = 0;
  askOn(core, transfer);
}

/** Asks the replica after `last` on the roster. */
function askNext(core: Core, last: ReplicaId): void {
  const { state } = core;
  const { voters } = state.setting;
  const others = othersThan(state);
  const here = voters.indexOf(last);
  const replier = others.find((id) => voters.indexOf(id) > here) ?? others[0];
  if (replier === undefined) return;
  const incoming = state.transfer?.incoming ?? null;
  if (incoming) incoming.asked = 0;
  state.transfer = { replier, helped: false, askedAt: 0, incoming };
  askOn(core, state.transfer);
}

/** Asks for the next pieces of the incoming state, or for decisions. */
function askOn(
  { state, effects }: Core,
  transfer: Transfer,
  count: number = limits.chunksInFlightMax,
): void {
  const { replier, incoming } = transfer;
  const send = (message: SlotMessage): void => {
    effects.push({ type: 'send', to: [replier], message });
  };
  if (!incoming) {
    const { stable, executed } = state;
    transfer.askedAt = stable.n;
    return send({ type: 'FETCH-DECIDED', stable: stable.n, executed });
  }
  const { proof, pieceDigests, pieces } = incoming;
  const wanted: number[] = [];
  while (wanted.length < count && incoming.asked < pieceDigests.length) {
    const piece = incoming.asked++;
    if (pieces[piece] === undefined) wanted.push(piece);
  }
  if (wanted.length > 0) send({ type: 'FETCH', n: proof.n, pieces: wanted });
}

/** Accepts an offered state if a quorum signed its checkpoint and the list of pieces has that digest. */
export function onState(
  core: Core,
  from: ReplicaId,
  { checkpoints, pieces: pieceDigests }: Extract<SlotMessage, { type: 'STATE' }>,
): void {
  const { state, rules, effects } = core;
  const { transfer, setting, executed } = state;
  if (transfer?.replier !== from) return;
  const proof = rules.stableProof(checkpoints, setting);
  if (!proof || proof.n <= executed || rules.checkpointDigest(pieceDigests) !== proof.digest) {
    return refuseState(core, from, proof?.n ?? 0);
  }
  if (transfer.incoming?.proof.n === proof.n) return;
  const known = knownPieces(core);
  const pieces = pieceDigests.map((digest) => known.get(digest));
  const missing = pieces.filter((piece) => piece === undefined).length;
  transfer.incoming = { proof, pieceDigests, pieces, missing, asked: 0 };
  effects.push({ type: 'note', note: { note: 'stateFetched', n: proof.n, from } });
  if (missing === 0) install(core, transfer.incoming, from);
  else askOn(core, transfer);
}

/** By digest: the pieces of its own checkpoint and of an unfinished transfer. They need not be fetched again. */
function knownPieces({ state }: Core): ReadonlyMap<string, string> {
  const known = new Map<string, string>();
  for (const held of [state.stableSnapshot, state.transfer?.incoming]) {
    for (const [i, digest] of held?.pieceDigests.entries() ?? []) {
      const piece = held?.pieces[i];
      if (piece !== undefined) known.set(digest, piece);
    }
  }
  return known;
}

/** Any replica may send a piece: the digest shows whether it is right. */
export function onStateData(core: Core, from: ReplicaId, { n, piece, data }: StateData): void {
  const { transfer } = core.state;
  const incoming = transfer?.incoming;
  if (!transfer || incoming?.proof.n !== n) return;
  const { pieceDigests, pieces } = incoming;
  if (piece >= pieceDigests.length || pieces[piece] !== undefined) return;
  if (sha256Hex(data) !== pieceDigests[piece]) {
    if (from === transfer.replier) refuseState(core, from, n);
    return;
  }
  pieces[piece] = data;
  incoming.missing--;
  transfer.helped = true;
  if (incoming.missing === 0) install(core, incoming, from);
  else askOn(core, transfer, 1);
}

function refuseState(core: Core, from: ReplicaId, n: number): void {
  core.effects.push({ type: 'note', note: { note: 'stateRefused', n, from } });
  askNext(core, from);
}

/** Installs the state, the client table and h in one step (P12). */
function install(core: Core, { proof, pieceDigests, pieces }: Incoming, from: ReplicaId): void {
  const { state, effects } = core;
  if (state.transfer) state.transfer.incoming = null;
  const { n, digest } = proof;
  const snapshot = { n, digest, pieceDigests, pieces: pieces.map((piece) => piece ?? '') };
  if (n <= state.executed || !restoreState(core, snapshot)) return;
  makeStable(core, proof, snapshot);
  state.past = [stretchFrom(proof, snapshot)];
  effects.push({ type: 'note', note: { note: 'stateInstalled', n, from } });
  core.ordering.executeReady();
}

// The side of the replica that helps.

/** Sends the decisions after `executed` within the window of `from`, or offers a state if they are deleted. */
export function onFetchDecided(
  core: Core,
  from: ReplicaId,
  { stable, executed }: FetchDecided,
): void {
  const { state, ordering, effects } = core;
  const { past, setting } = state;
  const [first] = past;
  if (!first || executed < first.start.n) return offerState(core, from);
  const send = (what: string, message: unknown): void => {
    if (!mayAnswer(core, from, what)) return;
    // A decision is the protocol's own message, which the layer does not know.
    effects.push({ type: 'send', to: [from], message: message as SlotMessage });
  };
  let proof: CheckpointProof | null = null;
  for (let n = stable + 1; n <= stable + setting.window; n++) {
    const decided =
      ordering.decided(n) ?? past.find((stretch) => stretch.decided.has(n))?.decided.get(n);
    if (n > executed && decided) send(`decided ${n}`, decided);
    proof = past.find((stretch) => stretch.stable.has(n))?.stable.get(n) ?? proof;
  }
  if (proof) send(`stable ${proof.n}`, { type: 'STABLE', checkpoints: proof.checkpoints });
}

function offerState(core: Core, to: ReplicaId): void {
  const { state, effects } = core;
  const last = state.past.at(-1);
  if (!last?.snapshot || !mayAnswer(core, to, `state ${last.start.n}`)) return;
  const { checkpoints } = last.start;
  const message = { type: 'STATE', checkpoints, pieces: last.snapshot.pieceDigests } as const;
  effects.push({ type: 'send', to: [to], message });
}

/** Sends pieces of a state, or offers another state if that one is deleted. */
export function onFetch(core: Core, from: ReplicaId, { n, pieces }: Fetch): void {
  const { state, effects } = core;
  const snapshot = state.past.find(({ start }) => start.n === n)?.snapshot;
  if (!snapshot) return offerState(core, from);
  for (const piece of pieces) {
    const data = snapshot.pieces[piece];
    if (data === undefined || !mayAnswer(core, from, `piece ${n} ${piece}`)) continue;
    effects.push({ type: 'send', to: [from], message: { type: 'DATA', n, piece, data } });
  }
}
