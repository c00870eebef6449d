/** The reliable broadcast of one batch (HBR2, HBR3): all honest replicas deliver the same one, or none delivers any. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { mayAnswer, sendAnswer } from '#protocols/shared/kit/answers.ts';
import { notYetSigned, toBeSigned, type Signed } from '#protocols/shared/kit/signatures/signed.ts';
import { otherVoters } from '#protocols/shared/slots/state.ts';
import { echoedWrite, readyWrite } from './durable.ts';
import {
  digestOfPayload,
  instanceOf,
  type BroadcastMessage,
  type BroadcastStatement,
  type FetchBatch,
  type Payload,
  type ProposalId,
} from './messages.ts';
import {
  note,
  proposalAt,
  proposerOf,
  send,
  ensureSlot,
  type Badger,
  type SignedPayload,
  type Proposal,
} from './state.ts';

/** Sends this replica's own batch to all (Figure 2; HBR2). Its ECHO is on the disk first, so it proposes only once. */
export function broadcast(badger: Badger, proposal: Proposal, payload: Payload): void {
  const batch = { digest: digestOfPayload(payload), payload, signature: notYetSigned };
  persistEchoed(badger, proposal, batch);
  send(badger, otherVoters(badger.state), valMessage(badger, proposal, batch));
  sendEcho(badger, proposal, badger.state.setting.voters);
}

/** Counts the first ECHO and the first READY of each signer, even if another replica relayed them (Figure 2; HBR2, K9). */
export function onBroadcast(badger: Badger, proposal: Proposal, message: BroadcastMessage): void {
  if (message.type === 'VAL') return onVal(badger, proposal, message);
  const { signer, body } = message.statement;
  const votes = message.type === 'ECHO' ? proposal.echoes : proposal.readies;
  if (!votes.has(signer)) votes.set(signer, body.digest);
  advanceBroadcast(badger, proposal);
}

/**
 * Echoes the first batch of a proposer (Figure 2; HBR2). A second batch gets no ECHO, but it is delivered if 2f + 1
 * READY name it: that is how a fetched batch arrives (HBR3).
 */
function onVal(
  badger: Badger,
  proposal: Proposal,
  message: Extract<BroadcastMessage, { type: 'VAL' }>,
): void {
  const { state, rules } = badger;
  const { voters } = state.setting;
  const { signer, body, signature } = message.statement;
  const { digest, n } = body;
  const refuse = (reason: 'not-proposer' | 'wrong-digest' | 'second-batch'): void =>
    note(badger, { note: 'batchRefused', from: signer, n, reason });
  if (digest === proposal.echoedBatch?.digest) return;
  if (digest === proposal.deliveredBatch?.digest) return;
  if (signer !== proposerOf(state, proposal)) return refuse('not-proposer');
  if (digest !== digestOfPayload(message.payload)) return refuse('wrong-digest');

  const batch = { digest, payload: message.payload, signature };
  if (rules.mayEcho(proposal)) {
    persistEchoed(badger, proposal, batch);
    sendEcho(badger, proposal, voters);
  } else {
    refuse('second-batch');
  }

  const isAwaited =
    !proposal.deliveredBatch && digest === rules.digestToDeliver(proposal, voters.length);
  if (!isAwaited) return advanceBroadcast(badger, proposal);
  if (proposal.askedPeers.size > 0) note(badger, { note: 'batchFetched', n, of: signer });
  deliver(badger, proposal, batch);
}

/** Persists the batch: a replica that echoes a batch must serve it on request, even after a restart (HBR3). */
function persistEchoed({ effects }: Badger, proposal: Proposal, batch: SignedPayload): void {
  proposal.echoedBatch = batch;
  effects.push({ type: 'persist', writes: [echoedWrite(proposal, batch)] });
}

