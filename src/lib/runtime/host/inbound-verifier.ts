/**
 * Verifies messages before the host gets them: every statement, including nested ones, and every client request. This
 * may take time. The order of each sender is kept, and no sender waits for another. A message with a bad signature is
 * refused as a whole. Nobody is accused, because anybody can have made it.
 *
 * Of the votes for one decision, only as many are verified as the replica needs; they may overtake other messages of
 * their sender (`crypto/vote-verification-queue.ts`). A vote that comes after the decision is delivered unverified, and marked so.
 */
import { statementsOf, type Aggregate } from '#protocols/shared/kit/signatures/aggregate.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { MessageRelevance } from '#protocols/shared/contract/protocol.ts';
import type { Signed, SignatureStatus } from '#protocols/shared/kit/signatures/signed.ts';
import { VoteVerificationQueue } from './crypto/vote-verification-queue.ts';
import {
  signatureClaimsIn,
  soleSignedStatementIn,
  type SignatureClaims,
} from './crypto/signature-claims.ts';
import type { ReplicaInput, Envelope } from './environment.ts';
import { isPromise, type MaybePromise, type Verifier } from './crypto/signer.ts';
import { envelopePart } from './wire/envelope-part.ts';
import type { InputRefusal } from './trace/receipts.ts';

export interface InboundVerifierOptions<M> {
  /** Verifies signatures. It is `null` in a protocol without them, and messages are then delivered unchecked. */
  readonly verifier: Verifier | null;
  readonly deliver: (arrival: ReplicaInput<M>) => void;
  /** This input of `from` was dropped. */
  readonly refused: (from: MemberId, why: InputRefusal, arrival: ReplicaInput<M>) => void;
  /** Whether this message can still affect the replica. */
  readonly relevanceOf: (message: M) => MessageRelevance;
  /** Called with every accepted statement before the host gets it; `null` if there is no listener. */
  readonly onStatement: ((statement: Signed, status: SignatureStatus) => void) | null;
}

/** A message that is a vote by its sender. */
interface QueuedVote<M> {
  readonly message: M;
  readonly statement: Signed;
  readonly countsFor: string;
  /** The envelope that carried the vote, and the vote's index in it. */
  readonly envelope: Envelope<M>;
  readonly place: number;
}

interface PendingInput<M> {
  readonly arrival: ReplicaInput<M>;
  readonly claims: SignatureClaims;
}

/** Messages of one sender that are being verified, or wait for that, in order. */
interface SenderQueue<M> {
  readonly waiting: PendingInput<M>[];
  /** The total number of signatures in `waiting`. */
  signatures: number;
}

export class InboundVerifier<M> {
  readonly #options: InboundVerifierOptions<M>;
  readonly #lanes = new Map<MemberId, SenderQueue<M>>();
  readonly #voteQueue: VoteVerificationQueue<QueuedVote<M>>;
  /** How many votes of each sender are being verified. */
  readonly #voting = new Map<MemberId, number>();

