/** Compares an honest message, field by field, with the messages that a lie sent in its place. */
import * as v from 'valibot';
import { commandSchema } from '#protocols/shared/contract/service/client.ts';
import { untrustedText } from '#protocols/shared/contract/display/untrusted-text.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { type DeepReadonly, summarizeBatch } from '#protocols/shared/contract/display/summary.ts';
import { shorten } from '#protocols/shared/contract/display/words.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import {
  fieldValueOfScalar,
  type FieldValue,
  fieldValueSchema,
  fieldValueText,
} from '#runtime/host/trace/field-value.ts';
import { commandsIn } from '#runtime/host/trace/message-summary.ts';

/** One call of `lie`. */
export interface LieCall {
  /** The receiver's place on the roster, from 1. */
  readonly to: number;
  readonly honest: unknown;
  readonly sent: readonly unknown[];
  /** The numbers of the source lines that ran, from 1, ascending. */
  readonly lines: readonly number[];
  readonly prints: readonly string[];
}

/** An untrusted text that the lie's code may have chosen. */
const lieTextSchema = untrustedText('words', v.string());

const comparedMessageSchema = v.strictObject({
  type: lieTextSchema,
  fields: v.array(
    v.strictObject({
      /** The field's path, as the lie's author writes it in code: `statement.body.digest`. */
      path: lieTextSchema,
      value: fieldValueSchema,
      isChanged: v.boolean(),
    }),
  ),
  isChanged: v.boolean(),
});
export type ComparedMessage = DeepReadonly<v.InferOutput<typeof comparedMessageSchema>>;

/** One row of a comparison. It groups the receivers that the lie treated in the same way. */
const rowSchema = v.strictObject({
  to: v.array(v.number()),
  honest: comparedMessageSchema,
  sent: v.array(comparedMessageSchema),
  lines: v.array(v.number()),
  prints: v.array(lieTextSchema),
  isChanged: v.boolean(),
});
type ComparedRow = DeepReadonly<v.InferOutput<typeof rowSchema>>;

/**
 * Compares the honest and the sent messages of one type, in one step of the liar. The schema marks the untrusted texts
 * for a room's screen.
 */
export const lieComparisonSchema = v.strictObject({
  type: lieTextSchema,
  rows: v.array(rowSchema),
});
export type LieComparison = DeepReadonly<v.InferOutput<typeof lieComparisonSchema>>;

/** The most fields that are shown of one message. If there are more, changed fields have priority. */
const fieldsMax = 7;
/** The most rows in one comparison: a lie may send each of thirty replicas a different message. */
const rowsMax = 8;
/** Unchanged objects below this level are left out. */
const depthMax = 3;

export const messageTypeOf = (message: unknown): string => (message as { type: string }).type;

export const isUnchangedByLie = ({ honest, sent }: Pick<LieCall, 'honest' | 'sent'>): boolean =>
  sent.length === 1 && sent[0] === honest;

/** One comparison for each type of message among the `calls` of a step. */
export function compareLieCalls(
  calls: readonly LieCall[],
  voters: readonly ReplicaId[],
): LieComparison[] {
  const types = new Set(calls.map(({ honest }) => messageTypeOf(honest)));
  return [...types].map((type) =>
    comparisonOf(
      calls.filter(({ honest }) => messageTypeOf(honest) === type),
      voters,
    ),
  );
}

export const hasLieChanges = ({ rows }: LieComparison): boolean =>
  rows.some((row) => row.isChanged);

function comparisonOf(calls: readonly LieCall[], voters: readonly ReplicaId[]): LieComparison {
  const rows = new Map<string, ComparedRow>();
  for (const call of calls) {
    const { to, honest, sent, lines, prints } = call;
    const cards = cardsOf(honest, sent, voters);
    const key = JSON.stringify([cards, lines, prints]);
    const receivers = [...new Set([...(rows.get(key)?.to ?? []), to])];
    rows.set(key, { to: receivers, ...cards, lines, prints, isChanged: !isUnchangedByLie(call) });
  }
  const all = [...rows.values()];
  const kept = changedFirst(all).slice(0, rowsMax);
  return {
    type: messageTypeOf(calls[0]?.honest),
    rows: all.filter((row) => kept.includes(row)),
  };
}

