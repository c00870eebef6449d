/** One slot from its start to its execution: the batch, the common subset, and the decryption (HBR1, HBR4 to HBR10). */
import type { SignedRequest } from '#protocols/shared/contract/service/client.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { summarizeBatch } from '#protocols/shared/contract/display/summary.ts';
import { giveInput } from '#protocols/shared/kit/agreement/agreement.ts';
import { toBeSignedWithShare } from '#protocols/shared/kit/signatures/aggregate.ts';
import { type Batch, requestKey } from '#protocols/shared/kit/requests/signed-batch.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import { type CiphertextLabel, sharesNeeded } from '#protocols/shared/kit/signatures/threshold.ts';
import { checkpointIfDue } from '#protocols/shared/slots/checkpoints.ts';
import { forwardRequests } from '#protocols/shared/kit/requests/signed-requests.ts';
import { executeSlot } from '#protocols/shared/slots/execution.ts';
import { digestOf } from '#protocols/shared/slots/messages.ts';
import { otherVoters } from '#protocols/shared/slots/state.ts';
import { broadcast } from './broadcast.ts';
import { pruneReports, sendToSubscribers } from './catching-up.ts';
import { executedWrite } from './durable.ts';
import { isEncrypted, type Payload, type ProposalId } from './messages.ts';
import { updatePauses } from './pauses.ts';
import {
  hasMissedSlot,
  isBatch,
  note,
  ownIndex,
  proposalAt,
  proposerOf,
  send,
  ensureSlot,
  type Badger,
  type Proposal,
  type Slot,
} from './state.ts';

const cipherLabelOf = ({ n, proposer }: ProposalId): CiphertextLabel => ({
  kind: 'DECRYPT',
  instance: n,
  proposer,
});
export const proposalIdOfLabel = ({ instance, proposer }: CiphertextLabel): ProposalId => ({
  n: instance,
  proposer,
});

/**
 * Begins the next slot if there is work, and chooses its own batch (Figure 1, step 1; HBR1, HBR10). Called after every
 * step.
 */
export function beginSlot(badger: Badger): void {
  const { state, rules, effects } = badger;
  const n = state.executed + 1;
  if (!rules.hasWork(state)) return;
  if (!rules.isInWindow(n, state)) return;
  // An honest replica that sends messages for slot n + 2 has executed slot n, so a batch would come too late (HBR10).
  if (hasMissedSlot(state, n + 2)) return;
  const slot = ensureSlot(state, n);
  if (slot.ownBatch !== null) return;
  // After a restart, only the disk knows that this replica has proposed.
  if (slot.proposals[ownIndex(state)]?.echoedBatch !== null) return;
  const waiting = [...state.requests.roundRobin()];
  if (rules.fitsOneBatch(waiting, state.setting)) return encryptBatch(badger, slot, waiting);
  slot.ownBatch = 'drawing';
  effects.push({ type: 'ask', job: { type: 'flip', below: 2 ** 32 } });
}

/** Samples this replica's batch from the pending requests, with the host's random seed (Figure 1, step 1; HBR1). */
export function onRandomSeed(badger: Badger, seed: number): void {
  const { state, rules } = badger;
  const slot = state.slots.get(state.executed + 1);
  if (slot?.ownBatch !== 'drawing') return;
  encryptBatch(
    badger,
    slot,
    rules.drawBatch([...state.requests.roundRobin()], seed, state.setting),
  );
}

/**
 * Asks the host to encrypt this replica's batch (Figure 1, step 1; HBR1). An empty batch is proposed at once,
 * unencrypted.
 */
function encryptBatch(badger: Badger, slot: Slot, batch: Batch): void {
  const { state, effects } = badger;
  const ownId = { n: slot.n, proposer: ownIndex(state) };
  slot.ownBatch = batch;
  note(badger, { note: 'proposed', n: slot.n, batch: summarizeBatch(batch) });
  if (batch.length === 0 || !state.setting.usesEncryption) return propose(badger, ownId, batch);
  effects.push({ type: 'ask', job: { type: 'encrypt', body: cipherLabelOf(ownId), batch } });
}

