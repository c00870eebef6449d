/**
 * P12: a replica that is behind a proven checkpoint asks the others in turn for the missing decisions
 * (`kit/helper-turns.ts`). If these are deleted, it is offered a state instead, and fetches that in pieces from all
 * (`kit/downloads.ts`). Then it asks for the decisions after that state.
 */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { mayAnswer, sendAnswer } from '#protocols/shared/kit/answers.ts';
import { givePieces, type Pieces } from '#protocols/shared/kit/certified-state.ts';
import {
  admitOffer,
  askAfterTimeout,
  downloadProgress,
  dropDownloadsUpTo,
  fastestSource,
  hasGiven,
  isFetching,
  noDownloads,
  type PieceQuestion,
  takeOffer,
  takePiece,
} from '#protocols/shared/kit/downloads.ts';
import { armFetch, disarmFetch, helperAfter } from '#protocols/shared/kit/helper-turns.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import { keepCheckpoint, learnProof, makeStable } from './checkpoints.ts';
import { restoreState } from './execution.ts';
import type { Checkpoint, Fetch, FetchDecided, SlotMessage, StateData } from './messages.ts';
import { weakQuorumOf } from './setting.ts';
import {
  type CheckpointProof,
  type SlotsCore,
  othersThan,
  type SlotState,
  stretchFrom,
  type StateTransfer,
} from './state.ts';

/**
 * The slots that a transfer asks for at first, and at least. The number doubles with each full answer, and halves with
 * each that is late. So a long delay costs few round trips, and little bandwidth brings few decisions twice.
 */
const slotsAskedFirst = limits.slotsPerAnswerMax / 4;
const slotsAskedMin = limits.slotsPerAnswerMax / 16;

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
  catchUp(core);
  return true;
}

/** Called after every step. Votes for slots that far ahead were not kept, so this replica asks for the decisions. */
export function updateTransfer(core: SlotsCore): void {
  const { state, rules } = core;
  const { proven, transfer, executed } = state;
  if (state.stopped !== null) return;
  if (!transfer) {
    if (proven && !rules.isNear(proven.n, state)) catchUp(core);
    return;
  }
  dropDownloadsUpTo(transfer.downloads, executed);
  // The last question brings the slots after the proven checkpoint.
  if (executed >= transfer.awaited) onAnswered(core, transfer);
  if (proven) return;
  state.transfer = null;
  disarmFetch(core);
}

/** Begins a transfer if this replica is behind a proven checkpoint, unless one runs. */
export function catchUp(core: SlotsCore): void {
  const { state } = core;
  if (!state.proven || state.transfer) return;
  state.transfer = {
    stage: 'asked',
    progressAtTimer: '',
    inVain: 0,
    slotsAsked: slotsAskedFirst,
    awaited: 0,
    downloads: noDownloads(),
  };
  beginTurn(core, state.transfer, state.helper);
}

/** The open question is answered, so the next one asks for more. Our addition (P12, K23). */
function onAnswered(core: SlotsCore, transfer: StateTransfer): void {
  transfer.slotsAsked = Math.min(2 * transfer.slotsAsked, limits.slotsPerAnswerMax);
  if (transfer.stage === 'ending') return beginTurn(core, transfer, nextHelper(core.state));
  transfer.stage = 'answered';
  askForDecisions(core, transfer);
}

/** Ends the helper's turn, and asks silent sources of a state again. Our addition (P12, K23). */
export function onFetchTimeout(core: SlotsCore): void {
  const { state } = core;
  const { transfer } = state;
  if (!transfer) return;
  askForPieces(core, askAfterTimeout(transfer.downloads));
  if (transfer.stage === 'answered') {
    transfer.stage = 'ending';
    return startTimer(core, transfer);
  }
  if (transfer.progressAtTimer === transferProgress(state)) transfer.inVain++;
  transfer.slotsAsked = Math.max(transfer.slotsAsked / 2, slotsAskedMin);
  beginTurn(core, transfer, nextHelper(state));
}

function beginTurn(core: SlotsCore, transfer: StateTransfer, helper: ReplicaId): void {
  core.state.helper = helper;
  transfer.stage = 'asked';
  startTimer(core, transfer);
  askForDecisions(core, transfer);
}

function startTimer(core: SlotsCore, transfer: StateTransfer): void {
  transfer.progressAtTimer = transferProgress(core.state);
  armFetch(core, transfer.inVain);
}

function nextHelper(state: SlotState): ReplicaId {
  return helperAfter(state.helper, state.setting.voters, othersThan(state));
}

/** A text that changes when this replica executes a slot, or gets pieces of a state that an honest replica has. */
export function transferProgress({ executed, transfer, setting }: SlotState): string {
  return `${executed} ${transfer ? downloadProgress(transfer.downloads, setting.voters) : 0}`;
}

