/**
 * Turns a whole message of any protocol into a tree of fields, one level at a time. Of its strings, only commands, ids,
 * digests and the literals of the protocol's schema get into the tree. Moderation covers no other text (T6).
 */
import * as v from 'valibot';
import type { AnyOutline } from '#protocols/registry.ts';
import type { FieldPath } from '#protocols/shared/checking/desk-act.ts';
import { isClientId, isMemberId, ownerOf, type MemberId } from '#protocols/shared/contract/ids.ts';
import { commandSchema } from '#protocols/shared/contract/service/client.ts';
import type { Command } from '#protocols/shared/contract/service/commands.ts';
import { digestSchema } from '#protocols/shared/kit/encoding/digest.ts';
import { isAggregate, signersInBitmap } from '#protocols/shared/kit/signatures/aggregate.ts';
import { isSigned } from '#protocols/shared/kit/signatures/signed.ts';
import { isContainer } from '#runtime/desk/edit.ts';
import { schemaLiteralsOf } from '#runtime/room/moderation/schema-walk.ts';

export type FieldContent =
  /** `label` is the word for a value of a protocol without a log, such as `tea` for 0. */
  | { readonly type: 'number'; readonly value: number; readonly label: string | undefined }
  | { readonly type: 'boolean'; readonly value: boolean }
  | { readonly type: 'digest'; readonly value: string }
  | { readonly type: 'member'; readonly value: MemberId }
  | { readonly type: 'client'; readonly owner: MemberId }
  | { readonly type: 'literal'; readonly text: string }
  /** A command that is not moderated yet. `writer` owns the client of its request; `null` outside a request. */
  | { readonly type: 'command'; readonly command: Command; readonly writer: MemberId | null }
  /** Any other string. */
  | { readonly type: 'opaque'; readonly characters: number }
  /** `null`, or an empty list. */
  | { readonly type: 'none'; readonly isList: boolean }
  | FieldGroup;

/** A part that unfolds. */
export interface FieldGroup {
  readonly type: 'group';
  /** What it holds, in a few words: `3 PREPARE`, `view 1, n (slot) 6`. */
  readonly summary: string;
  /** The digest that it is about, or else the first command in it. */
  readonly subject: Extract<FieldContent, { readonly type: 'digest' | 'command' }> | null;
  /** The signer of a statement, or the signers of an aggregate; empty for any other part. */
  readonly signers: readonly MemberId[];
  readonly length: number;
  /** Its first `count` fields. */
  readonly fields: (count: number) => readonly Field[];
}

export interface Field {
  readonly path: FieldPath;
  readonly name: string;
  readonly content: FieldContent;
}

export interface FieldSource {
  readonly protocol: Pick<AnyOutline, 'message' | 'terms' | 'instances'>;
  /** The epoch's voters, in roster order. An aggregate names its signers by their places. */
  readonly voters: readonly MemberId[];
}

type Part = readonly [path: FieldPath, value: unknown];

const summaryNumbersMax = 3;
const literalsBySchema = new WeakMap<object, ReadonlySet<unknown>>();

/** The part of `whole` at `path`; `undefined` if there is none. */
export const partAt = (whole: unknown, path: FieldPath): unknown =>
  path.reduce((part, key) => (isContainer(part) ? part[key] : undefined), whole);

/**
 * The outermost fields of `message`, without its type. Those of its own statement stand among them, with the signer.
 * @param message fits the protocol's schema, except that signatures may be missing
 */
export function messageFields(message: unknown, source: FieldSource): readonly Field[] {
  return partsOf([[], message])
    .filter(([[name]]) => name !== 'type')
    .flatMap((part) => (part[0][0] === 'statement' ? partsOf(part) : [part]))
    .map((part) => fieldOf(part, source));
}

/** The parts of an object. Of a statement, they are its body's fields and its signer. */
function partsOf([path, value]: Part): Part[] {
  if (!isContainer(value)) return [];
  if (!isSigned(value) && !isAggregate(value))
    return Object.entries(value).map(([name, part]) => [[...path, name], part]);
  const body = partsOf([[...path, 'body'], value.body]).filter(([at]) => at.at(-1) !== 'kind');
  return isSigned(value) ? [...body, [[...path, 'signer'], value.signer]] : body;
}

function fieldOf(part: Part, source: FieldSource): Field {
  const [path, value] = part;
  const key = path.at(-1) ?? '';
  const name = typeof key === 'number' ? (kindOf(value) ?? `${key + 1}.`) : nameOf(key, source);
  return { path, name, content: contentOf(part, source) };
}