/** Sends READY, delivers, or fetches the batch, as far as the votes allow (Figure 2; HBR2, HBR3). */
export function advanceBroadcast(badger: Badger, proposal: Proposal): void {
  const { state, rules, effects } = badger;
  const { voters } = state.setting;
  const ready = proposal.readyDigest === null ? rules.readyFor(proposal, voters.length) : null;
  if (ready !== null) {
    proposal.readyDigest = ready;
    effects.push({ type: 'persist', writes: [readyWrite(proposal, ready)] });
    sendReady(badger, proposal, voters);
  }
  const missingDigest = proposal.deliveredBatch
    ? null
    : rules.digestToDeliver(proposal, voters.length);
  if (missingDigest === proposal.echoedBatch?.digest)
    deliver(badger, proposal, proposal.echoedBatch);
  askForBatches(badger, proposal, missingDigest);
}

/**
 * Fetches the batch with the digest `missingDigest` from those that echoed it; f + 1 of them are honest (HBR3). It also fetches
 * any batch that differs from its own copy, because two signed VALs prove that the proposer equivocated.
 */
function askForBatches(badger: Badger, proposal: Proposal, missingDigest: string | null): void {
  const { n, proposer, echoedBatch, echoes, askedPeers } = proposal;
  for (const [id, digest] of echoes) {
    if (digest === echoedBatch?.digest) continue;
    const mayCompare = echoedBatch !== null && !askedPeers.has(id);
    if (digest !== missingDigest && !mayCompare) continue;
    const purpose = digest === missingDigest ? 'to deliver' : 'to compare';
    if (askedPeers.get(id) === purpose) continue;
    askedPeers.set(id, purpose);
    send(badger, [id], { type: 'FETCH-BATCH', n, proposer, digest });
  }
}

/**
 * Sends the batch that this replica has echoed to a replica that lacks it. Our addition: in the paper, the ECHOs carry
 * the batch in an erasure code (HBR3).
 */
export function onFetchBatch(badger: Badger, from: ReplicaId, request: FetchBatch): void {
  const proposal = proposalAt(badger.state, request);
  if (proposal?.echoedBatch?.digest === request.digest) sendBatch(badger, proposal, from);
}

/** Sends the echoed batch. The rate limit allows two requests in a period: one to compare, and one to deliver (K11). */
export function sendBatch(badger: Badger, proposal: Proposal, to: ReplicaId): void {
  if (!proposal.echoedBatch) return;
  if (!mayAnswer(badger, to, `batch ${instanceOf(proposal)}`, 2)) return;
  sendAnswer(badger, to, valMessage(badger, proposal, proposal.echoedBatch));
}

function deliver(badger: Badger, proposal: Proposal, batch: SignedPayload): void {
  proposal.deliveredBatch = batch;
  ensureSlot(badger.state, proposal.n).deliveredProposals.push(proposal);
}

/** Retransmits this replica's ECHO and READY for `proposal`, unchanged. */
export function resendVotes(badger: Badger, proposal: Proposal, to: readonly ReplicaId[]): void {
  sendEcho(badger, proposal, to);
  sendReady(badger, proposal, to);
}

function broadcastStatement(
  badger: Badger,
  position: ProposalId,
  kind: BroadcastStatement['kind'],
  digest: string,
): Signed<BroadcastStatement> {
  return toBeSigned(badger.state.self, {
    kind,
    n: position.n,
    proposer: position.proposer,
    digest,
  });
}

function valMessage(badger: Badger, proposal: Proposal, batch: SignedPayload): BroadcastMessage {
  const { digest, payload, signature } = batch;
  const { body } = broadcastStatement(badger, proposal, 'VAL', digest);
  const statement = { body, signer: proposerOf(badger.state, proposal), signature };
  return { type: 'VAL', statement, payload };
}

function sendEcho(badger: Badger, proposal: Proposal, to: readonly ReplicaId[]): void {
  if (!proposal.echoedBatch) return;
  const statement = broadcastStatement(badger, proposal, 'ECHO', proposal.echoedBatch.digest);
  send(badger, to, { type: 'ECHO', statement });
}

function sendReady(badger: Badger, proposal: Proposal, to: readonly ReplicaId[]): void {
  if (proposal.readyDigest === null) return;
  const statement = broadcastStatement(badger, proposal, 'READY', proposal.readyDigest);
  send(badger, to, { type: 'READY', statement });
}