/** Also asks while a state is being fetched: perhaps only a liar has that state, and the others have the decisions. */
function askForDecisions({ state, effects }: SlotsCore, transfer: StateTransfer): void {
  const { executed, proven, helper } = state;
  const stable = state.stable.n;
  const last = Math.min(executed + transfer.slotsAsked, stable + limits.slotsPerAnswerMax);
  transfer.awaited = Math.min(last, proven?.n ?? last);
  if (hasGiven(transfer.downloads, helper)) return;
  const message: SlotMessage = { type: 'FETCH-DECIDED', stable, executed, last };
  effects.push({ type: 'send', to: [helper], message });
}

function askForPieces({ effects }: SlotsCore, questions: readonly PieceQuestion[]): void {
  for (const { to, checkpoint, pieces } of questions) {
    effects.push({ type: 'send', to: [to], message: { type: 'FETCH', n: checkpoint, pieces } });
  }
}

/**
 * K23: a protocol asks for help when nothing moves. A liar could prevent that, with one decision before each timeout. So
 * the protocol calls this function whenever its timer ends after some progress. If f + 1 others were further at the last
 * call than this replica is now, it returns the next helper, and the protocol sends that one its STATUS. Otherwise `null`.
 *
 * @param positions for each other replica the last slot that it says it has reached
 */
export function helperIfLagging(state: SlotState, positions: readonly number[]): ReplicaId | null {
  const { transfer, proven, executed, setting } = state;
  const reached = positions.toSorted((a, b) => b - a)[weakQuorumOf(setting) - 1] ?? 0;
  const due = Math.min(state.due, reached);
  state.due = reached;
  // A transfer has its own turns, but a liar may have begun it with an old proof.
  const covered = transfer && proven ? proven.n + setting.window : executed;
  if (covered >= due) return null;
  state.helper = nextHelper(state);
  return state.helper;
}

/**
 * Fetches the state that `from` offers, if a quorum signed its checkpoint and the list of pieces has that digest. PBFT
 * §4.3 asks for such a transfer; the messages are ours (P12).
 */
export function onState(
  core: SlotsCore,
  from: ReplicaId,
  { checkpoints, pieces: pieceDigests }: Extract<SlotMessage, { type: 'STATE' }>,
): void {
  const { state, rules, effects } = core;
  const { transfer, setting, executed, stableSnapshot: own } = state;
  const others = othersThan(state);
  if (!transfer || !others.includes(from)) return;
  const proof = rules.stableProof(checkpoints, setting);
  if (!proof || rules.checkpointDigest(pieceDigests) !== proof.digest) {
    effects.push({ type: 'note', note: { note: 'stateRefused', n: proof?.n ?? 0, from } });
    if (from === state.helper) beginTurn(core, transfer, nextHelper(state));
    return;
  }
  const { downloads } = transfer;
  const { n } = proof;
  if (n <= executed || !admitOffer(downloads, from, n)) return;
  if (!isFetching(downloads, n)) {
    effects.push({ type: 'note', note: { note: 'stateFetched', n, from } });
  }
  const offer = { checkpoint: n, proof, pieceDigests };
  askForPieces(core, takeOffer(downloads, { from, offer, others, own }));
}

/**
 * Keeps a piece of a state, and asks for more or installs the whole. The digest shows whether the piece is right. PBFT
 * §4.3 asks for such a transfer; the messages are ours (P12).
 */
export function onStateData(core: SlotsCore, from: ReplicaId, { n, piece, data }: StateData): void {
  const { state, rules, effects } = core;
  const { transfer } = state;
  if (!transfer) return;
  const { downloads } = transfer;
  const outcome = takePiece(downloads, { from, checkpoint: n, piece, data }, rules);
  switch (outcome.type) {
    case 'false':
      effects.push({ type: 'note', note: { note: 'stateRefused', n, from } });
      return;
    case 'incomplete':
      return askForPieces(core, outcome.questions);
    case 'whole': {
      const helper = fastestSource(downloads, state.setting.voters) ?? state.helper;
      dropDownloadsUpTo(downloads, n);
      install(core, outcome.proof, outcome.state, from);
      transfer.slotsAsked = slotsAskedFirst;
      return beginTurn(core, transfer, helper);
    }
  }
}

/** Installs the state, the client table and h in one step (P12). */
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
 * Whether a replica that has `executed` this much needs a transfer before it can use the newest slots. Its STATUS then
 * brings none of them: they would come from all, again and again, and fill a slow link.
 */
export function isFarBehind(executed: number, { stable, setting }: SlotState): boolean {
  return executed + setting.window < stable.n;
}

/**
 * Sends the decisions after `executed`, or offers a state if they are deleted. The proof of each checkpoint among them
 * moves the window of `from`, so that one answer can fill several windows. Our addition (P12).
 */
export function onFetchDecided(
  core: SlotsCore,
  from: ReplicaId,
  { stable, executed, last }: Omit<FetchDecided, 'type'>,
): void {
  const { state, ordering } = core;
  const [older, newer = older] = state.past;
  if (executed < older.start.n) return offerState(core, from);
  const end = Math.min(last, stable + limits.slotsPerAnswerMax, state.executed);
  for (let n = stable + 1; n <= end; n++) {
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
