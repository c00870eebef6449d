/**
 * Execution of committed slots, checkpoints of the resulting state (§4.3), and how a replica that fell behind catches
 * up.
 */
import * as v from 'valibot';
import { integerSchema } from '../contract/client.ts';
import { isRepeat } from '../contract/service.ts';
import { digestSchema, sha256Hex } from '../kit/digest.ts';
import type { ReplicaId } from '../contract/ids.ts';
import { limits } from '../contract/limits.ts';
import type { ExecutedSlot } from '../contract/protocol.ts';
import { type Service, serviceCheckpointSchema } from '../contract/service.ts';
import { say, type Signed } from '../kit/signed.ts';
import { parseSlices, slicesOf } from '../kit/slices.ts';
import { checkpointWrite, stableWrites } from './durable.ts';
import type { Checkpoint, Commit, PbftMessage, StateData } from './messages.ts';
import { isNear, type Rules } from './rules.ts';
import {
  batchOf,
  type CheckpointProof,
  forgetPast,
  keepPast,
  type LedgerSlot,
  othersThan,
  type Pbft,
  type PbftState,
  slotAt,
  type Slot,
  type Snapshot,
  stretchFrom,
} from './state.ts';
import { stopSigning } from './pacemaker.ts';
import type { Outcome } from '../contract/sessions.ts';
import { type Batch, requestKey } from '../kit/signed-batch.ts';
import { noteExecuted, answerReads, answer } from './clients.ts';

// The history of executed slots, as one digest that two replicas can compare: h(n) = D(h(c), d(c + 1), …, d(n)). Here d
// are the digests of the slots, and c is the last multiple of K below n. (In Kotla et al., "Zyzzyva", 2007, §4.1, h(n)
// is D(h(n - 1), d(n)).) It is part of every checkpoint, so a quorum signs it too (PI8). Between checkpoints it is
// computed on demand.

/** The history before slot 1. */
export const emptyHistory = '0'.repeat(64);

/** Notes that slot `n` was executed. Two windows of slots are kept, more than one step can execute. */
export function remember(state: PbftState, n: number, digest: string): void {
  const { ledger, setting } = state;
  const slot: LedgerSlot = { n, digest, history: null };
  ledger.set(n, slot);
  ledger.delete(n - 2 * setting.window);
  if (n % setting.checkpointEvery === 0) slot.history = historyAt(state, n);
}

/** Continues from a fetched state after slot `n`, a multiple of K. The digests of its slots are unknown here. */
function resumeHistory({ ledger }: PbftState, n: number, history: string): void {
  for (const key of ledger.keys()) ledger.delete(key);
  if (n > 0) ledger.set(n, { n, digest: null, history });
}

/** The digest over the digests of all executed slots: 64 hex digits. */
export function historyOf(state: Readonly<PbftState>): string {
  return historyAt(state, state.executed);
}

/** h(n) of a slot that is still in the ledger. */
function historyAt({ ledger, setting }: Readonly<PbftState>, n: number): string {
  if (n === 0) return emptyHistory;
  const known = ledger.get(n)?.history ?? null;
  if (known !== null) return known;
  const before = n - 1 - ((n - 1) % setting.checkpointEvery);
  let text = before === 0 ? emptyHistory : (ledger.get(before)?.history ?? '');
  for (let i = before + 1; i <= n; i++) text += ` ${ledger.get(i)?.digest ?? ''}`;
  return sha256Hex(`synod/pbft/history/2 ${text}`);
}

/** The slots above `n` that are still in the ledger, in order. */
export function executedAbove(state: Readonly<PbftState>, n: number): ExecutedSlot[] {
  if (state.executed <= n) return [];
  return state.ledger
    .entries()
    .filter(([other]) => other > n)
    .map(([other, { digest }]) => ({ n: other, digest, history: historyAt(state, other) }));
}

// The state at a checkpoint as text: everything that later execution depends on (P11).