  constructor(options: InboundVerifierOptions<M>) {
    this.#options = options;
    this.#voteQueue = new VoteVerificationQueue({
      relevanceOf: ({ message }) => options.relevanceOf(message),
      decided: (from, queued, relevance) => {
        if (relevance === 'settled')
          this.#deliverVotes(from, queued.envelope, [queued], 'unverified');
        else if (relevance === 'verify') this.#verifyVotes(from, queued.envelope, [queued]);
        else this.#enqueue(from, arrivalOf(from, queued.envelope, [queued.place]));
      },
    });
  }

  /** Takes input from the link of `from`, decoded and checked by its schema. */
  receive(from: MemberId, arrival: ReplicaInput<M>): void {
    const { verifier, deliver } = this.#options;
    if (!verifier) return deliver(arrival);
    // A receipt says what became of the message, so even a vote that is no longer needed is verified at once.
    if (arrival.type === 'envelope' && arrival.envelope.receipt === undefined)
      this.#classify(from, arrival);
    else this.#enqueue(from, arrival);
  }

  /** Call it after each turn of the replica, when its state includes everything delivered before. */
  turnEnded(): void {
    this.#voteQueue.turnEnded();
  }

  #classify(from: MemberId, arrival: Extract<ReplicaInput<M>, { type: 'envelope' }>): void {
    const { envelope } = arrival;
    const rest: number[] = [];
    const settled: QueuedVote<M>[] = [];
    const votes: QueuedVote<M>[] = [];
    for (const [place, message] of envelope.messages.entries()) {
      const relevance = this.#options.relevanceOf(message);
      // The link proves the sender, so nobody can block or fake another replica's vote.
      const statement = relevance === 'needed' ? null : soleSignedStatementIn(message, from);
      if (relevance === 'needed' || statement === null) rest.push(place);
      else if (relevance === 'settled')
        settled.push({ message, statement, countsFor: '', envelope, place });
      else {
        const vote = { message, statement, countsFor: relevance.tallyKey, envelope, place };
        const isBusy = (this.#voting.get(from) ?? 0) + votes.length >= limits.verifyingAtOnceMax;
        const admission = isBusy ? 'needed' : this.#voteQueue.admit(from, vote, relevance);
        if (admission === 'verify') votes.push(vote);
        else if (admission === 'needed') rest.push(place);
      }
    }
    if (settled.length > 0) this.#deliverVotes(from, envelope, settled, 'unverified');
    if (votes.length > 0) this.#verifyVotes(from, envelope, votes);
    if (rest.length === envelope.messages.length) this.#enqueue(from, arrival);
    else if (rest.length > 0) this.#enqueue(from, arrivalOf(from, envelope, rest));
  }

  #verifyVotes(from: MemberId, envelope: Envelope<M>, votes: readonly QueuedVote<M>[]): void {
    const statements = votes.map(({ statement }) => statement);
    const claims = { statements, requests: [], aggregates: [] };
    const verdict = verifyAll(this.#options.verifier as Verifier, claims);
    const settle = (isGood: boolean): void => {
      for (const { countsFor } of votes) {
        if (isGood) this.#voteQueue.verified(from, countsFor);
        else this.#voteQueue.refused(from, countsFor);
      }
      if (isGood) this.#deliverVotes(from, envelope, votes, 'verified');
      else {
        const places = votes.map(({ place }) => place);
        this.#options.refused(from, 'signature', arrivalOf(from, envelope, places));
      }
    };
    if (!isPromise(verdict)) return settle(verdict);
    this.#voting.set(from, (this.#voting.get(from) ?? 0) + votes.length);
    void verdict.then((isGood) => {
      const left = (this.#voting.get(from) ?? 0) - votes.length;
      if (left > 0) this.#voting.set(from, left);
      else this.#voting.delete(from);
      // Deliver in a separate microtask, because this promise would swallow the core's exceptions.
      queueMicrotask(() => settle(isGood));
    });
  }

  #deliverVotes(
    from: MemberId,
    envelope: Envelope<M>,
    votes: readonly QueuedVote<M>[],
    status: SignatureStatus,
  ): void {
    const { deliver, onStatement } = this.#options;
    if (onStatement) for (const { statement } of votes) onStatement(statement, status);
    const places = votes.map(({ place }) => place);
    const { type, ...arrival } = arrivalOf(from, envelope, places);
    deliver({ type: status === 'verified' ? type : 'unverified', ...arrival });
  }

  #enqueue(from: MemberId, arrival: ReplicaInput<M>): void {
    const { verifier } = this.#options;
    if (!verifier) return;
    const waiting = { arrival, claims: claimsOf(arrival) };
    const lane = this.#lanes.get(from);
    if (lane) return this.#queue(from, lane, waiting);
    const verdict = verifyAll(verifier, waiting.claims);
    if (isPromise(verdict)) void this.#work(from, verdict, waiting);
    else this.#settle(from, verdict, waiting);
  }

  #queue(from: MemberId, lane: SenderQueue<M>, waiting: PendingInput<M>): void {
    const signatures = lane.signatures + countOf(waiting.claims);
    const full =
      lane.waiting.length >= limits.arrivalsVerifyingMax ||
      (lane.waiting.length > 0 && signatures > limits.signaturesVerifyingMax);
    if (full) return this.#options.refused(from, 'overload', waiting.arrival);
    lane.signatures = signatures;
    lane.waiting.push(waiting);
  }

  /** Handles `first` after its `verdict`, then everything that came from the same sender meanwhile. */
  async #work(from: MemberId, verdict: Promise<boolean>, first: PendingInput<M>): Promise<void> {
    const { verifier } = this.#options;
    const lane: SenderQueue<M> = { waiting: [], signatures: 0 };
    this.#lanes.set(from, lane);
    // Deliver in a separate microtask, because this promise would swallow the core's exceptions.
    const settleLater = (isGood: boolean, waiting: PendingInput<M>) =>
      queueMicrotask(() => this.#settle(from, isGood, waiting));
    settleLater(await verdict, first);
    for (let next = lane.waiting.shift(); next; next = lane.waiting.shift()) {
      lane.signatures -= countOf(next.claims);
      settleLater(await verifyAll(verifier as Verifier, next.claims), next);
    }
    this.#lanes.delete(from);
  }

  #settle(from: MemberId, isGood: boolean, { arrival, claims }: PendingInput<M>): void {
    const { deliver, refused, onStatement } = this.#options;
    if (!isGood) return refused(from, 'signature', arrival);
    if (onStatement)
      for (const statement of this.#statementsIn(claims)) onStatement(statement, 'verified');
    deliver(arrival);
  }

  *#statementsIn({ statements, aggregates }: SignatureClaims): Generator<Signed, void> {
    yield* statements;
    const voters = this.#options.verifier?.aggregates?.voters ?? [];
    for (const aggregate of aggregates) yield* statementsOf(aggregate, voters);
  }
}

