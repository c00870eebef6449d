/** The normal case (§4.2): pre-prepare, prepare, commit. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { MessageRelevance } from '#protocols/shared/contract/protocol.ts';
import { summarizeBatch } from '#protocols/shared/contract/display/summary.ts';
import { toBeSigned, type Signed } from '#protocols/shared/kit/signatures/signed.ts';
import { executeReady, executeTentatively, onDecided } from './execution.ts';
import { markRequestsPending } from './clients.ts';
import { preparedWrite, prePrepareWrite } from './durable.ts';
import { batchWrite, deleteBatchWrite } from '#protocols/shared/slots/durable.ts';
import type { PrePrepareRefusal } from './events.ts';
import type { Commit, PbftMessage, Prepare, PrePrepare } from './messages.ts';
import { type Checkpoint, digestOf } from '#protocols/shared/slots/messages.ts';
import { type Batch, firstBatch } from '#protocols/shared/kit/requests/signed-batch.ts';
import { isNear, isFromLeftView } from './rules.ts';
import {
  batchOf,
  type EarlyPrePrepare,
  isActivePrimary,
  type Pbft,
  type PbftState,
  type Slot,
  ensureSlot,
} from './state.ts';
import { relevanceOfCheckpoint } from '#protocols/shared/slots/checkpoints.ts';
import { primaryOf } from './setting.ts';
import type { SignedRequest } from '#protocols/shared/contract/service/client.ts';
import { quorumOf } from '#protocols/shared/slots/setting.ts';
import { supersedesView } from '#protocols/shared/kit/far-views.ts';

/** Limits the votes that all batches in progress can put into the network at once. */
const votesInFlightMax = 256;

/**
 * The most batches in flight at once; waiting requests form larger batches (P4). A batch costs about 2n² votes whatever
 * its size, so the limit is eight for 4 replicas, two for 7, and one for 9 or more.
 */
function batchesInFlightMax({ setting: { voters } }: PbftState): number {
  return Math.max(1, Math.floor(votesInFlightMax / (2 * voters.length ** 2)));
}

/** The requests that the primary has proposed, and not yet executed. */
function* requestsInFlight({
  slots,
  executed,
  lastProposedSlot,
}: PbftState): Generator<SignedRequest> {
  for (let n = executed + 1; n <= lastProposedSlot; n++) {
    for (const batch of slots.get(n)?.batches.values() ?? []) yield* batch;
  }
}

/**
 * The primary gives each waiting batch the next number within the window, and sends its PRE-PREPARE (§4.2; P4). Called
 * after every step.
 */
export function proposeQueuedBatches(pbft: Pbft): void {
  const { state, rules, effects } = pbft;
  if (!isActivePrimary(state) || state.stopReason !== null) return;
  while (state.proposalQueue.size > 0) {
    const n = Math.max(state.lastProposedSlot, state.stable.n) + 1;
    if (!rules.isInWindow(n, state)) return;
    if (n > state.executed + batchesInFlightMax(state)) return;
    // The batches in flight share the uplink, and backups allow the time for only one full batch (K27).
    if (rules.isFull(requestsInFlight(state), state)) return;
    const batch = takeBatch(pbft);
    if (batch.length === 0) return;
    state.lastProposedSlot = n;
    const digest = digestOf(batch);
    const body: PrePrepare = { kind: 'PRE-PREPARE', view: state.view, n, digest };
    const statement = toBeSigned(state.self, body);
    keepBatch(pbft, ensureSlot(state, n), digest, batch);
    effects.push({ type: 'persist', writes: [prePrepareWrite(statement)] });
    noteProposed(pbft, body, batch);
    sendToAll(pbft, { type: 'PRE-PREPARE', statement, batch });
  }
}

/**
 * Tells the screens what the primary proposes.
 *
 * @param batch `null` if it is missing
 */
export function noteProposed(pbft: Pbft, prePrepare: PrePrepare, batch: Batch | null): void {
  const { view, n } = prePrepare;
  const content = batchKindOf(batch);
  const note = { note: 'proposed', view, n, content, batch: summarizeBatch(batch ?? []) } as const;
  pbft.effects.push({ type: 'note', note });
}