const stateSchema = v.strictObject({
  /** Commands executed. */
  index: integerSchema,
  /** The digest over the digests of all slots up to the checkpoint. */
  history: digestSchema,
  service: serviceCheckpointSchema,
});

type CheckpointState = v.InferOutput<typeof stateSchema>;

/** The state after slot `n`. It includes the client table, and nothing that differs between replicas. */
export function snapshotOf(
  n: number,
  { index, history }: Pick<CheckpointState, 'index' | 'history'>,
  service: Service,
  rules: Rules,
): Snapshot {
  const text = JSON.stringify({ index, history, service: rules.checkpointed(service) });
  return snapshotFrom(n, slicesOf(text, limits.chunkCharactersMax), rules);
}

export function snapshotFrom(n: number, pieces: readonly string[], rules: Rules): Snapshot {
  const pieceDigests = pieces.map(sha256Hex);
  return { n, digest: rules.checkpointDigest(pieceDigests), pieces, pieceDigests };
}

/** The state in `pieces`, or `null` if they are malformed. */
export function parseState(pieces: readonly string[]): CheckpointState | null {
  return parseSlices(stateSchema, pieces);
}

// Checkpoints (§4.3) are taken every K slots. With a quorum they are stable, and replace everything before them.

/** P11: takes and signs a checkpoint right after slot `n` was executed. */
export function takeCheckpoint(pbft: Pbft, n: number): void {
  const { state, context, rules, effects } = pbft;
  const at = { index: state.index, history: historyOf(state) };
  const snapshot = snapshotOf(n, at, context.service, rules);
  state.snapshots.set(n, snapshot);
  const body: Checkpoint = { kind: 'CHECKPOINT', n, digest: snapshot.digest };
  effects.push({ type: 'persist', writes: [checkpointWrite(body)] });
  sayCheckpoint(pbft, body);
  if (state.proven && state.proven.n <= n) learnProof(pbft, state.proven);
  else tryProveCheckpoint(pbft, n);
}

export function sayCheckpoint({ state, effects }: Pbft, body: Checkpoint): void {
  const statement = say(state.self, body);
  effects.push({
    type: 'send',
    to: state.setting.voters,
    message: { type: 'CHECKPOINT', statement },
  });
}

/** P11: CHECKPOINTs are kept until 2f + 1 of them agree. */
export function onCheckpoint(pbft: Pbft, checkpoint: Signed<Checkpoint>): void {
  const { state, effects } = pbft;
  const { body, signer } = checkpoint;
  const { kind, n } = body;
  if (!state.setting.voters.includes(signer)) {
    const note = { note: 'voteIgnored', from: signer, kind, n, reason: 'stranger' } as const;
    effects.push({ type: 'note', note });
    return;
  }
  noteReached(state, signer, n);
  if (keep(state, checkpoint)) tryProveCheckpoint(pbft, n);
}

/** A replica that claims a later checkpoint than it has only loses help from others. */
export function noteReached(state: PbftState, id: ReplicaId, n: number): void {
  state.reached.set(id, Math.max(n, state.reached.get(id) ?? 0));
  forgetPast(state);
}

/** K11: keeps for each signer all checkpoints that are near (the first for each number), and the highest one beyond. */
function keep(state: PbftState, checkpoint: Signed<Checkpoint>): boolean {
  const { checkpoints, stable, setting } = state;
  const { n } = checkpoint.body;
  let held = checkpoints.get(checkpoint.signer);
  if (!held) checkpoints.set(checkpoint.signer, (held = new Map()));
  if (n <= stable.n || n % setting.checkpointEvery !== 0 || held.has(n)) return false;
  if (!isNear(n, state)) {
    const beyond = [...held.keys()].filter((other) => !isNear(other, state));
    if (beyond.some((other) => other > n)) return false;
    for (const other of beyond) held.delete(other);
  }
  held.set(n, checkpoint);
  return true;
}

