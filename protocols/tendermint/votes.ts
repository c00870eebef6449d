/** Collecting proposals, votes and proofs. These handlers only keep what arrives: `rounds.ts` acts on it. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { MessageRelevance } from '#protocols/shared/contract/protocol.ts';
import type { Batch } from '#protocols/shared/kit/requests/signed-batch.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import { relevanceOfCheckpoint } from '#protocols/shared/slots/checkpoints.ts';
import { digestOf } from '#protocols/shared/slots/messages.ts';
import { quorumOf } from '#protocols/shared/slots/setting.ts';
import type {
  RoundStatement,
  Precommits,
  Prevotes,
  Proposal,
  TendermintMessage,
  Vote,
} from './messages.ts';
import { matches, proposerOf } from './rules.ts';
import {
  type Height,
  heightAt,
  note,
  type Round,
  roundAt,
  send,
  type Tendermint,
  type TendermintState,
  votesIn,
} from './state.ts';

type ProposalMessage = Extract<TendermintMessage, { type: 'PROPOSAL' }>;

/**
 * Keeps the first proposal of a round with its batch and its proof, for the rules of lines 22 and 28 (TM2). Any replica
 * may relay a proposal, but the proposer of its round must have signed it.
 */
export function onProposal(tm: Tendermint, from: ReplicaId, message: ProposalMessage): void {
  const { state, rules } = tm;
  const { statement, batch } = message;
  const { body, signer } = statement;
  const height = heightAt(state, body.height);
  if (!height || !rules.keepsRound(body.round, height)) return;
  if (signer !== proposerOf(body.height, body.round, state.setting)) {
    return noteProposalRefused(tm, statement, 'not-proposer');
  }
  const round = roundAt(height, body.round);
  const existing = round.proposal?.body;
  if (existing && existing.digest !== body.digest) {
    noteProposalRefused(tm, statement, 'second-digest');
    return onBatch(tm, batch);
  }
  if (!height.batches.has(body.digest)) {
    if (digestOf(batch) === body.digest) height.batches.set(body.digest, batch);
    // The batch is not signed: a wrong one from another replica says nothing about the proposer.
    else if (from !== signer) return;
  }
  round.proposal ??= statement;
  onProof(tm, body.proof);
}

function noteProposalRefused(
  tm: Tendermint,
  { signer, body }: Signed<Proposal>,
  reason: 'not-proposer' | 'second-digest',
): void {
  note(tm, {
    note: 'proposalRefused',
    from: signer,
    height: body.height,
    round: body.round,
    reason,
  });
}

/** Keeps the first vote of each signer, kind and round, for the rules of lines 34 to 56 (TM16). */
export function onVote(tm: Tendermint, vote: Signed<Vote>): void {
  const { state, rules } = tm;
  const { body, signer } = vote;
  const height = heightAt(state, body.height);
  if (!height) return;
  if (!state.setting.voters.includes(signer)) return;
  if (!rules.keepsRound(body.round, height)) return keepFutureVote(height, vote);

  const votes = votesIn(roundAt(height, body.round), body.kind);
  const existing = votes.get(signer)?.body;
  if (existing) {
    if (matches(existing, body)) return;
    return note(tm, {
      note: 'voteIgnored',
      from: signer,
      kind: body.kind,
      height: body.height,
      round: body.round,
    });
  }

  votes.set(signer, vote);
  if (body.kind === 'PREVOTE' && body.digest !== null) relayProposal(tm, height, vote);
  certifyIfQuorum(tm, height, body);
}

/** Of the rounds that are too far ahead, a replica keeps only the highest vote of each signer (K11). */
function keepFutureVote(height: Height, vote: Signed<Vote>): void {
  const highest = height.futureVotes.get(vote.signer)?.body.round ?? height.round;
  if (vote.body.round > highest) height.futureVotes.set(vote.signer, vote);
}

/** A vote for a value that completes a quorum makes a certificate: a proof of prevotes, or the deciding precommits. */
function certifyIfQuorum(tm: Tendermint, height: Height, vote: Vote): void {
  if (vote.digest === null) return;
  const round = roundAt(height, vote.round);
  const votes = votesIn(round, vote.kind);
  const threshold = tm.rules.quorum(tm.state.setting);
  if (votes.size < threshold) return;
  const matching = [...votes.values()].filter((other) => matches(other.body, vote));
  if (matching.length !== threshold) return;

  if (vote.kind === 'PRECOMMIT') height.decidingPrecommits ??= matching as Precommits;
  else
    round.proofOfLock ??= {
      round: vote.round,
      digest: vote.digest,
      prevotes: matching as Prevotes,
    };
}

