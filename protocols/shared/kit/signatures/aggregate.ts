/**
 * Aggregates: one body with one signature of everybody who signed it. A replica adds a share to its ordinary signed
 * statement; a share is only useful together with others. Shares are not checked one by one: a core asks its host to
 * combine them, and the host checks the result and looks for invalid shares only if that fails.
 *
 * A bitmap names the signers. Everybody has proved that they hold the secret of their key, so a valid aggregate proves
 * of each signer that it signed, and convicts like an ordinary signature (Boneh, Drijvers and Neven, 2018).
 */
import * as v from 'valibot';
import { replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { notYetSigned, signatureSchema, type Signed, type Statement } from './signed.ts';

export interface Aggregate<B extends Statement = Statement> {
  readonly body: B;
  /** A bitmap: 2^i stands for the i-th voter of the roster. */
  readonly signers: number;
  /** 96 lowercase hex digits: a point of G1, compressed. */
  readonly aggregate: string;
}

/** Asks the host to combine shares of distinct voters under equal bodies, since a core has neither keys nor time. */
export interface AggregateJob {
  readonly type: 'aggregate';
  readonly shares: readonly Signed[];
}

/** The checked aggregate of all shares; or, if any share is false, the signers of the false ones. */
export type AggregateAnswer =
  | { readonly type: 'aggregate'; readonly aggregate: Aggregate }
  | {
      readonly type: 'falseShares';
      readonly body: Statement;
      readonly signers: readonly MemberId[];
    };

/** A statement of `signer` with a share: the host creates both the signature and the share. */
export function toBeSignedWithShare<B extends Statement>(signer: MemberId, body: B): Signed<B> {
  return { body, signer, signature: notYetSigned, share: notYetSigned };
}

const pointHexLength = 96;
const bitmapHexLength = 8;

export const shareSchema = v.pipe(v.string(), v.regex(/^[0-9a-f]{96}$/));

export function aggregateSchema<B extends Statement>(
  body: v.GenericSchema<unknown, B>,
): v.GenericSchema<unknown, Aggregate<B>> {
  return v.strictObject({
    body,
    signers: v.pipe(
      v.number(),
      v.safeInteger(),
      v.minValue(0),
      v.maxValue(2 ** limits.votersMax - 1),
    ),
    aggregate: shareSchema,
  });
}

/** The schema of a statement with this body, with or without a share. */
export function optionalShareSchema<B extends Statement>(
  body: v.GenericSchema<unknown, B>,
): v.GenericSchema<unknown, Signed<B>> {
  return v.strictObject({
    body,
    signer: replicaIdSchema,
    signature: signatureSchema,
    share: v.exactOptional(shareSchema),
  });
}

/** Whether `value`, which a schema has accepted, is an aggregate: nothing else that is sent has such a field. */
export function isAggregate(value: object): value is Aggregate {
  const { aggregate } = value as Partial<Aggregate>;
  if (aggregate === undefined) return false;
  const { signers, body } = value as Partial<Aggregate>;
  return signers !== undefined && body !== undefined;
}

/** The voters that a bitmap names, in the order of the roster. */
export function signersInBitmap(signers: number, voters: readonly MemberId[]): MemberId[] {
  return voters.filter((_, index) => ((signers >>> index) & 1) === 1);
}

/** The bitmap that names these members. */
export function bitmapOf(members: Iterable<MemberId>, voters: readonly MemberId[]): number {
  let signers = 0;
  for (const member of members) signers |= 1 << voters.indexOf(member);
  return signers;
}

/** Whether a bitmap names at least one voter, and nobody beyond the roster. */
export function isValidBitmap(signers: number, { length }: readonly MemberId[]): boolean {
  return signers > 0 && signers < 2 ** length;
}

/**
 * The statements that an aggregate proves, one per signer. Instead of an ordinary signature each has the bitmap, as 8
 * hex digits, followed by the aggregate.
 */
export function statementsOf<B extends Statement>(
  { body, signers, aggregate }: Aggregate<B>,
  voters: readonly MemberId[],
): Signed<B>[] {
  const signature = signers.toString(16).padStart(bitmapHexLength, '0') + aggregate;
  return signersInBitmap(signers, voters).map((signer) => ({ body, signer, signature }));
}

/** The schema of a statement that an aggregate proves, with this body. */
export function aggregateSignedSchema<B extends Statement>(
  body: v.GenericSchema<unknown, B>,
): v.GenericSchema<unknown, Signed<B>> {
  const signature = v.pipe(v.string(), v.regex(/^[0-7][0-9a-f]{103}$/));
  return v.strictObject({ body, signer: replicaIdSchema, signature });
}

/** The aggregate that proves a statement; `null` if the statement has an ordinary signature. */
export function aggregateOf<B extends Statement>({
  body,
  signature,
}: Signed<B>): Aggregate<B> | null {
  if (signature.length !== bitmapHexLength + pointHexLength) return null;
  const signers = parseInt(signature.slice(0, bitmapHexLength), 16);
  return { body, signers, aggregate: signature.slice(bitmapHexLength) };
}
