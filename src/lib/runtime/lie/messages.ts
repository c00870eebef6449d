/**
 * Checks what a lie returns, and decides what the liar's key signs. The schema comes first, so the key signs nothing
 * but statements of this protocol in the liar's own name.
 */
import * as v from 'valibot';
import { invalidSignature } from '#protocols/shared/byzantine/mutator.ts';
import type { AnyHarness } from '#protocols/shared/checking/harness.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { FileError } from '#protocols/shared/contract/sandbox.ts';
import { shorten } from '#protocols/shared/contract/display/words.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { isSigned, notYetSigned, type Signed } from '#protocols/shared/kit/signatures/signed.ts';
import { signatureClaimsIn } from '#runtime/host/crypto/signature-claims.ts';

const falseShare = 'f'.repeat(96);

type MessageFormat = Pick<AnyHarness['protocol'], 'message' | 'title'>;

/**
 * Returns `value` if it is a message of the protocol. Signatures and shares may be missing.
 * @param what how the error message names the value
 * @throws FileError without a line number
 */
export function validateLieMessage(
  value: unknown,
  { message, title }: MessageFormat,
  what: string,
): unknown {
  const checked = v.safeParse(message, withFalseSignatures(value), { abortEarly: true });
  if (checked.success) return value;
  throw new FileError(`${what} is no message of ${title}: ${problemOf(checked.issues[0])}.`, null);
}

function problemOf(issue: v.BaseIssue<unknown>): string {
  const { kind, expected, received, type } = issue;
  const path = v.getDotPath(issue);
  if (path === null) return `it is ${shorten(received)}`;
  const field = path.slice(0, 100);
  if (expected === 'never') return `it has no field ${field}`;
  if (issue.input === undefined) return `${field} is missing`;
  const digits = /^\/\^\[0-9a-f\]\{(\d+)\}/.exec(expected ?? '')?.[1];
  if (digits) return `${field} must have ${digits} hex digits`;
  const isPlain = kind === 'schema' && type !== 'custom' && type !== 'variant';
  return isPlain
    ? `${field} must be ${expected}, not ${shorten(received)}`
    : `${field} cannot be ${shorten(received)}`;
}

/**
 * Prepares a checked message for the host, which signs each statement without a signature.
 *
 * - A statement of `honest` that the lie has not changed stays as it is.
 * - Every other statement of `self` loses its signature, so that the host signs it.
 * - A statement of another replica keeps its signature, which no longer fits if it was changed. If it has none, it gets
 *   a false one.
 */
export function prepareLieForSigning(message: unknown, honest: unknown, self: ReplicaId): unknown {
  const genuine = signatureClaimsIn(honest).statements;
  const prepare = (statement: Signed): unknown => {
    const same = genuine.find((one) => isSame(one, statement));
    if (same) return same;
    if (statement.signer !== self) return withFalseSignatures(statement);
    return { ...statement, body: mapStatements(statement.body, prepare), signature: notYetSigned };
  };
  return mapStatements(message, prepare);
}

function withFalseSignatures(value: unknown): unknown {
  return mapStatements(value, ({ body, signature, share, signer }) => ({
    body: withFalseSignatures(body),
    signer,
    signature: signature === notYetSigned ? invalidSignature : signature,
    ...(share !== undefined && { share: share === notYetSigned ? falseShare : share }),
  }));
}

/** A copy of `value`, with each outermost statement replaced. */
export function mapStatements(value: unknown, replace: (statement: Signed) => unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map((item) => mapStatements(item, replace));
  if (isSigned(value)) return replace(value);
  const fields = Object.entries(value).map(([name, part]) => [name, mapStatements(part, replace)]);
  return Object.fromEntries(fields);
}