/**
 * Not in the paper: a replica that prevotes for another value is sent the proposal that this replica got. If the
 * proposer signed both, that replica then has the evidence (E1).
 */
function relayProposal(tm: Tendermint, height: Height, { body, signer }: Signed<Vote>): void {
  const statement = height.rounds.get(body.round)?.proposal;
  if (!statement || statement.body.digest === body.digest) return;
  if (statement.signer === tm.state.self) return;
  const batch = height.batches.get(statement.body.digest);
  if (batch) send(tm, [signer], { type: 'PROPOSAL', statement, batch });
}

/**
 * Keeps a quorum of prevotes that came as a whole: in a proposal, a precommit or a relay. It serves the rules of lines
 * 28 and 36 (TM13).
 */
export function onProof(tm: Tendermint, prevotes: Prevotes): void {
  const { state, rules } = tm;
  const first = prevotes[0]?.body;
  if (!first || first.digest === null) return;
  const height = heightAt(state, first.height);
  if (!height || !rules.keepsRound(first.round, height)) return;
  if (height.rounds.get(first.round)?.proofOfLock) return;
  if (!rules.isCertificate(prevotes, state.setting)) return;

  roundAt(height, first.round).proofOfLock = { round: first.round, digest: first.digest, prevotes };
}

/** One statement of each replica that has signed anything in the round (TM12). */
export function oneStatementPerSigner({
  proposal,
  prevotes,
  precommits,
}: Round): Signed<RoundStatement>[] {
  const bySigner = new Map<ReplicaId, Signed<RoundStatement>>([...precommits, ...prevotes]);
  if (proposal && !bySigner.has(proposal.signer)) bySigner.set(proposal.signer, proposal);
  return [...bySigner.values()];
}

/** The digests of the batches that the current height lacks: of its decision, and of proofs newer than `valid`. */
export function missingBatches({ rounds, batches, valid, decidingPrecommits }: Height): string[] {
  const decided = decidingPrecommits?.[0]?.body.digest;
  if (decided) return batches.has(decided) ? [] : [decided];
  const missing: string[] = [];
  for (const { proofOfLock } of rounds.values()) {
    if (!proofOfLock || proofOfLock.round <= (valid?.round ?? -1)) continue;
    if (batches.has(proofOfLock.digest) || missing.includes(proofOfLock.digest)) continue;
    missing.push(proofOfLock.digest);
  }
  return missing;
}

/**
 * Keeps a batch that a proof or a decision names. Any replica may send it. Our addition, in place of the paper's gossip
 * (TM7).
 */
export function onBatch(tm: Tendermint, batch: Batch): void {
  const { currentHeight } = tm.state;
  const missing = missingBatches(currentHeight);
  if (missing.length === 0) return;
  const digest = digestOf(batch);
  if (missing.includes(digest)) currentHeight.batches.set(digest, batch);
}

/**
 * Whether a vote can still affect this replica. In round 0, a quorum of equal votes settles a step. All other votes of
 * undecided heights are verified: they may end a round, or convict their signer.
 */
export function relevanceOf(
  state: Readonly<TendermintState>,
  message: TendermintMessage,
): MessageRelevance {
  if (message.type === 'CHECKPOINT') return relevanceOfCheckpoint(state, message.statement);
  if (message.type !== 'PREVOTE' && message.type !== 'PRECOMMIT') return 'needed';
  const { body } = message.statement;
  const { currentHeight, self, setting } = state;
  if (body.round > 0 || body.digest === null || body.height > currentHeight.n) return 'needed';
  if (body.height < currentHeight.n) return 'settled';
  const round = currentHeight.rounds.get(0);
  if (body.kind === 'PREVOTE' && round?.proofOfLock?.digest === body.digest) return 'settled';
  const ownVote = currentHeight.said[body.kind];
  let count = ownVote && matches(ownVote, body) ? 1 : 0;
  for (const [signer, vote] of round ? votesIn(round, body.kind) : []) {
    if (signer !== self && matches(vote.body, body)) count++;
  }
  const validRound = body.kind === 'PREVOTE' ? body.validRound : null;
  const tallyKey = `${body.kind} ${body.height} ${body.digest} ${validRound}`;
  return { tallyKey, votesNeeded: quorumOf(setting) - count };
}
