/**
 * P12: a replica that is behind a proven checkpoint asks one other replica for the missing decisions. If these are
 * deleted, it is offered a state instead, and fetches that in pieces (`kit/certified-state.ts`). Then it asks for the
 * decisions after that state.
 */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { mayAnswer, sendAnswer } from '#protocols/shared/kit/answers.ts';
import {
  beginDownload,
  downloaded,
  firstWanted,
  givePieces,
  nextWanted,
  patienceAfter,
  type Pieces,
  takePiece,
} from '#protocols/shared/kit/certified-state.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import { keepCheckpoint, learnProof, makeStable } from './checkpoints.ts';
import { restoreState } from './execution.ts';
import type { Checkpoint, Fetch, FetchDecided, SlotMessage, StateData } from './messages.ts';
import {
  type CheckpointProof,
  type SlotsCore,
  othersThan,
  type SlotState,
  stretchFrom,
  type StateTransfer,
} from './state.ts';

/**
 * Learns a stable checkpoint from its proof, and catches up if it is behind (PBFT §4.3; P12). Returns whether the proof
 * is valid.
 */
export function onStable(core: SlotsCore, checkpoints: readonly Signed<Checkpoint>[]): boolean {
  const { state, rules } = core;
  const proof = rules.stableProof(checkpoints, state.setting);
  if (!proof) return false;
  if (proof.n <= state.stable.n) return true;
  // The proof may arrive before this replica executed the slot. It replaces earlier checkpoints of its signers.
  for (const checkpoint of checkpoints) {
    state.checkpoints.get(checkpoint.signer)?.delete(proof.n);
    keepCheckpoint(state, checkpoint);
  }
  learnProof(core, proof);
  // It answers a STATUS: nobody will send the slots below it again.
  if (!state.transfer) catchUp(core);
  return true;
}

/** Called after every step. Votes for slots that far ahead were not kept, so this replica asks for the decisions. */
export function updateTransfer(core: SlotsCore): void {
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
    ask(core, transfer);
  } else if (!proven) {
    state.transfer = null;
  }
}

/**
 * Asks for help the first time, or again after a time without progress. If the current replier sent something useful, a
 * message was probably lost, and it is asked again. Otherwise the next replica is asked.
 */
export function catchUp(core: SlotsCore): void {
  const { state } = core;
  const { proven, transfer, self, setting } = state;
  if (!proven) return;
  if (!transfer) {
    const replier = replicaAfter(self, state);
    state.transfer = { replier, helped: false, silences: 0, inVain: 0, askedAt: 0, incoming: null };
    return ask(core, state.transfer);
  }
  if (transfer.helped) return askAnew(core, transfer, transfer.replier);
  transfer.silences++;
  if (transfer.silences >= patienceAfter(transfer.inVain, setting.voters)) askNext(core, transfer);
}

function askNext(core: SlotsCore, transfer: StateTransfer): void {
  transfer.inVain++;
  if (transfer.incoming) transfer.incoming.isOfReplier = false;
  askAnew(core, transfer, replicaAfter(transfer.replier, core.state));
}

/** Asks `replier`, and gives it the full time to answer. */
function askAnew(core: SlotsCore, transfer: StateTransfer, replier: ReplicaId): void {
  transfer.replier = replier;
  transfer.helped = false;
  transfer.silences = 0;
  ask(core, transfer);
}

/** The next other replica on the roster. */
function replicaAfter(last: ReplicaId, state: SlotState): ReplicaId {
  const { voters } = state.setting;
  const others = othersThan(state);
  return others.find((id) => voters.indexOf(id) > voters.indexOf(last)) ?? others[0] ?? last;
}

/** Asks for the first missing pieces of the incoming state, or for decisions. */
function ask(core: SlotsCore, transfer: StateTransfer): void {
  const { stable, executed } = core.state;
  const { replier, incoming } = transfer;
  transfer.askedAt = stable.n;
  const message: SlotMessage = incoming
    ? { type: 'FETCH', n: incoming.proof.n, pieces: firstWanted(incoming) }
    : { type: 'FETCH-DECIDED', stable: stable.n, executed };
  core.effects.push({ type: 'send', to: [replier], message });
}

/**
 * Begins to fetch the state that the replier offers, if a quorum signed its checkpoint and the list of pieces has that
 * digest. PBFT §4.3 asks for such a transfer; the messages are ours (P12).
 */
