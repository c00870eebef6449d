/** Applies a person's changes to a message of any protocol. It is pure, so a screen can show the result beforehand. */
import crc from 'crc-32';
import * as v from 'valibot';
import type { FieldChange, FieldPath } from '#protocols/shared/checking/desk-act.ts';
import { clientId, isMemberId, type ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ProtocolOutline } from '#protocols/shared/contract/protocol.ts';
import { FileError } from '#protocols/shared/contract/sandbox.ts';
import type { ClientRequest } from '#protocols/shared/contract/service/client.ts';
import { lunchKey } from '#protocols/shared/contract/service/lunch.ts';
import { digestSchema } from '#protocols/shared/kit/encoding/digest.ts';
import { notYetSigned, type Signed } from '#protocols/shared/kit/signatures/signed.ts';
import type { DecodeResult } from '#runtime/host/wire/wire.ts';
import { mapStatements, prepareLieForSigning, validateLieMessage } from '#runtime/lie/messages.ts';

export type Change = FieldChange<ReplicaId>;

/** The replica whose messages are edited. */
export interface Editor {
  readonly protocol: ProtocolOutline<unknown, unknown, unknown>;
  readonly self: ReplicaId;
  /** The epoch's voters, in roster order. A block's digest depends on them. */
  readonly voters: readonly ReplicaId[];
}

/** The session of the desk's client. */
const nonce = 'fffffffd';
const numbersMax = 2 ** 30;

/**
 * The request for a word that is typed into row `id`. Its number follows from both: a second try is the same request,
 * and the word in another message is a new one.
 */
export function requestForWord(self: ReplicaId, id: string, word: string): ClientRequest {
  const seq = 1 + ((crc.str(`${id} ${word}`) >>> 0) % numbersMax);
  const command = { op: 'put', key: lunchKey, value: word } as const;
  return { client: clientId(self, nonce), seq, ackedBelow: 1, command };
}

/** The edited message for a screen. It has the digests of the real one, which do not cover clients' signatures. */
export function previewEdit(
  { id, message }: { readonly id: string; readonly message: unknown },
  changes: readonly Change[],
  editor: Editor,
): DecodeResult<unknown> {
  const proof = editor.protocol.signed && {
    proof: { key: '0'.repeat(64), signature: '0'.repeat(128) },
  };
  const requestOf = (word: string) => ({ ...requestForWord(editor.self, id, word), ...proof });
  return editMessage(message, changes, editor, requestOf);
}

/**
 * `message` with `changes`, ready for the signer: each changed statement of `self` has lost its signature. A changed
 * statement of another replica keeps its signature, which no longer fits. The error is a sentence.
 */
export function editMessage(
  message: unknown,
  changes: readonly Change[],
  editor: Editor,
  requestOf: (word: string) => ClientRequest,
): DecodeResult<unknown> {
  try {
    const changed = withoutOmitted(
      changes.reduce((whole, change) => withChange(whole, change.path, change, requestOf), message),
    );
    validateLieMessage(changed, editor.protocol, 'This');
    const before = digestedContentOf(message, editor)?.digest;
    const after = digestedContentOf(changed, editor)?.digest;
    const edited = before && after ? withDigest(changed, before, after) : changed;
    return { ok: true, value: withNewShares(prepareLieForSigning(edited, message, editor.self)) };
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    return { ok: false, error: error.message };
  }
}

/** The requests that a valid `message` proposes, and their digest; `null` if it has none, or the protocol no digests. */
export function digestedContentOf(
  message: unknown,
  { protocol, voters }: Omit<Editor, 'self'>,
): { readonly digest: string; readonly requests: readonly ClientRequest[] } | null {
  const contents = protocol.accountability?.contents;
  const content = contents?.contentIn(message as object) ?? null;
  if (!contents || content === null) return null;
  return { digest: contents.digestOf(content, voters), requests: contents.batchOf(content) };
}

/** Whether `value`, a part of a valid message, is the request of a client. */
export const isRequest = (value: unknown): value is ClientRequest =>
  isContainer(value) && 'client' in value && 'command' in value;

export const isContainer = (value: unknown): value is Readonly<Record<string | number, unknown>> =>
  typeof value === 'object' && value !== null;

/** Stands for an item until all changes are made, so that the indices in later paths stay right. */
const omitted = Symbol('omitted');

function withChange(
  whole: unknown,
  [key, ...rest]: FieldPath,
  change: Change,
  requestOf: (word: string) => ClientRequest,
): unknown {
  if (key === undefined) return changedValue(whole, change, requestOf);
  if (whole === omitted) return whole;
  const isList = Array.isArray(whole);
  if (isList && whole.length === 0 && key === 0 && rest.length === 0 && change.type === 'word')
    return [requestOf(change.value)];
  if (!isContainer(whole) || isList !== (typeof key === 'number') || !Object.hasOwn(whole, key))
    throw noSuchField(change);
  const part = withChange(whole[key], rest, change, requestOf);
  return isList ? whole.with(key as number, part) : { ...whole, [key]: part };
}

/** A change keeps the type of its field. So only a word can put text into a message. */
function changedValue(
  old: unknown,
  change: Change,
  requestOf: (word: string) => ClientRequest,
): unknown {
  switch (change.type) {
    case 'omit':
      return omitted;
    case 'word':
      if (isRequest(old)) return { ...old, ...requestOf(change.value) };
      break;
    case 'number':
    case 'boolean':
      if (typeof old === change.type) return change.value;
      break;
    case 'digest':
      if (old === null || v.is(digestSchema, old)) return change.value;
      break;
    case 'member':
      if (typeof old === 'string' && isMemberId(old)) return change.value;
  }
  throw noSuchField(change);
}

const noSuchField = ({ type, path }: Change): FileError =>
  new FileError(
    `This message has no ${type === 'omit' ? 'part' : type} at ${path.join('.')}.`,
    null,
  );

function mapParts(value: unknown, map: (part: unknown) => unknown): unknown {
  if (Array.isArray(value)) return value.map(map);
  if (!isContainer(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([name, part]) => [name, map(part)]));
}

function withoutOmitted(value: unknown): unknown {
  if (value === omitted) return null;
  const kept = Array.isArray(value) ? value.filter((item) => item !== omitted) : value;
  return mapParts(kept, withoutOmitted);
}

function withDigest(value: unknown, before: string, after: string): unknown {
  return value === before ? after : mapParts(value, (part) => withDigest(part, before, after));
}

/** The share of a changed vote is made anew. A stale one would convict its signer of a lie that nobody chose. */
function withNewShares(value: unknown): unknown {
  return mapStatements(value, (statement: Signed) => {
    if (statement.signature !== notYetSigned) return statement;
    const share = statement.share !== undefined && { share: notYetSigned };
    return { ...statement, body: withNewShares(statement.body), ...share };
  });
}
