/** The honest message beside those that a lie sent in its place, as short texts with the differences marked. */
import * as v from 'valibot';
import { commandSchema } from '#protocols/shared/contract/client.ts';
import { shortCommand } from '#protocols/shared/contract/command-text.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { shorten } from '#protocols/shared/contract/words.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { commandsIn } from '#runtime/host/shown-message.ts';

/** One call of `lie`. */
export interface LieCall {
  /** The receiver's place on the roster, from 1. */
  readonly to: number;
  readonly honest: unknown;
  readonly sent: readonly unknown[];
  /** The lines that ran, from 1, ascending. */
  readonly lines: readonly number[];
  readonly prints: readonly string[];
}

export interface ComparedField {
  /** As the lie's author writes it: `statement.body.digest`. */
  readonly path: string;
  readonly text: string;
  readonly isChanged: boolean;
}

export interface MessageCard {
  readonly type: string;
  readonly fields: readonly ComparedField[];
  readonly isChanged: boolean;
}

/** The receivers that were treated alike. */
export interface ComparedRow extends Pick<LieCall, 'lines'> {
  /** A room filters fields with the name `text`, because they may quote a guest's command. */
  readonly prints: readonly { readonly text: string }[];
  readonly to: readonly number[];
  readonly honest: MessageCard;
  readonly sent: readonly MessageCard[];
  readonly isChanged: boolean;
}

/** The messages of one type in one step of the liar. */
export interface ComparedStep {
  readonly type: string;
  readonly rows: readonly ComparedRow[];
}

/** Fields of one card. Changed ones come before others, if there are more. */
const fieldsMax = 7;
/** Rows of one comparison: a lie may tell each of thirty replicas something else. */
const rowsMax = 8;
/** Unchanged objects below this level are left out. */
const depthMax = 3;

export const messageTypeOf = (message: unknown): string => (message as { type: string }).type;

export const isUntouched = ({ honest, sent }: Pick<LieCall, 'honest' | 'sent'>): boolean =>
  sent.length === 1 && sent[0] === honest;

/** One comparison for each type of message among the `calls` of a step. */
export function comparisonsOf(
  calls: readonly LieCall[],
  voters: readonly ReplicaId[],
): ComparedStep[] {
  const types = new Set(calls.map(({ honest }) => messageTypeOf(honest)));
  return [...types].map((type) =>
    comparisonOf(
      calls.filter(({ honest }) => messageTypeOf(honest) === type),
      voters,
    ),
  );
}

export const hasChanges = ({ rows }: ComparedStep): boolean => rows.some((row) => row.isChanged);

function comparisonOf(calls: readonly LieCall[], voters: readonly ReplicaId[]): ComparedStep {
  const rows = new Map<string, ComparedRow>();
  for (const call of calls) {
    const { to, honest, sent, lines } = call;
    const prints = call.prints.map((text) => ({ text }));
    const cards = cardsOf(honest, sent, voters);
    const key = JSON.stringify([cards, lines, prints]);
    const receivers = [...new Set([...(rows.get(key)?.to ?? []), to])];
    rows.set(key, { to: receivers, ...cards, lines, prints, isChanged: !isUntouched(call) });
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

/** The honest card marks its differences from the first changed message of the same type. */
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
  const all = [...partsOf(message, other, [])];
  const kept = new Set(changedFirst(all).slice(0, fieldsMax));
  const fields = all
    .filter((part) => kept.has(part))
    .map(({ path, value, isChanged }) => ({ path, text: textOf(value, voters), isChanged }));
  return { type: messageTypeOf(message), fields };
}

interface Part {
  readonly path: string;
  readonly value: unknown;
  readonly isChanged: boolean;
}

/** These tell a reader nothing, unless the lie has changed them. */
const unspoken = new Set(['type', 'kind', 'signature', 'share']);

const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null;

/** The parts of `value`, down to those in which it differs from `other`. */
function* partsOf(value: unknown, other: unknown, path: readonly string[]): Generator<Part> {
  const isChanged = !isSame(value, other);
  if (!isChanged && (unspoken.has(path.at(-1) ?? '') || path.length > depthMax)) return;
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
    if (!isSameItem) yield* partsOf(part, counterpart, [...path, name]);
  }
}

const isShownWhole = (value: unknown): boolean => v.is(commandSchema, value);

function textOf(value: unknown, voters: readonly ReplicaId[]): string {
  if (typeof value === 'string') {
    const place = voters.indexOf(value as ReplicaId);
    if (place >= 0) return `replica ${place + 1}`;
    return /^[0-9a-f]{32,}$/.test(value) ? `${value.slice(0, 8)}…` : `'${shorten(value)}'`;
  }
  if (!isObject(value)) return String(value);
  const [command, ...more] = commandsIn({ command: value });
  const words = command && shorten(shortCommand(command));
  if (words) return more.length > 0 ? `${words} and ${more.length} more` : words;
  if (!Array.isArray(value)) return '{…}';
  if (value.length <= 4 && !value.some(isObject)) return shorten(JSON.stringify(value));
  return value.length === 1 ? '1 item' : `${value.length} items`;
}
