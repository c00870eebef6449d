/**
 * Statements: signed messages, which anyone can verify and hold against their signer. Cores never handle signatures
 * themselves: a core creates a statement without one, and its host signs what leaves. The host also verifies every
 * arriving statement, nested ones too, before the core sees it. So cores stay synchronous, and none can forge another's
 * statement.
 */
import * as v from 'valibot';
import {
  replicaIdSchema,
  type ClientRequest,
  type SignedRequest,
} from '#protocols/shared/contract/service/client.ts';
import { canonicalJson } from '../encoding/canonical.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Json } from '#protocols/shared/contract/replica.ts';

/**
 * The body of a statement. `kind` is part of the signed bytes, so a vote of one kind can never pass as another (K8).
 */
export interface Statement {
  readonly kind: string;
}

/** A signed statement. Compare bodies, never signatures: the same body may have two different signatures. */
export interface Signed<B extends Statement = Statement> {
  readonly body: B;
  readonly signer: MemberId;
  /** 128 lowercase hex digits; {@link notYetSigned} between a core and its host. */
  readonly signature: string;
  /** A share of an aggregate (`aggregate.ts`). It is covered by the signature, but not yet checked itself. */
  readonly share?: string;
}

/** Whether this host has checked the signature of a statement. */
export type SignatureStatus = 'verified' | 'unverified';

/** The signature of a statement that the host has not signed yet. Never accepted from outside. */
export const notYetSigned = '';

/** A statement of `signer` with this body. The host signs it before it is sent, or returned to the core. */
export function toBeSigned<B extends Statement>(signer: MemberId, body: B): Signed<B> {
  return { body, signer, signature: notYetSigned };
}

/** What a signature covers in addition to the body (K8): a statement is invalid in any other room or epoch. */
export interface SigningDomain {
  /** The registry's name of the protocol. */
  readonly protocol: string;
  readonly version: number;
  /** Digest of the genesis, 64 hex digits. */
  readonly cluster: string;
  readonly epoch: number;
}

/** The signed text. It names no sender or receiver: the key identifies the sender, and equal votes sign equal texts. */
export function signedText(domain: SigningDomain, body: Statement, share?: string): string {
  const text = `synod/statement/1 ${domainText(domain)} ${canonicalJson(body as unknown as Json)}`;
  return share === undefined ? text : `${text} ${share}`;
}

/** The text that a share signs: the same for everybody who makes this statement, with its own tag. */
export function shareText(domain: SigningDomain, body: Statement): string {
  return `synod/share/1 ${domainText(domain)} ${canonicalJson(body as unknown as Json)}`;
}

/** The text that a client signs: all fields of a request except the proof, with a tag that no statement has. */
export function requestText(domain: SigningDomain, request: ClientRequest): string {
  const { client, seq, ackedBelow, command } = request;
  const body = canonicalJson({ client, seq, ackedBelow, command } as unknown as Json);
  return `synod/request/1 ${domainText(domain)} ${body}`;
}

/** The domain as text. No part contains a space, so different domains give different texts. */
export function domainText({ protocol, version, cluster, epoch }: SigningDomain): string {
  return `${protocol}/${version} ${cluster} ${epoch}`;
}

/**
 * Whether `value`, which a schema has accepted, is a statement: nothing else that is sent has exactly these fields.
 * This finds every statement anywhere inside a message.
 */
export function isSigned(value: object): value is Signed {
  const { signature } = value as Partial<Signed>;
  // Called for every part of every message; most have no signature.
  if (signature === undefined) return false;
  const { signer, body } = value as Partial<Signed>;
  if (signer === undefined || body === undefined) return false;
  // Values from a schema inherit no fields, so `for in` is safe and avoids creating a list.
  for (const field in value) {
    const isKnownField = field === 'body' || field === 'signer' || field === 'signature';
    if (!isKnownField && field !== 'share') return false;
  }
  return true;
}

/** Whether `value`, which a schema has accepted, is a request with its client's signature. */
export function isSignedRequest(value: object): value is SignedRequest {
  const { proof } = value as Partial<SignedRequest>;
  return proof !== undefined && (value as Partial<SignedRequest>).client !== undefined;
}

export const signatureSchema = v.pipe(v.string(), v.regex(/^[0-9a-f]{128}$/));

/** The schema of a statement with this body. It refuses unsigned statements, and statements with a share. */
export function signedSchema<B extends Statement>(
  body: v.GenericSchema<unknown, B>,
): v.GenericSchema<unknown, Signed<B>> {
  return v.strictObject({ body, signer: replicaIdSchema, signature: signatureSchema });
}

/** Whether two statements have equal content, whoever signed them. */
export function isSameStatement(a: Statement, b: Statement): boolean {
  return a === b || canonicalJson(a as unknown as Json) === canonicalJson(b as unknown as Json);
}