/** The protocols with slots call the slot's number `n`, as the paper of PBFT does. */
const nameOf = (key: string, { protocol }: FieldSource): string =>
  key === 'n' ? `n (${protocol.terms.entry})` : key;

/** The kind of a statement or an aggregate. */
const kindOf = (value: unknown): string | null =>
  isContainer(value) && (isSigned(value) || isAggregate(value)) ? value.body.kind : null;

function contentOf(part: Part, source: FieldSource): FieldContent {
  const [path, value] = part;
  if (typeof value === 'boolean') return { type: 'boolean', value };
  if (typeof value === 'string') return stringContentOf(value, source);
  if (typeof value === 'number') {
    const isValue = path.at(-1) === 'value' || path.at(-1) === 'order';
    const label = isValue ? source.protocol.instances?.values[value] : undefined;
    return { type: 'number', value, label };
  }
  if (!isContainer(value)) return { type: 'none', isList: false };
  if (!Array.isArray(value)) return commandOf(value) ?? objectGroupOf(part, source);
  return value.length === 0 ? { type: 'none', isList: true } : listGroupOf(path, value, source);
}

function stringContentOf(value: string, { protocol }: FieldSource): FieldContent {
  const literals = literalsBySchema.get(protocol.message) ?? schemaLiteralsOf([protocol.message]);
  literalsBySchema.set(protocol.message, literals);
  if (literals.has(value)) return { type: 'literal', text: value };
  if (v.is(digestSchema, value)) return { type: 'digest', value };
  if (isMemberId(value)) return { type: 'member', value };
  if (isClientId(value)) return { type: 'client', owner: ownerOf(value) };
  return { type: 'opaque', characters: (value as string).length };
}

/** The command of a request, or a bare command; `null` for any other part. */
export function commandOf(
  value: unknown,
): Extract<FieldContent, { readonly type: 'command' }> | null {
  if (!isContainer(value)) return null;
  const { client, command = value } = value;
  const isRequest = typeof client === 'string' && isClientId(client);
  if ((command !== value && !isRequest) || !v.is(commandSchema, command)) return null;
  return {
    type: 'command',
    command: command as Command,
    writer: isRequest ? ownerOf(client) : null,
  };
}

function listGroupOf(path: FieldPath, items: readonly unknown[], source: FieldSource): FieldGroup {
  const { length } = items;
  const [first] = items;
  const noun = kindOf(first) ?? (commandOf(first) ? 'request' : 'item');
  const isNumbers = typeof first === 'number' && length <= summaryNumbersMax;
  return {
    type: 'group',
    summary: isNumbers ? items.join(', ') : `${length} ${noun}${length === 1 ? '' : 's'}`,
    subject: length === 1 ? firstCommandIn(first) : null,
    signers: [],
    length,
    fields: (count) =>
      items.slice(0, count).map((item, i) => fieldOf([[...path, i], item], source)),
  };
}

function objectGroupOf(part: Part, source: FieldSource): FieldGroup {
  const value = part[1] as object;
  const parts = partsOf(part);
  // A certificate without numbers of its own is described by its first statement.
  const head = parts.find(([, one]) => kindOf(one) !== null);
  const hasNumbers = parts.some(([, one]) => typeof one === 'number');
  const described = hasNumbers || !head ? parts : partsOf(head);
  const digest = described.map(([, one]) => one).find((one) => v.is(digestSchema, one));
  return {
    type: 'group',
    summary: described
      .filter(([, one]) => typeof one === 'number')
      .slice(0, summaryNumbersMax)
      .map(([at, one]) => `${at.at(-1)} ${String(one)}`)
      .join(', '),
    subject: digest === undefined ? firstCommandIn(value) : { type: 'digest', value: digest },
    signers: signersOf(value, source),
    length: parts.length,
    fields: (count) => parts.slice(0, count).map((one) => fieldOf(one, source)),
  };
}

function signersOf(value: object, { voters }: FieldSource): readonly MemberId[] {
  if (isAggregate(value)) return signersInBitmap(value.signers, voters);
  return isSigned(value) ? [value.signer] : [];
}

function firstCommandIn(value: unknown): ReturnType<typeof commandOf> {
  if (!isContainer(value) || kindOf(value) !== null) return null;
  return Object.values(Array.isArray(value) ? value.slice(0, 1) : value).reduce<
    ReturnType<typeof commandOf>
  >((found, part) => found ?? firstCommandIn(part), commandOf(value));
}