/**
 * Broadcasts this replica's batch (Figure 1, step 2). If the slot ended during encryption, the requests wait for the
 * next one.
 */
export function propose(badger: Badger, ownId: ProposalId, payload: Payload): void {
  const proposal = proposalAt(badger.state, ownId);
  if (ownId.n > badger.state.executed && proposal?.echoedBatch === null) {
    broadcast(badger, proposal, payload);
  }
}

/** Takes every step that the broadcasts and agreements of `slot` allow (Figure 1, steps 2 and 3; HBR4 to HBR7). */
export function advanceSlot(badger: Badger, slot: Slot): void {
  if (!slot.subset) agreeOnSubset(badger, slot);
  releaseShares(badger, slot);
  for (const proposal of slot.subset ?? []) decryptBatch(badger, proposal);
}

/** Inputs 1 for each delivered batch, and 0 for the rest once n − f agreements output 1 (Figure 4; HBR4 to HBR6). */
function agreeOnSubset(badger: Badger, slot: Slot): void {
  const { rules, agreementParty } = badger;
  for (const { agreement } of slot.deliveredProposals) giveInput(agreementParty, agreement, 1);
  if (rules.mayVoteZero(slot)) {
    for (const { agreement } of slot.proposals) giveInput(agreementParty, agreement, 0);
  }
  slot.subset = rules.subsetOf(slot);
  if (slot.subset) noteSubset(badger, slot, slot.subset);
}

/** Sends its decryption shares to all, once the subset is fixed and delivered (Figure 1, step 3; HBR7). */
function releaseShares(badger: Badger, slot: Slot): void {
  const toSend = badger.rules.decryptableBatches(slot).filter(({ isShareSent }) => !isShareSent);
  for (const proposal of toSend) proposal.isShareSent = true;
  sendShares(badger, toSend, badger.state.setting.voters);
}

function noteSubset(badger: Badger, { n, proposals }: Slot, subset: readonly Proposal[]): void {
  const excluded = proposals.filter((proposal) => !subset.includes(proposal));
  const ids = excluded.map((proposal) => proposerOf(badger.state, proposal));
  note(badger, { note: 'subsetAgreed', n, batches: subset.length, without: ids });
}

/**
 * Sends the released shares of these batches (HBR7). A share is the same each time, so it needs no record on the disk.
 */
export function sendShares(
  badger: Badger,
  proposals: readonly Proposal[],
  to: readonly ReplicaId[],
): void {
  const { self } = badger.state;
  const shares: Signed<CiphertextLabel>[] = [];
  for (const proposal of proposals) {
    if (!proposal.isShareSent) continue;
    const batch = proposal.deliveredBatch ?? proposal.echoedBatch;
    if (!batch || !isEncrypted(batch.payload)) continue;
    shares.push(proposal.shares.get(self) ?? toBeSignedWithShare(self, cipherLabelOf(proposal)));
  }
  if (shares.length > 0) send(badger, to, { type: 'SHARES', shares });
}

/** Keeps the first decryption share of each signer (Figure 1, step 3; HBR7). */
export function onShare(proposal: Proposal, share: Signed<CiphertextLabel>): void {
  if (!proposal.shares.has(share.signer)) proposal.shares.set(share.signer, share);
}

/**
 * Asks the host to decrypt a batch with f + 1 shares (Figure 1, step 3; HBR7). The host checks the shares, and the
 * signatures of the clients inside.
 */
function decryptBatch({ state, effects }: Badger, proposal: Proposal): void {
  const { deliveredBatch, decryptedBatch } = proposal;
  if (decryptedBatch !== null || !deliveredBatch) return;
  const { payload } = deliveredBatch;
  if (!isEncrypted(payload)) {
    proposal.decryptedBatch = payload;
    return;
  }
  const threshold = sharesNeeded(state.setting.voters.length);
  const shares = [...proposal.shares.values()]
    .filter((share) => share !== null)
    .slice(0, threshold);
  if (shares.length < threshold) return;
  proposal.decryptedBatch = 'asked';
  effects.push({ type: 'ask', job: { type: 'decrypt', shares, ciphertext: payload } });
}