/** An envelope with only the messages at these places of `envelope`. */
function arrivalOf<M>(
  from: MemberId,
  envelope: Envelope<M>,
  places: readonly number[],
): Extract<ReplicaInput<M>, { type: 'envelope' }> {
  return { type: 'envelope', from, envelope: envelopePart(envelope, places) };
}

function claimsOf(arrival: ReplicaInput<unknown>): SignatureClaims {
  if (arrival.type === 'envelope') return signatureClaimsIn(arrival.envelope.messages);
  return signatureClaimsIn(arrival.type === 'requests' ? arrival.requests : null);
}

function countOf({ statements, requests, aggregates }: SignatureClaims): number {
  return statements.length + requests.length + aggregates.length;
}

/** Verifies a few claims at a time and stops at the first bad one, so that a liar causes little work. */
function verifyAll(verifier: Verifier, claims: SignatureClaims, done = 0): MaybePromise<boolean> {
  const later: Promise<boolean>[] = [];
  for (let i = done; i < countOf(claims); i++) {
    const verdict = verifyOne(verifier, claims, i);
    if (verdict === false) return false;
    if (verdict === true || later.push(verdict) < limits.verifyingAtOnceMax) continue;
    return allOf(later).then((good) => good && verifyAll(verifier, claims, i + 1));
  }
  return later.length === 0 || allOf(later);
}

function verifyOne(
  verifier: Verifier,
  { statements, requests, aggregates }: SignatureClaims,
  i: number,
): MaybePromise<boolean> {
  const statement = statements[i];
  if (statement) return verifier.verify(statement);
  const request = requests[i - statements.length];
  if (request) return verifier.verifyRequest(request);
  const aggregate = aggregates[i - statements.length - requests.length] as Aggregate;
  return verifier.aggregates?.verify(aggregate) ?? false;
}

async function allOf(verdicts: readonly Promise<boolean>[]): Promise<boolean> {
  return (await Promise.all(verdicts)).every(Boolean);
}