function batchKindOf(batch: Batch | null): 'missing' | 'none' | 'commands' {
  if (batch === null) return 'missing';
  return batch.length === 0 ? 'none' : 'commands';
}

/** Takes the next batch from the queue, round robin over the members. Drops requests that have executed meanwhile. */
function takeBatch(pbft: Pbft): Batch {
  const { proposalQueue, setting } = pbft.state;
  const batch = firstBatch(
    proposalQueue.unanswered(pbft.context.service),
    setting.voters.length - 1,
  );
  for (const request of batch) proposalQueue.delete(request);
  return batch;
}

/** Sends to all voters, including this replica: it counts its own statement once that is signed and durable (K4). */
export function sendToAll({ state, effects }: Pbft, message: PbftMessage): void {
  effects.push({ type: 'send', to: state.setting.voters, message });
}

/**
 * Accepts the primary's proposal for a slot; a backup then stores it and sends PREPARE (§4.2; P5, P6). Any replica may
 * relay a pre-prepare, but the primary of the view must have signed it.
 */
export function onPrePrepare(pbft: Pbft, statement: Signed<PrePrepare>, batch: Batch): void {
  const { state, rules } = pbft;
  const { n, digest } = statement.body;
  const accepted = state.slots.get(n)?.prePrepare?.body;
  const isRepeat = accepted?.view === state.view && accepted.digest === digest;
  // A NEW-VIEW names only digests, so the batch may still be missing.
  if (isRepeat) return onBatch(pbft, n, batch);
  const reason = rules.reasonToRefusePrePrepare(statement, batch, state);
  if (reason !== null && rules.isEarly(statement.body, state)) {
    return bufferPrePrepare(pbft, { statement, batch });
  }
  if (reason === 'other-view' && rules.isFromLeftView(statement.body, state)) {
    return keepOldViewBatch(pbft, statement.body, batch);
  }
  if (reason !== null) return refusePrePrepare(pbft, statement, reason);

  const slot = ensureSlot(state, n);
  slot.prePrepare = statement;
  if (statement.signer !== state.self) {
    keepBatch(pbft, slot, digest, batch);
    pbft.effects.push({ type: 'persist', writes: [prePrepareWrite(statement)] });
    sendPrepare(pbft, statement.body);
  }
  markRequestsPending(pbft, n, batch);
  advanceSlot(pbft, slot);
}

/** Keeps a batch of a view that this replica has left, in case the others decide it there (P13). */
function keepOldViewBatch(pbft: Pbft, body: PrePrepare, batch: Batch): void {
  const { state, rules } = pbft;
  if (!rules.isInWindow(body.n, state) || digestOf(batch) !== body.digest) return;
  const slot = ensureSlot(state, body.n);
  keepBatch(pbft, slot, body.digest, batch);
  learnDecision(pbft, body, slot);
}

/** Buffers an early pre-prepare. To bound memory, it keeps one per signer and slot. */
function bufferPrePrepare({ state }: Pbft, proposal: EarlyPrePrepare): void {
  const { signer, body } = proposal.statement;
  const key = `${signer} ${body.n}`;
  const existing = state.earlyPrePrepares.get(key)?.statement.body;
  if (!existing || supersedesView(body.view, existing.view, state.view))
    state.earlyPrePrepares.set(key, proposal);
}

/** Handles the buffered pre-prepares whose view and window this replica has now reached. */
export function replayEarlyPrePrepares(pbft: Pbft): void {
  const { state, rules } = pbft;
  for (const [key, { statement, batch }] of state.earlyPrePrepares) {
    if (rules.isEarly(statement.body, state)) continue;
    state.earlyPrePrepares.delete(key);
    const isObsolete = statement.body.n <= state.stable.n || state.stopReason !== null;
    if (!isObsolete) onPrePrepare(pbft, statement, batch);
  }
}

function refusePrePrepare(
  pbft: Pbft,
  statement: Signed<PrePrepare>,
  reason: PrePrepareRefusal,
): void {
  const { view, n } = statement.body;
  const note = { note: 'prePrepareRefused', from: statement.signer, view, n, reason } as const;
  pbft.effects.push({ type: 'note', note });
}

