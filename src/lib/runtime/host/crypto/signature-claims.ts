/** Finds everything in a message that claims to be signed: statements, aggregates and clients' requests. */
import {
  isAggregate,
  statementsOf,
  type Aggregate,
} from '#protocols/shared/kit/signatures/aggregate.ts';
import type { SignedRequest } from '#protocols/shared/contract/service/client.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isSigned, isSignedRequest, type Signed } from '#protocols/shared/kit/signatures/signed.ts';

export interface SignatureClaims {
  /** The signed statements, outermost first: if an outer one is forged, the nested ones need no check. */
  readonly statements: Signed[];
  readonly requests: SignedRequest[];
  readonly aggregates: Aggregate[];
}

/** Collects all signed statements, requests and aggregates in `value`, which must have passed its schema. */
export function signatureClaimsIn(value: unknown): SignatureClaims {
  const claims: SignatureClaims = { statements: [], requests: [], aggregates: [] };
  if (typeof value === 'object' && value !== null) collect(value, claims);
  return claims;
}

/** The statement in `message`, if it is signed by `signer` and nothing else in it needs to be verified. */
export function soleSignedStatementIn(message: unknown, signer: MemberId): Signed | null {
  const { statements, requests, aggregates } = signatureClaimsIn(message);
  const [statement] = statements;
  const isSole = statements.length === 1 && requests.length === 0 && aggregates.length === 0;
  return isSole && statement?.signer === signer ? statement : null;
}

/** The statements in `value` that `self` signed, alone or in an aggregate. Those of other signers are left out. */
export function ownStatementsIn(
  value: unknown,
  self: MemberId,
  voters: readonly MemberId[],
): Signed[] {
  const { statements, aggregates } = signatureClaimsIn(value);
  const shown = aggregates.flatMap((aggregate) => statementsOf(aggregate, voters));
  return [...statements, ...shown].filter(({ signer }) => signer === self);
}

function collect(value: object, claims: SignatureClaims): void {
  if (Array.isArray(value)) {
    for (const part of value as unknown[]) {
      if (typeof part === 'object' && part !== null) collect(part, claims);
    }
  } else if (isSignedRequest(value)) {
    claims.requests.push(value);
  } else if (isSigned(value)) {
    claims.statements.push(value);
    collectParts(value.body, claims);
  } else if (isAggregate(value)) {
    claims.aggregates.push(value);
  } else collectParts(value, claims);
}

function collectParts(whole: object, claims: SignatureClaims): void {
  // `for … in` avoids allocating an array of keys. It is safe: validated values have no inherited fields.
  for (const key in whole) {
    const part = (whole as Record<string, unknown>)[key];
    if (typeof part === 'object' && part !== null) collect(part, claims);
  }
}
