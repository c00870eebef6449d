/** The host's interface for signatures: Ed25519 in a tab, a cheap keyed hash in the simulator. */
import type { ClientRequest, SignedRequest } from '#protocols/shared/contract/service/client.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Aggregate, AggregateJob } from '#protocols/shared/kit/signatures/aggregate.ts';
import type { CryptoResult } from '#protocols/shared/contract/replica.ts';
import type { Signed, Statement } from '#protocols/shared/kit/signatures/signed.ts';
import type { ThresholdJob } from '#protocols/shared/kit/signatures/threshold.ts';

/** A result that is synchronous in the simulator, and asynchronous in a tab. */
export type MaybePromise<T> = T | Promise<T>;

/** Holds the key of one member, for one epoch of one room. */
export interface Signer {
  readonly self: MemberId;
  /**
   * Signs `body` as a statement of `self`. Nested statements must be signed already.
   *
   * @param share a signature share that the signature also covers. With `notYetSigned`, the signer makes the share.
   */
  sign<B extends Statement>(body: B, share?: string): MaybePromise<Signed<B>>;
  signRequest(request: ClientRequest): MaybePromise<SignedRequest>;
}

/** Verifies signatures with the keys of one epoch. Neither function throws or rejects, whatever it is given. */
export interface Verifier {
  /**
   * Whether the named signer is a member of the epoch and signed this body. Verify each nested statement separately.
   */
  verify(statement: Signed): MaybePromise<boolean>;
  /** Whether the member that runs the client signed this request with an acceptable key. */
  verifyRequest(request: SignedRequest): MaybePromise<boolean>;
  /** Verifies aggregate signatures. Absent if the protocol has no signature shares: every aggregate is then invalid. */
  readonly aggregates?: AggregateVerifier;
  /** Runs the jobs of threshold cryptography. Absent if the epoch has no threshold keys. */
  readonly threshold?: ThresholdJobRunner;
}

/** Runs the jobs that need the public threshold keys: common coin, encryption and decryption. */
export interface ThresholdJobRunner {
  answer(job: ThresholdJob): MaybePromise<CryptoResult>;
}

/** Combines signature shares, and verifies aggregate signatures. */
export interface AggregateVerifier {
  /** The cluster's voters, in roster order. */
  readonly voters: readonly MemberId[];
  /** Whether exactly the named members signed this body together. */
  verify(aggregate: Aggregate): MaybePromise<boolean>;
  /** Runs a job that the core requests. */
  answer(job: AggregateJob): MaybePromise<CryptoResult>;
}

export function isPromise<T>(value: MaybePromise<T>): value is Promise<T> {
  return value instanceof Promise;
}
