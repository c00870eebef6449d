/**
 * Limits how many votes are verified for one quorum: only as many as the replica still needs. The others wait. If a
 * vote is refused, the next one takes its place, so a false vote never blocks a true one.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { MessageRelevance, CountedVote } from '#protocols/shared/contract/protocol.ts';

interface Quorum<T> {
  /** Signers whose votes are being verified, or are verified and wait for the replica's next turn. */
  readonly inFlight: Set<MemberId>;
  /** The votes that are held back unverified, by signer, oldest first. */
  readonly waiting: Map<MemberId, T>;
}

export interface VoteVerificationContext<T> {
  readonly relevanceOf: (vote: T) => MessageRelevance;
  /** Called when a waiting vote has become needed, or can no longer count. */
  readonly decided: (
    signer: MemberId,
    vote: T,
    relevance: Exclude<MessageRelevance, CountedVote> | 'verify',
  ) => void;
}

/** @typeParam T how the caller identifies a vote */
export class VoteVerificationQueue<T> {
  readonly #context: VoteVerificationContext<T>;
  /** The open quorums, keyed by the decision that their votes count for. */
  readonly #quorums = new Map<string, Quorum<T>>();
  /** Verified votes that wait for the replica's next turn. */
  #verified: [countsFor: string, signer: MemberId][] = [];
  #waiting = 0;

  constructor(context: VoteVerificationContext<T>) {
    this.#context = context;
  }

  /** Whether `vote` is verified now, waits here, or is handled like any other message. */
  admit(
    signer: MemberId,
    vote: T,
    { tallyKey, votesNeeded }: CountedVote,
  ): 'verify' | 'wait' | 'needed' {
    let quorum = this.#quorums.get(tallyKey);
    // A repeated vote is not counted twice.
    if (quorum?.inFlight.has(signer) || quorum?.waiting.has(signer)) return 'needed';
    if (this.#waiting >= limits.votesWaitingMax) return 'needed';
    if (!quorum) {
      quorum = { inFlight: new Set(), waiting: new Map() };
      this.#quorums.set(tallyKey, quorum);
    }
    if (quorum.inFlight.size < votesNeeded) {
      quorum.inFlight.add(signer);
      return 'verify';
    }
    quorum.waiting.set(signer, vote);
    this.#waiting++;
    return 'wait';
  }

  /** Call it when a vote has passed verification, and is being delivered to the replica. */
  verified(signer: MemberId, countsFor: string): void {
    this.#verified.push([countsFor, signer]);
  }

  /** Call it when a vote has failed verification. The next waiting vote takes its place. */
  refused(signer: MemberId, countsFor: string): void {
    this.#quorums.get(countsFor)?.inFlight.delete(signer);
    this.#review(countsFor);
  }

  /** Call it after each turn of the replica. Reviews the waiting votes, because a quorum may be complete now. */
  turnEnded(): void {
    const verified = this.#verified;
    if (verified.length > 0) {
      this.#verified = [];
      for (const [countsFor, signer] of verified) {
        const quorum = this.#quorums.get(countsFor);
        quorum?.inFlight.delete(signer);
        if (quorum) this.#closeIfEmpty(countsFor, quorum);
      }
    }
    if (this.#waiting === 0) return;
    for (const countsFor of [...this.#quorums.keys()]) this.#review(countsFor);
  }

  #review(countsFor: string): void {
    const quorum = this.#quorums.get(countsFor);
    if (!quorum) return;
    for (const [signer, vote] of quorum.waiting) {
      const relevance = this.#context.relevanceOf(vote);
      const isVote = typeof relevance === 'object';
      if (isVote && quorum.inFlight.size >= relevance.votesNeeded) return;
      quorum.waiting.delete(signer);
      this.#waiting--;
      if (isVote) quorum.inFlight.add(signer);
      this.#context.decided(signer, vote, isVote ? 'verify' : relevance);
    }
    this.#closeIfEmpty(countsFor, quorum);
  }

  #closeIfEmpty(countsFor: string, { inFlight, waiting }: Quorum<T>): void {
    if (inFlight.size === 0 && waiting.size === 0) this.#quorums.delete(countsFor);
  }
}
