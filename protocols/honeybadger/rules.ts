/**
 * The rules of HoneyBadgerBFT as pure functions, to be read beside Miller, Xia, Croman, Shi and Song, "The Honey Badger
 * of BFT Protocols" (2016), Figures 1, 2 and 4. HB numbers are those of the README. A test can replace a rule and see
 * what breaks.
 */
import type { SignedRequest } from '#protocols/shared/contract/service/client.ts';
import { ownerOf, type ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { byzantineQuorum, faultsTolerated } from '#protocols/shared/contract/quorum.ts';
import { sha256Hex } from '#protocols/shared/kit/encoding/digest.ts';
import {
  type Batch,
  bytesOfBatch,
  requestKey,
} from '#protocols/shared/kit/requests/signed-batch.ts';
import type { Setting } from './setting.ts';
import type { BadgerState, Proposal, Slot, ReportedPart } from './state.ts';

export * from '#protocols/shared/kit/agreement/rules.ts';
export * from '#protocols/shared/slots/rules.ts';

export type Rules = typeof import('./rules.ts');

// The rules for choosing the batch that a replica proposes.

/** The size limit of a batch: its hex ciphertext is twice as long, and must fit one message. Any single request fits. */
const batchBytesMax = limits.messageBytesMax / 4;

/** Whether all pending requests fit into one batch, so that no random sample is needed (HBR1). */
export function fitsOneBatch(waiting: Batch, { requestsPerSlot, voters }: Setting): boolean {
  const countMax = Math.ceil(requestsPerSlot / voters.length);
  return waiting.length <= countMax && bytesOfBatch(waiting) <= batchBytesMax;
}

/**
 * Samples ⌈B/n⌉ of the first B requests (HBR1). Replicas that know the same requests draw different ones, so the
 * network cannot tell whose batch has a request. For fairness, the members are served round robin; only the choice
 * among one member's requests is random (K11).
 * @param waiting the pending requests, round robin over the members
 * @param seed a secret random number from the host
 */
export function drawBatch(waiting: Batch, seed: number, setting: Setting): Batch {
  const candidates = waiting.slice(0, setting.requestsPerSlot);
  const shuffled = candidates
    .map((request) => ({ request, lot: sha256Hex(`${seed} ${requestKey(request)}`) }))
    .toSorted((a, b) => (a.lot < b.lot ? -1 : 1))
    .map(({ request }) => request);
  const drawn: SignedRequest[] = [];
  for (const { client } of candidates) {
    const index = shuffled.findIndex((request) => ownerOf(request.client) === ownerOf(client));
    const next = shuffled.splice(index, 1);
    if (!fitsOneBatch([...drawn, ...next], setting)) break;
    drawn.push(...next);
  }
  return candidates.filter((request) => drawn.includes(request));
}

/** Whether the proposer claims to have a command for this slot (HBR10). Votes and empty batches claim nothing. */
export function wantsSlot({ echoedBatch, hasRequests }: Proposal): boolean {
  return hasRequests || (echoedBatch !== null && echoedBatch.payload.length > 0);
}

/** Whether to begin the next slot: this replica has requests, or a peer that is not rate-limited wants the slot (HBR10). */
export function hasWork(state: BadgerState): boolean {
  if (state.requests.size > 0) return true;
  const proposals = state.slots.get(state.executed + 1)?.proposals ?? [];
  const hasPause = ({ proposer }: Proposal): boolean =>
    state.pausedPeers.has(state.setting.voters[proposer] as ReplicaId);
  return proposals.some((proposal) => wantsSlot(proposal) && !hasPause(proposal));
}

const pausePeriodsMax = 64;

/**
 * For how many periods a peer may start no slot after causing `emptySlots` empty ones. The first is free, since an
 * honest batch can be left out (HBR15).
 */
export function pauseAfter(emptySlots: number): number {
  return emptySlots < 2 ? 0 : Math.min(2 ** (emptySlots - 2), pausePeriodsMax);
}

/** A replica accepts messages up to two slots after the last executed one. Further behind, it must catch up (HBR10). */
export function keepsSlot(n: number, { slots, executed }: BadgerState): boolean {
  return n <= executed + 2 || slots.has(n);
}

// Reliable broadcast (Bracha, 1987).

/** The digest that at least `threshold` replicas have named, or `null`. */
export function digestWithVotes(
  threshold: number,
  votes: ReadonlyMap<ReplicaId, string>,
): string | null {
  if (votes.size < threshold) return null;
  const counts = new Map<string, number>();
  for (const digest of votes.values()) {
    counts.set(digest, (counts.get(digest) ?? 0) + 1);
    if (counts.get(digest) === threshold) return digest;
  }
  return null;
}

/**
 * Allows one ECHO for each broadcast (Figure 2; HBR2). Two quorums share an honest replica, so only one batch gets a
 * quorum.
 */
export function mayEcho({ echoedBatch }: Proposal): boolean {
  return echoedBatch === null;
}

/**
 * The digest to send READY for: after a quorum of ECHOs, or after f + 1 READYs, of which one is honest (Figure 2; HBR2).
 * This amplification lets all deliver, even if a Byzantine replica has echoed only to some.
 */
export function readyFor({ echoes, readies }: Proposal, n: number): string | null {
  return (
    digestWithVotes(byzantineQuorum(n), echoes) ?? digestWithVotes(faultsTolerated(n) + 1, readies)
  );
}

/**
 * The digest to deliver (Figure 2; HBR2). Of 2f + 1 READY, f + 1 are honest, and make every honest replica send its
 * own.
 */
export function digestToDeliver({ readies }: Proposal, n: number): string | null {
  return digestWithVotes(2 * faultsTolerated(n) + 1, readies);
}

// The common subset (Ben-Or, Kelmer and Rabin, 1994).

/**
 * Once n − f agreements have output 1, a replica inputs 0 to the rest (Figure 4; HBR5). n − f deliveries would not be
 * enough: each replica may have delivered different batches, and then too few agreements would output 1.
 */
export function mayVoteZero({ proposals }: Slot): boolean {
  const accepted = proposals.filter(({ agreement }) => agreement.ownDecision?.value === 1);
  return accepted.length >= proposals.length - faultsTolerated(proposals.length);
}

/**
 * The subset S, once all agreements have an output (Figure 4; HBR6). An honest replica voted for each batch in S, so
 * all will deliver it.
 */
export function subsetOf({ proposals }: Slot): readonly Proposal[] | null {
  if (proposals.some(({ agreement }) => agreement.ownDecision === null)) return null;
  return proposals.filter(({ agreement }) => agreement.ownDecision?.value === 1);
}

/**
 * The batches that this replica helps to decrypt (Figure 1, step 3; HBR7). S is fixed by then, so nobody can choose by
 * their content.
 */
export function decryptableBatches({ subset }: Slot): readonly Proposal[] {
  if (subset === null) return [];
  return subset.every(({ deliveredBatch }) => deliveredBatch !== null) ? subset : [];
}

/** The batches of the subset execute in the roster order of their proposers, which all replicas share (HBR8). */
export function executionOrder({ subset }: Slot): readonly Proposal[] {
  return subset ?? [];
}

/** The digest that f + 1 peers report. One of them is honest, and all honest replicas execute the same (HBR14). */
export function confirmedDigest({ digests }: ReportedPart, n: number): string | null {
  return digestWithVotes(faultsTolerated(n) + 1, digests);
}