/** Checks whether a quorum signed the same checkpoint for slot `n`. */
function tryProveCheckpoint(pbft: Pbft, n: number): void {
  const { state, rules } = pbft;
  const byDigest = new Map<string, Signed<Checkpoint>[]>();
  for (const voter of state.setting.voters) {
    const checkpoint = state.checkpoints.get(voter)?.get(n);
    if (!checkpoint) continue;
    const { digest } = checkpoint.body;
    const same = byDigest.get(digest) ?? [];
    byDigest.set(digest, same);
    same.push(checkpoint);
  }
  for (const same of byDigest.values()) {
    const proof = rules.stableProof(same, state.setting);
    if (proof) return learnProof(pbft, proof);
  }
}

/** Handles the proof of a checkpoint from another replica. Returns whether it is valid. */
export function onStable(pbft: Pbft, checkpoints: readonly Signed<Checkpoint>[]): boolean {
  const { state, rules } = pbft;
  const proof = rules.stableProof(checkpoints, state.setting);
  if (!proof || proof.n <= state.stable.n) return proof !== null;
  // The proof may arrive before this replica executed the slot. It replaces earlier checkpoints of its signers.
  for (const checkpoint of checkpoints) {
    state.checkpoints.get(checkpoint.signer)?.delete(proof.n);
    keep(state, checkpoint);
  }
  learnProof(pbft, proof);
  // It answers a STATUS: nobody will send the slots below it again.
  if (!state.transfer) catchUp(pbft);
  return true;
}

/** P11 if this replica has executed slot `proof.n`, otherwise P12. */
export function learnProof(pbft: Pbft, proof: CheckpointProof): void {
  const { state } = pbft;
  if (proof.n <= state.stable.n) return;
  if (proof.n > state.executed) {
    if (proof.n > (state.proven?.n ?? 0)) state.proven = proof;
    return;
  }
  const own = state.snapshots.get(proof.n);
  if (own?.digest === proof.digest) return makeStable(pbft, proof, own);
  stopSigning(pbft, `a quorum has another state after slot ${proof.n}`);
}

/**
 * P11, §4.3: the proven checkpoint becomes h. The replica deletes the slots up to it, and all older checkpoints.
 */
function makeStable(pbft: Pbft, proof: CheckpointProof, snapshot: Snapshot): void {
  const { state, effects } = pbft;
  const { n } = proof;
  keepPast(pbft, proof, snapshot);
  state.stable = proof;
  state.stableSnapshot = snapshot;
  for (const key of state.slots.keys()) if (key <= n) state.slots.delete(key);
  for (const key of state.snapshots.keys()) if (key <= n) state.snapshots.delete(key);
  for (const held of state.checkpoints.values()) {
    for (const key of held.keys()) if (key <= n) held.delete(key);
  }
  if (state.proven && state.proven.n <= n) state.proven = null;
  forgetPast(state);
  effects.push({ type: 'persist', writes: stableWrites(proof, snapshot) });
  effects.push({ type: 'note', note: { note: 'checkpointStable', n } });
}

/** This replica's own signed checkpoints above `n`. */
export function ownCheckpointsAbove(
  { checkpoints }: PbftState,
  self: ReplicaId,
  n: number,
): Signed<Checkpoint>[] {
  return [...(checkpoints.get(self)?.values() ?? [])].filter(({ body }) => body.n > n);
}

// P12: a replica that is behind a proven checkpoint asks one other replica for the missing decisions, window by window.
// If these are deleted, it gets a state instead. It fetches all pieces of this state, even if later checkpoints become
// stable meanwhile, and checks each one against the proof. Then it asks for the decisions after that state.

/** A transfer from one other replica to this one. */
export interface Transfer {
  readonly replier: ReplicaId;
  /** It sent something useful since it was last asked after a silence. */
  helped: boolean;
  /** The value of h when decisions were last asked for. Received decisions increase h. */
  askedAt: number;
  /** The state that it sends instead if the decisions are deleted. */
  incoming: Incoming | null;
}

/** The state of a proven checkpoint that is being fetched. */
interface Incoming {
  readonly proof: CheckpointProof;
  readonly pieceDigests: readonly string[];
  readonly pieces: (string | undefined)[];
  /** The number of pieces that are still missing. */
  missing: number;
  /** Every piece below this index was asked for, or was already here. */
  asked: number;
}