/**
 * Keeps the requests of a decrypted batch (Figure 1, step 3; HBR7). An honest replica encrypts no empty batch. So an
 * empty result means that the ciphertext was invalid, or held a forged request or one that is too long for a room.
 */
export function onDecrypted(badger: Badger, proposal: Proposal, batch: Batch): void {
  proposal.decryptedBatch = batch;
  if (batch.length > 0) return;
  note(badger, { note: 'garbageIgnored', n: proposal.n, of: proposerOf(badger.state, proposal) });
}

/** Discards the shares that the host found false, so that others are tried (Figure 1, step 3; HBR7). */
export function onFalseShares(
  badger: Badger,
  proposal: Proposal,
  signers: readonly ReplicaId[],
): void {
  for (const signer of signers) proposal.shares.set(signer, null);
  proposal.decryptedBatch = null;
  note(badger, { note: 'sharesRefused', n: proposal.n, of: signers, secret: 'batch' });
}

/** Executes the slots that follow `executed`, as far as their requests are known. */
export function executeReady(badger: Badger): void {
  const { state, rules, context, effects } = badger;
  while (state.stopReason === null && rules.isInWindow(state.executed + 1, state)) {
    const n = state.executed + 1;
    const batch = state.learnedBatches.get(n) ?? requestsOfSlot(badger, n);
    if (!batch) return;
    const slot = ensureSlot(state, n);
    slot.executedBatch = batch;
    executeSlot(badger, { digest: digestOf(batch), batch });
    // A request that its client has abandoned never executes. It is dropped here, or it would begin slots for ever.
    state.requests.deleteAnswered(context.service);
    // A replica that signs a checkpoint must be able to report this slot to peers, even after a restart (HBR13).
    effects.push({ type: 'persist', writes: [executedWrite(n, batch)] });
    pruneReports(state);
    updatePauses(badger, slot);
    forwardOmittedRequests(badger, slot);
    sendToSubscribers(badger);
    checkpointIfDue(badger);
  }
}

/** The requests that slot `n` executes; `null` until all batches of its subset are decrypted (HBR8). */
function requestsOfSlot(badger: Badger, n: number): Batch | null {
  const slot = badger.state.slots.get(n);
  if (!slot?.subset) return null;
  const batches = badger.rules.executionOrder(slot).map(({ decryptedBatch }) => decryptedBatch);
  return batches.every(isBatch) ? uniqueNewRequests(badger, batches.flat()) : null;
}

/**
 * Forwards the requests that were left out twice in a row, so that the others propose them. Our addition (HBR16): while
 * the others have work, the batch of a slower replica is always late.
 */
function forwardOmittedRequests(badger: Badger, slot: Slot): void {
  const { state } = badger;
  if (!isBatch(slot.ownBatch)) return;
  const waiting = slot.ownBatch.filter((request) => state.requests.has(request));
  const counts = new Map<string, number>();
  for (const key of waiting.map(requestKey))
    counts.set(key, (state.omissionCounts.get(key) ?? 0) + 1);
  state.omissionCounts = counts;
  const toSend = waiting.filter((request) => counts.get(requestKey(request)) === 2);
  forwardRequests(badger, otherVoters(state), toSend);
}

/** Removes duplicates and requests that earlier slots executed. All replicas have the same client table (HBR8). */
function uniqueNewRequests({ context }: Badger, requests: Batch): Batch {
  const unique = new Map<string, SignedRequest>();
  for (const request of requests) {
    const key = requestKey(request);
    if (!unique.has(key) && context.service.outcomeOf(request) === null) unique.set(key, request);
  }
  return [...unique.values()];
}