/**
 * Keeps `batch` and drops batches that nothing in the slot refers to any more (K11). A liar may hide a certificate for a
 * dropped batch, so no honest primary relies on a certificate alone (P32).
 */
function keepBatch({ effects }: Pbft, slot: Slot, digest: string, batch: Batch): void {
  const referencedDigests = [
    digest,
    slot.prePrepare?.body.digest,
    slot.preparedCertificate?.prePrepare.body.digest,
    slot.decision?.digest,
    ...slot.shownDigests.values(),
  ];
  for (const other of slot.batches.keys()) {
    if (referencedDigests.includes(other)) continue;
    slot.batches.delete(other);
    effects.push({ type: 'persist', writes: [deleteBatchWrite(slot.n, other)] });
  }
  if (slot.batches.has(digest)) return;
  slot.batches.set(digest, batch);
  effects.push({ type: 'persist', writes: [batchWrite(slot.n, digest, batch)] });
}

/**
 * Keeps a missing batch that a pre-prepare, a decision or a VIEW-CHANGE names, and goes on with its slot. Any replica
 * may send it (§4.4; P18, P32).
 */
export function onBatch(pbft: Pbft, n: number, batch: Batch): void {
  const { state } = pbft;
  const slot = state.slots.get(n);
  if (!slot || batch.length === 0) return;
  const missing = missingBatches(slot);
  if (missing.length === 0) return;
  const digest = digestOf(batch);
  if (!missing.includes(digest)) return;
  keepBatch(pbft, slot, digest, batch);
  const { prePrepare } = slot;
  if (prePrepare?.body.digest === digest && state.isViewActive) {
    markRequestsPending(pbft, n, batch);
    if (prePrepare.signer !== state.self) sendPrepare(pbft, prePrepare.body);
    advanceSlot(pbft, slot);
  }
  executeReady(pbft);
}

/** Digests whose batches the slot still needs. */
export function missingBatches(slot: Slot): string[] {
  const missing: string[] = [];
  const { prePrepare, decision, shownDigests } = slot;
  for (const digest of [prePrepare?.body.digest, decision?.digest, ...shownDigests.values()]) {
    if (digest === undefined || missing.includes(digest)) continue;
    if (batchOf(slot, digest) === null) missing.push(digest);
  }
  return missing;
}

/** A backup sends PREPARE to all (§4.2; P6). The pre-prepare is on disk, or written in the same step. */
export function sendPrepare(pbft: Pbft, { view, n, digest }: PrePrepare): void {
  const { state } = pbft;
  if (primaryOf(view, state.setting) === state.self) return;
  const statement = toBeSigned<Prepare>(state.self, { kind: 'PREPARE', view, n, digest });
  sendToAll(pbft, { type: 'PREPARE', statement });
}

/** Sends COMMIT to all (§4.2; P8). The prepared certificate is on disk, or written in the same step. */
export function sendCommit(pbft: Pbft, { view, n, digest }: PrePrepare): void {
  const statement = toBeSigned<Commit>(pbft.state.self, { kind: 'COMMIT', view, n, digest });
  sendToAll(pbft, { type: 'COMMIT', statement });
}

/** Counts a backup's PREPARE; 2f that match the pre-prepare make the batch prepared (§4.2; P6, P7). */
export function onPrepare(pbft: Pbft, prepare: Signed<Prepare>): void {
  const { state, rules } = pbft;
  if (!rules.mayCountPrepare(prepare, state)) return noteIgnoredVote(pbft, prepare);
  const slot = ensureSlot(state, prepare.body.n);
  const existing = slot.prepares.get(prepare.signer);
  if (!rules.replacesVote(prepare, existing, state.view))
    return noteSecondVote(pbft, prepare, existing);
  slot.prepares.set(prepare.signer, prepare);
  relayProposal(pbft, slot, prepare);
  advanceSlot(pbft, slot);
}

/**
 * Sends the accepted pre-prepare to a backup that prepares another digest. If the primary signed both, that backup
 * then has the evidence (E1). A view change would show only a proposal that prepared. Not in the paper.
 */