/** Called after every step. Votes for slots that far ahead were not kept, so this replica asks for the decisions. */
export function updateTransfer(pbft: Pbft): void {
  const { state, rules } = pbft;
  const { proven, transfer } = state;
  if (!transfer) {
    if (proven && !rules.isNear(proven.n, state)) catchUp(pbft);
    return;
  }
  const { stable, executed } = state;
  if (transfer.incoming && transfer.incoming.proof.n <= executed) transfer.incoming = null;
  if (!transfer.incoming && stable.n > transfer.askedAt) {
    transfer.helped = true;
    askOn(pbft, transfer);
  } else if (!proven) state.transfer = null;
}

/**
 * Asks for help the first time, or again after a time without progress. If the current replier sent something useful, a
 * message was probably lost, and it is asked again. Otherwise the next replica is asked.
 */
export function catchUp(pbft: Pbft): void {
  const { proven, transfer, self } = pbft.state;
  if (!proven) return;
  if (!transfer?.helped) return askNext(pbft, transfer?.replier ?? self);
  transfer.helped = false;
  if (transfer.incoming) transfer.incoming.asked = 0;
  askOn(pbft, transfer);
}

/** Asks the replica after `last` on the roster. */
function askNext(pbft: Pbft, last: ReplicaId): void {
  const { state } = pbft;
  const { voters } = state.setting;
  const others = othersThan(state);
  const here = voters.indexOf(last);
  const replier = others.find((id) => voters.indexOf(id) > here) ?? others[0];
  if (replier === undefined) return;
  const incoming = state.transfer?.incoming ?? null;
  if (incoming) incoming.asked = 0;
  state.transfer = { replier, helped: false, askedAt: 0, incoming };
  askOn(pbft, state.transfer);
}

