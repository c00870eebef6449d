/** Aggregates signature shares and verifies the sum once. It searches for invalid shares only if that check fails. */
import {
  bitmapOf,
  type Aggregate,
  type AggregateAnswer,
} from '#protocols/shared/kit/signatures/aggregate.ts';
import { canonicalJson } from '#protocols/shared/kit/encoding/canonical.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Json } from '#protocols/shared/contract/replica.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';

/** Aggregate signatures: BLS in a tab, sums of keyed hashes in the simulator. One invalid share must spoil the sum. */
export interface AggregateScheme {
  /** The cluster's voters, in roster order. */
  readonly voters: readonly MemberId[];
  /** Whether `share` is well-formed. Only well-formed shares may be passed to `add`. */
  isShare(share: string): boolean;
  /** The sum of `shares`. */
  add(shares: readonly string[]): string;
  /** Whether `aggregate` is the sum of the shares of exactly the signers that it names. Slow. Never throws. */
  isGood(aggregate: Aggregate): boolean;
}

/**
 * Returns the aggregate signature, or the signers of invalid shares.
 * @param shares statements with equal bodies from distinct voters, each with a share
 */
export function aggregateShares(
  scheme: AggregateScheme,
  shares: readonly Signed[],
): AggregateAnswer {
  const [first] = shares;
  if (!first) throw new Error('no shares to add');
  const wellFormed = shares.filter(({ share }) => share !== undefined && scheme.isShare(share));
  const malformed = shares.filter((share) => !wellFormed.includes(share));
  const combined = aggregateOf(scheme, wellFormed);
  const isGood = combined !== null && scheme.isGood(combined);
  if (isGood && malformed.length === 0) return { type: 'aggregate', aggregate: combined };
  const found = isGood ? malformed : [...malformed, ...falseAmong(scheme, wellFormed)];
  const signers = found.map(({ signer }) => signer);
  return { type: 'falseShares', body: first.body, signers };
}

/** Finds the invalid shares by bisection. Their sum must be invalid, so if one half is valid, the other is not. */
function falseAmong(scheme: AggregateScheme, shares: readonly Signed[]): readonly Signed[] {
  if (shares.length < 2) return shares;
  const middle = shares.length >> 1;
  const left = shares.slice(0, middle);
  const right = shares.slice(middle);
  if (isGood(scheme, left)) return falseAmong(scheme, right);
  const rightIsGood = isGood(scheme, right);
  return [...falseAmong(scheme, left), ...(rightIsGood ? [] : falseAmong(scheme, right))];
}

function isGood(scheme: AggregateScheme, shares: readonly Signed[]): boolean {
  const combined = aggregateOf(scheme, shares);
  return combined !== null && scheme.isGood(combined);
}

/** Adds up `shares` without verifying them. Returns `null` if there are none. */
function aggregateOf(scheme: AggregateScheme, shares: readonly Signed[]): Aggregate | null {
  const [first] = shares;
  if (!first) return null;
  const signers = bitmapOf(
    shares.map(({ signer }) => signer),
    scheme.voters,
  );
  return {
    body: first.body,
    signers,
    aggregate: scheme.add(shares.map(({ share = '' }) => share)),
  };
}

/** Returns the `statements` with an invalid share. Equal bodies are checked together; those without a share are skipped. */
export function falseSharesAmong(
  scheme: AggregateScheme,
  statements: readonly Signed[],
): readonly Signed[] {
  /** Each group has statements with the same body, and at most one from each signer. */
  const groups = new Map<string, Map<MemberId, Signed>>();
  for (const statement of statements) {
    if (statement.share === undefined) continue;
    const text = canonicalJson(statement.body as unknown as Json);
    let again = 0;
    while (groups.get(`${again} ${text}`)?.has(statement.signer)) again++;
    const key = `${again} ${text}`;
    groups.set(
      key,
      (groups.get(key) ?? new Map<MemberId, Signed>()).set(statement.signer, statement),
    );
  }
  return [...groups.values()].flatMap((group) => {
    const answer = aggregateShares(scheme, [...group.values()]);
    if (answer.type === 'aggregate') return [];
    return answer.signers.flatMap((signer) => group.get(signer) ?? []);
  });
}