const changedFirst = <T extends { readonly isChanged: boolean }>(items: readonly T[]): T[] =>
  items.toSorted((a, b) => Number(b.isChanged) - Number(a.isChanged));

/** Builds the display cards of the messages. The honest one is compared with the first changed message of its type. */
function cardsOf(honest: unknown, sent: readonly unknown[], voters: readonly ReplicaId[]) {
  const isAlike = (message: unknown): boolean => messageTypeOf(message) === messageTypeOf(honest);
  const changed = sent.find((message) => message !== honest && isAlike(message)) ?? honest;
  return {
    honest: { ...cardOf(honest, changed, voters), isChanged: false },
    sent: sent.map((message) => ({
      ...cardOf(message, isAlike(message) ? honest : message, voters),
      isChanged: message !== honest,
    })),
  };
}

function cardOf(message: unknown, other: unknown, voters: readonly ReplicaId[]) {
  const all = [...fieldsOf(message, other, [])];
  const kept = new Set(changedFirst(all).slice(0, fieldsMax));
  const fields = all
    .filter((part) => kept.has(part))
    .map(({ path, value, isChanged }) => ({
      path,
      value: describeValue(value, voters),
      isChanged,
    }));
  return { type: messageTypeOf(message), fields };
}

interface Field {
  readonly path: string;
  readonly value: unknown;
  readonly isChanged: boolean;
}

/** Fields that are hidden unless the lie has changed them, because they tell a reader nothing. */
const hiddenFields = new Set(['type', 'kind', 'signature', 'share']);

const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null;

/** Yields the fields of `value` to display, and descends into nested fields to find where it differs from `other`. */
function* fieldsOf(value: unknown, other: unknown, path: readonly string[]): Generator<Field> {
  const isChanged = !isSame(value, other);
  if (!isChanged && (hiddenFields.has(path.at(-1) ?? '') || path.length > depthMax)) return;
  const hasSameForm =
    isObject(value) &&
    isObject(other) &&
    Object.keys(value).toSorted().join() === Object.keys(other).toSorted().join();
  const isOpened = hasSameForm && (isChanged || !Array.isArray(value)) && !isShownWhole(value);
  if (!isOpened && path.length > 0) {
    yield { path: path.join('.').replaceAll(/\.(\d+)/g, '[$1]'), value, isChanged };
    return;
  }
  for (const [name, part] of Object.entries(value as object)) {
    const counterpart = (other as Record<string, unknown>)[name];
    const isSameItem = Array.isArray(value) && isSame(part, counterpart);
    if (!isSameItem) yield* fieldsOf(part, counterpart, [...path, name]);
  }
}

const isShownWhole = (value: unknown): boolean => v.is(commandSchema, value);

function describeValue(value: unknown, voters: readonly ReplicaId[]): FieldValue {
  const place = voters.indexOf(value as ReplicaId);
  if (place >= 0) return { type: 'label', text: `replica ${place + 1}` };
  if (typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean') {
    return fieldValueOfScalar(value);
  }
  if (!isObject(value)) return { type: 'label', text: String(value) };
  const requests = commandsIn({ command: value }).map((command) => ({ command }));
  if (requests.length > 0) return { type: 'commands', batch: summarizeBatch(requests) };
  if (!Array.isArray(value)) return { type: 'label', text: '{…}' };
  if (value.length > 4 || value.some(isObject)) return { type: 'list', length: value.length };
  // Safe as a label: a flat list holds only numbers, ids or digests. Users' keys and values are inside objects.
  return { type: 'label', text: shorten(JSON.stringify(value)) };
}

/** Formats a value for a comparison: `'prepare'`, `1f3a9c02…`, `3 items`, `put x=1 and 2 more`. */
export function formatComparedValue(value: FieldValue): string {
  if (value.type === 'string') return `'${value.text}'`;
  if (value.type === 'digest') return `${value.digits}…`;
  if (value.type === 'list') return value.length === 1 ? '1 item' : `${value.length} items`;
  return fieldValueText(value);
}