/** Asks for the next pieces of the incoming state, or for decisions. */
function askOn(
  { state, effects }: Pbft,
  transfer: Transfer,
  count: number = limits.chunksInFlightMax,
): void {
  const { replier, incoming } = transfer;
  const send = (message: PbftMessage): void => {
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
  pbft: Pbft,
  from: ReplicaId,
  { checkpoints, pieces: pieceDigests }: Extract<PbftMessage, { type: 'STATE' }>,
): void {
  const { state, rules, effects } = pbft;
  const { transfer, setting, executed } = state;
  if (transfer?.replier !== from) return;
  const proof = rules.stableProof(checkpoints, setting);
  if (!proof || proof.n <= executed || rules.checkpointDigest(pieceDigests) !== proof.digest) {
    return refuseState(pbft, from, proof?.n ?? 0);
  }
  if (transfer.incoming?.proof.n === proof.n) return;
  const known = knownPieces(pbft);
  const pieces = pieceDigests.map((digest) => known.get(digest));
  const missing = pieces.filter((piece) => piece === undefined).length;
  transfer.incoming = { proof, pieceDigests, pieces, missing, asked: 0 };
  effects.push({ type: 'note', note: { note: 'stateFetched', n: proof.n, from } });
  if (missing === 0) install(pbft, transfer.incoming, from);
  else askOn(pbft, transfer);
}

/** By digest: the pieces of its own checkpoint and of an unfinished transfer. They need not be fetched again. */
function knownPieces({ state }: Pbft): ReadonlyMap<string, string> {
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
export function onStateData(pbft: Pbft, from: ReplicaId, { n, piece, data }: StateData): void {
  const { transfer } = pbft.state;
  const incoming = transfer?.incoming;
  if (!transfer || incoming?.proof.n !== n) return;
  const { pieceDigests, pieces } = incoming;
  if (piece >= pieceDigests.length || pieces[piece] !== undefined) return;
  if (sha256Hex(data) !== pieceDigests[piece]) {
    if (from === transfer.replier) refuseState(pbft, from, n);
    return;
  }
  pieces[piece] = data;
  incoming.missing--;
  transfer.helped = true;
  if (incoming.missing === 0) install(pbft, incoming, from);
  else askOn(pbft, transfer, 1);
}

function refuseState(pbft: Pbft, from: ReplicaId, n: number): void {
  pbft.effects.push({ type: 'note', note: { note: 'stateRefused', n, from } });
  askNext(pbft, from);
}

/** Installs the state, the client table and h in one step (P12). */
function install(pbft: Pbft, { proof, pieceDigests, pieces }: Incoming, from: ReplicaId): void {
  const { state, effects } = pbft;
  if (state.transfer) state.transfer.incoming = null;
  const { n, digest } = proof;
  const snapshot = { n, digest, pieceDigests, pieces: pieces.map((piece) => piece ?? '') };
  if (n <= state.executed || !restoreState(pbft, snapshot)) return;
  makeStable(pbft, proof, snapshot);
  state.past = [stretchFrom(proof, snapshot)];
  effects.push({ type: 'note', note: { note: 'stateInstalled', n, from } });
  executeReady(pbft);
}

/** Continues from `snapshot`: everything up to it counts as executed. `false` if it is malformed. */
export function restoreState({ state, context, effects }: Pbft, snapshot: Snapshot): boolean {
  const read = parseState(snapshot.pieces);
  if (!read) return false;
  const { service } = context;
  const wasStopped = service.stopped;
  service.resume(read.service);
  state.tentative = null;
  state.executed = snapshot.n;
  state.index = read.index;
  resumeHistory(state, snapshot.n, read.history);
  state.lastProposed = Math.max(state.lastProposed, snapshot.n);
  effects.push({ type: 'restore', index: read.index });
  for (const [key, request] of state.requests) {
    if (service.outcomeOf(request) === null) continue;
    state.requests.delete(key);
    state.queue.delete(key);
  }
  if (read.service.stoppedAt !== null && !wasStopped) {
    const digest = service.digest();
    const note = { note: 'epochEnded', index: read.service.stoppedAt, digest } as const;
    effects.push({ type: 'note', note });
  }
  return true;
}

/** P10, §4.2: executes committed slots once, in the order of sequence numbers, and answers the clients. */
export function executeReady(pbft: Pbft): void {
  const { state, rules } = pbft;
  for (;;) {
    const slot = state.slots.get(state.executed + 1);
    if (!slot || !rules.mayExecute(slot, state)) break;
    const { decision } = slot;
    const batch = decision && batchOf(slot, decision.digest);
    if (!batch) break;
    const outcomes = confirm(pbft, decision.digest);
    state.executed = slot.n;
    remember(state, slot.n, decision.digest);
    noteExecuted(pbft);
    executeBatch(pbft, batch, outcomes);
    answerReads(pbft);
    if (rules.isCheckpointDue(slot.n, state.setting)) takeCheckpoint(pbft, slot.n);
    if (state.stopped !== null) return;
  }
  executeTentatively(pbft);
}

/** @param outcomes the results if the batch was executed tentatively; its clients have been answered then */
function executeBatch(pbft: Pbft, batch: Batch, outcomes: readonly Outcome[] | null): void {
  const { state, rules, context, effects } = pbft;
  const { service } = context;
  for (const [i, request] of batch.entries()) {
    const wasStopped = service.stopped;
    const index = ++state.index;
    const outcome = outcomes?.[i] ?? rules.execute(service, request, index);
    effects.push({ type: 'apply', index, command: request.command, result: outcome.result });
    if (isRepeat(outcome, index)) {
      effects.push({ type: 'note', note: { note: 'repeated', index, first: outcome.index } });
    }
    if (service.stopped && !wasStopped) {
      const digest = service.digest();
      effects.push({ type: 'note', note: { note: 'epochEnded', index, digest } });
    }
    if (!outcomes) answer(pbft, request, outcome);
    const key = requestKey(request);
    state.queue.delete(key);
    // P19: a waiting request was executed in this view, which is progress.
    if (state.requests.delete(key) && state.active) {
      state.fruitlessViewChanges = rules.fruitlessAfterProgress(state);
    }
  }
}

/** Handles a decision with its proof, from any replica. Returns `false` if the proof is invalid. */
export function onDecided(pbft: Pbft, commits: readonly Signed<Commit>[], batch: Batch): boolean {
  const { state, rules } = pbft;
  const [first] = commits;
  if (!first || !rules.isInWindow(first.body.n, state)) return true;
  const held = state.slots.get(first.body.n);
  if (held?.decision && batchOf(held, held.decision.digest)) return true;
  const proven = rules.provenDecision(commits, batch, state);
  if (!proven) return false;
  const slot = slotAt(state, proven.n);
  slot.decision = { digest: proven.digest, commits };
  slot.batches.set(proven.digest, batch);
  executeReady(pbft);
  return true;
}

/** More than f liars can commit two batches in one slot. A replica that decided one of them stops signing. */
export function contradicts(pbft: Pbft, slot: Slot, digest: string): boolean {
  if (!slot.decision || slot.decision.digest === digest) return false;
  stopSigning(pbft, `another batch than the committed one is proposed for slot ${slot.n}`);
  return true;
}

// Tentative execution (TOCS 2002, §5.1.2): one slot ahead of the committed ones, rolled back if necessary.

/** Executes the next slot if it is prepared, and answers its clients before it is committed. */
export function executeTentatively(pbft: Pbft): void {
  const { state, rules, context } = pbft;
  const n = state.executed + 1;
  const slot = state.slots.get(n);
  const digest = slot?.prePrepare?.body.digest;
  const batch = slot && digest !== undefined ? batchOf(slot, digest) : null;
  if (!slot || digest === undefined || !batch) return;
  if (!rules.mayExecuteTentatively(slot, batch, state)) return;
  let index = state.index;
  const outcomes = batch.map((request) => rules.execute(context.service, request, ++index));
  state.tentative = { n, digest, outcomes };
  for (const [i, request] of batch.entries()) answer(pbft, request, outcomes[i] as Outcome);
}

/**
 * The batch with the digest `committed` is committed in the next slot. Returns its results if it was executed
 * tentatively; `null` if it must still be executed.
 */
export function confirm(pbft: Pbft, committed: string): readonly Outcome[] | null {
  return endTentative(pbft, committed);
}

/** This replica leaves its view, so it undoes tentative execution. */
export function rollBack(pbft: Pbft): void {
  endTentative(pbft, null);
}

function endTentative(pbft: Pbft, committed: string | null): readonly Outcome[] | null {
  const { state, rules, effects } = pbft;
  const { tentative } = state;
  if (!tentative) return null;
  state.tentative = null;
  const { n, outcomes } = tentative;
  if (!rules.mustRollBack(tentative, committed)) return outcomes;
  returnToCommitted(pbft);
  effects.push({ type: 'restore', index: state.index });
  effects.push({ type: 'note', note: { note: 'rolledBack', n, count: outcomes.length } });
  return null;
}

/** Restores this replica's last own checkpoint and executes the committed slots after it again. */
function returnToCommitted({ state, rules, context: { service } }: Pbft): void {
  const from = lastCheckpoint(state);
  const read = parseState(from.pieces);
  if (!read) throw new Error('this replica cannot read its own checkpoint');
  service.resume(read.service);
  let { index } = read;
  for (let n = from.n + 1; n <= state.executed; n++) {
    const slot = state.slots.get(n);
    const batch = slot?.decision ? batchOf(slot, slot.decision.digest) : null;
    if (!batch) throw new Error(`slot ${n} was executed, but its batch is missing`);
    for (const request of batch) rules.execute(service, request, ++index);
  }
}

function lastCheckpoint({ snapshots, stableSnapshot, base }: PbftState): Snapshot {
  const own = [...snapshots.values()].sort((a, b) => b.n - a.n)[0];
  const last = own ?? stableSnapshot ?? base;
  if (!last) throw new Error('there is no state to return to');
  return last;
}
