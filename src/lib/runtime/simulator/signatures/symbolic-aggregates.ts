/** Simulated aggregate signatures: a share is a number from a keyed hash, and an aggregate is a sum of shares. */
import {
  isValidBitmap,
  signersInBitmap,
  type Aggregate,
  type AggregateJob,
} from '#protocols/shared/kit/signatures/aggregate.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { CryptoResult } from '#protocols/shared/contract/replica.ts';
import type { Statement } from '#protocols/shared/kit/signatures/signed.ts';
import { aggregateShares, type AggregateScheme } from '#runtime/host/crypto/aggregation.ts';
import type { AggregateVerifier } from '#runtime/host/crypto/signer.ts';
import type { RecordedSignatures } from '../scripts/continuation.ts';

const shareDigits = 96;
/** How many hex digits at the end of a signature share hold its numeric value. */
const numberDigits = 8;

/** Converts a symbolic signature to a share. */
export function symbolicShareOf(signature: string): string {
  return signature.slice(-shareDigits);
}

/** Whether `signer` is one of those who signed a good aggregate. */
export function isSignerOfAggregate(
  aggregate: Aggregate,
  signer: MemberId,
  { voters, verify }: SymbolicAggregates,
): boolean {
  return signersInBitmap(aggregate.signers, voters).includes(signer) && verify(aggregate);
}

/** Aggregates simulated signature shares, and verifies the aggregates. */
export class SymbolicAggregates implements AggregateVerifier, AggregateScheme {
  readonly voters: readonly MemberId[];
  readonly #shareOf: (signer: MemberId, body: Statement) => string;
  /** A cache of the aggregates that passed verification, by object identity. */
  readonly #good = new WeakSet<Aggregate>();
  readonly #real: RecordedSignatures | undefined;

  constructor(
    voters: readonly MemberId[],
    shareOf: (signer: MemberId, body: Statement) => string,
    real?: RecordedSignatures,
  ) {
    this.#real = real;
    this.voters = voters;
    this.#shareOf = shareOf;
  }

  readonly verify = (aggregate: Aggregate): boolean => {
    if (this.#good.has(aggregate) || this.#real?.has(aggregate)) return true;
    const { body, signers } = aggregate;
    if (!isValidBitmap(signers, this.voters)) return false;
    const shares = signersInBitmap(signers, this.voters).map((signer) =>
      this.#shareOf(signer, body),
    );
    const isGood = this.add(shares) === aggregate.aggregate;
    if (isGood) this.#good.add(aggregate);
    return isGood;
  };

  readonly isGood = this.verify;

  readonly answer = ({ shares }: AggregateJob): CryptoResult => aggregateShares(this, shares);

  isShare(): boolean {
    return true;
  }

  /** Sums the shares. As with BLS, one invalid share makes the aggregate invalid. */
  add(shares: readonly string[]): string {
    let sum = 0;
    for (const share of shares) sum = (sum + parseInt(share.slice(-numberDigits), 16)) >>> 0;
    return sum.toString(16).padStart(shareDigits, '0');
  }
}