export function onState(
  core: SlotsCore,
  from: ReplicaId,
  { checkpoints, pieces: pieceDigests }: Extract<SlotMessage, { type: 'STATE' }>,
): void {
  const { state, rules, effects } = core;
  const { transfer, setting, executed, stableSnapshot } = state;
  if (transfer?.replier !== from) return;
  const proof = rules.stableProof(checkpoints, setting);
  if (!proof || rules.checkpointDigest(pieceDigests) !== proof.digest) {
    return refuseState(core, transfer, proof?.n ?? 0);
  }
  const { incoming } = transfer;
  if (proof.n <= executed || proof.n === incoming?.proof.n) return;
  // A liar that offers one state after another would keep this replica from ever finishing one.
  if (incoming?.isOfReplier) return askNext(core, transfer);
  const download = beginDownload(pieceDigests, [stableSnapshot, incoming]);
  transfer.incoming = { ...download, proof, isOfReplier: true };
  effects.push({ type: 'note', note: { note: 'stateFetched', n: proof.n, from } });
  ask(core, transfer);
}

/**
 * Keeps a piece of the state, and asks for the next one or installs the whole. Any replica may send a piece: the digest
 * shows whether it is right. PBFT §4.3 asks for such a transfer; the messages are ours (P12).
 */
export function onStateData(core: SlotsCore, from: ReplicaId, message: StateData): void {
  const { state, rules, effects } = core;
  const { transfer } = state;
  const { n } = message;
  if (transfer?.incoming?.proof.n !== n) return;
  const { incoming, replier } = transfer;
  const result = takePiece(incoming, message, rules);
  if (result === 'false' && from === replier) refuseState(core, transfer, n);
  if (result !== 'taken') return;
  transfer.helped = true;
  const whole = downloaded(incoming);
  if (whole) return install(core, incoming.proof, whole, from);
  const pieces = nextWanted(incoming);
  if (pieces.length === 0) return;
  effects.push({ type: 'send', to: [replier], message: { type: 'FETCH', n, pieces } });
}

function refuseState(core: SlotsCore, transfer: StateTransfer, n: number): void {
  core.effects.push({ type: 'note', note: { note: 'stateRefused', n, from: transfer.replier } });
  askNext(core, transfer);
}

/** Installs the state, the client table and h in one step (P12). `updateTransfer` then asks for the later decisions. */
function install(core: SlotsCore, proof: CheckpointProof, whole: Pieces, from: ReplicaId): void {
  const { state, effects } = core;
  const { n, digest } = proof;
  const snapshot = { n, digest, ...whole };
  if (!restoreState(core, snapshot)) return;
  makeStable(core, proof, snapshot);
  state.past = [stretchFrom(proof, snapshot)];
  effects.push({ type: 'note', note: { note: 'stateInstalled', n, from } });
  core.ordering.executeReady();
}

// The side of the replica that helps.

/**
 * Sends the decisions after `executed`, or offers a state if they are deleted. The proof of each checkpoint among them
 * moves the window of `from`, so that one answer can fill several windows. Our addition (P12).
 */
export function onFetchDecided(
  core: SlotsCore,
  from: ReplicaId,
  { stable, executed }: Omit<FetchDecided, 'type'>,
): void {
  const { state, ordering } = core;
  const [older, newer = older] = state.past;
  if (executed < older.start.n) return offerState(core, from);
  const last = Math.min(stable + limits.slotsPerAnswerMax, state.executed);
  for (let n = stable + 1; n <= last; n++) {
    const decided = ordering.decided(n) ?? older.decided.get(n) ?? newer.decided.get(n);
    if (n > executed && decided && mayAnswer(core, from, `decided ${n}`)) {
      // A decision is the protocol's own message, or a list of them. The layer does not know them.
      sendAnswer(core, from, ...([decided].flat() as SlotMessage[]));
    }
    const proof = older.stable.get(n) ?? newer.stable.get(n);
    if (proof && mayAnswer(core, from, `stable ${n}`)) {
      sendAnswer<SlotMessage>(core, from, { type: 'STABLE', checkpoints: proof.checkpoints });
    }
  }
}

function offerState(core: SlotsCore, to: ReplicaId): void {
  const [first, last = first] = core.state.past;
  if (!last.snapshot || !mayAnswer(core, to, `state ${last.start.n}`)) return;
  const { checkpoints } = last.start;
  const pieces = last.snapshot.pieceDigests;
  sendAnswer<SlotMessage>(core, to, { type: 'STATE', checkpoints, pieces });
}

/**
 * Sends pieces of a state, or offers another state if that one is deleted. PBFT §4.3 asks for such a transfer; the
 * messages are ours (P12).
 */
export function onFetch(core: SlotsCore, from: ReplicaId, { n, pieces }: Fetch): void {
  const snapshot = core.state.past.find(({ start }) => start.n === n)?.snapshot;
  if (!snapshot) return offerState(core, from);
  const asked = { by: from, checkpoint: n, wanted: pieces };
  givePieces<SlotMessage>(core, asked, snapshot, (piece, data) => ({
    type: 'DATA',
    n,
    piece,
    data,
  }));
}