function relayProposal(pbft: Pbft, slot: Slot, prepare: Signed<Prepare>): void {
  const statement = slot.prePrepare;
  if (statement?.body.view !== prepare.body.view) return;
  if (statement.body.digest === prepare.body.digest) return;
  if (statement.signer === pbft.state.self) return;
  const batch = batchOf(slot, statement.body.digest);
  if (!batch) return;

  const message = { type: 'PRE-PREPARE', statement, batch } as const;
  pbft.effects.push({ type: 'send', to: [prepare.signer], message });
}

/** Counts a COMMIT; 2f + 1 that match a prepared batch make it committed (§4.2; P9). */
export function onCommit(pbft: Pbft, commit: Signed<Commit>): void {
  const { state, rules } = pbft;
  if (!rules.mayCountCommit(commit, state)) return noteIgnoredVote(pbft, commit);
  const slot = ensureSlot(state, commit.body.n);
  const existing = slot.commits.get(commit.signer);
  if (!rules.replacesVote(commit, existing, state.view))
    return noteSecondVote(pbft, commit, existing);
  slot.commits.set(commit.signer, commit);
  if (rules.isFromLeftView(commit.body, state)) learnDecision(pbft, commit.body, slot);
  else advanceSlot(pbft, slot);
}

/** Decides the slot if a quorum of COMMITs proves it, although this replica has left their view. */
function learnDecision(pbft: Pbft, { view, digest }: PrePrepare | Commit, slot: Slot): void {
  const batch = batchOf(slot, digest);
  const matching = [...slot.commits.values()].filter(
    ({ body }) => body.view === view && body.digest === digest,
  );
  if (batch && matching.length >= quorumOf(pbft.state.setting)) onDecided(pbft, matching, batch);
}

/** Reports a PREPARE by the primary and votes of non-voters, but not late votes. */
export function noteIgnoredVote(
  { state, effects }: Pbft,
  { body, signer }: Signed<Prepare | Commit | Checkpoint>,
): void {
  const { kind, n } = body;
  const isVoter = state.setting.voters.includes(signer);
  const isPrimary = kind === 'PREPARE' && signer === primaryOf(body.view, state.setting);
  if (isVoter && !isPrimary) return;
  const reason = isVoter ? 'of-primary' : 'stranger';
  effects.push({ type: 'note', note: { note: 'voteIgnored', from: signer, kind, n, reason } });
}

/** Reports equivocation: a vote that contradicts the `existing` vote of the same signer and view. */
function noteSecondVote(
  pbft: Pbft,
  vote: Signed<Prepare | Commit>,
  existing: Signed<Prepare | Commit> | undefined,
): void {
  const { kind, view, n, digest } = vote.body;
  if (existing?.body.view !== view || existing.body.digest === digest) return;
  const note = {
    note: 'voteIgnored',
    from: vote.signer,
    kind,
    n,
    reason: 'second-digest',
  } as const;
  pbft.effects.push({ type: 'note', note });
}

/** After a new vote or pre-prepare: sends COMMIT once prepared, and executes once committed (§4.2; P8 to P10). */
export function advanceSlot(pbft: Pbft, slot: Slot): void {
  const { state, rules } = pbft;
  const { prePrepare } = slot;
  if (!state.isViewActive || prePrepare?.body.view !== state.view) return;

  const wasPrepared = slot.preparedCertificate?.prePrepare.body.view === state.view;
  if (!wasPrepared) {
    if (!rules.isPrepared(slot, state)) return;
    becomePrepared(pbft, slot, prePrepare);
  }

  if (slot.decision || !rules.isCommittedLocal(slot, state)) return;
  slot.decision = { digest: prePrepare.body.digest, commits: rules.matchingCommits(slot, state) };
  executeReady(pbft);
}

/** Stores the prepared certificate, which later view changes must show, and then sends COMMIT (§4.2; P8). */
function becomePrepared(pbft: Pbft, slot: Slot, prePrepare: Signed<PrePrepare>): void {
  const { state, rules, effects } = pbft;
  const prepares = rules.matchingPrepares(slot, state).slice(0, quorumOf(state.setting) - 1);
  slot.preparedCertificate = { prePrepare, prepares };
  effects.push({ type: 'persist', writes: [preparedWrite(slot.preparedCertificate)] });
  sendCommit(pbft, prePrepare.body);
  const { view, n } = prePrepare.body;
  const voteCount = prepares.length + 1;
  effects.push({ type: 'note', note: { note: 'prepared', view, n, agreeing: voteCount } });
  executeTentatively(pbft);
}

// The rest of this file saves signature checks. It is no part of the protocol, and a first reading can skip it.

/**
 * Whether a vote can still affect this replica (§4.2, §4.3). A quorum of equal votes settles a slot or a checkpoint.
 * Further matching votes change nothing. Contradicting votes are always verified.
 */
export function relevanceOf(state: Readonly<PbftState>, message: PbftMessage): MessageRelevance {
  if (state.stopReason !== null) return 'needed';
  switch (message.type) {
    case 'PREPARE':
      return relevanceOfPrepare(state, message.statement);
    case 'COMMIT':
      return relevanceOfCommit(state, message.statement);
    case 'CHECKPOINT':
      return relevanceOfCheckpoint(state, message.statement);
    default:
      return 'needed';
  }
}

/** A slot needs quorum − 1 PREPAREs beside its pre-prepare. A backup's own PREPARE is one of them (P6, P7). */
function relevanceOfPrepare(state: PbftState, { body, signer }: Signed<Prepare>): MessageRelevance {
  const { view, n, digest } = body;
  if (signer === primaryOf(view, state.setting)) return 'needed';
  const relevance = relevanceOfVote(state, body, signer);
  if (relevance !== null) return relevance;
  const slot = state.slots.get(n);
  const prepared = slot?.preparedCertificate?.prePrepare.body;
  if (prepared?.view === view) return prepared.digest === digest ? 'settled' : 'needed';
  const ownVotes = sendsSamePrepare(state, slot, body) ? 1 : 0;
  const received = slot ? countMatchingVotes(slot.prepares, body, state.self) : 0;
  return {
    tallyKey: tallyKey(body),
    votesNeeded: quorumOf(state.setting) - 1 - ownVotes - received,
  };
}

/** A slot needs a quorum of COMMITs. This replica's own is one of them, since it always sends that first (P9). */
function relevanceOfCommit(state: PbftState, { body, signer }: Signed<Commit>): MessageRelevance {
  const slot = state.slots.get(body.n);
  if (isFromLeftView(body, state) && isNear(body.n, state) && !slot?.decision) return 'needed';
  const relevance = relevanceOfVote(state, body, signer);
  if (relevance !== null) return relevance;
  if (slot?.decision) return slot.decision.digest === body.digest ? 'settled' : 'needed';
  const received = slot ? countMatchingVotes(slot.commits, body, state.self) : 0;
  return { tallyKey: tallyKey(body), votesNeeded: quorumOf(state.setting) - 1 - received };
}

/** The checks that PREPARE and COMMIT share. Returns `null` if the vote may count towards a quorum in this view. */
function relevanceOfVote(
  state: PbftState,
  { view, n }: Prepare | Commit,
  signer: ReplicaId,
): MessageRelevance | null {
  if (!state.setting.voters.includes(signer)) return 'needed';
  if (view < state.view || n <= state.stable.n) return 'settled';
  const mayCount = view === state.view && state.isViewActive && isNear(n, state);
  return mayCount ? null : 'needed';
}

/** Whether this replica has sent the same PREPARE, or will. */
function sendsSamePrepare(
  { self, setting }: PbftState,
  slot: Slot | undefined,
  { view, digest }: Prepare,
): boolean {
  if (primaryOf(view, setting) === self) return false;
  const accepted = slot?.prePrepare?.body;
  if (accepted?.view !== view) return true;
  return accepted.digest === digest && slot !== undefined && batchOf(slot, digest) !== null;
}

function countMatchingVotes(
  votes: ReadonlyMap<ReplicaId, Signed<Prepare | Commit>>,
  { view, digest }: Prepare | Commit,
  self: ReplicaId,
): number {
  let matching = 0;
  for (const [id, { body }] of votes) {
    if (id !== self && body.view === view && body.digest === digest) matching++;
  }
  return matching;
}

const tallyKey = ({ kind, view, n, digest }: Prepare | Commit): string =>
  `${kind} ${view} ${n} ${digest}`;
