/**
 * The commands of the replicated store. To add one, add its type to {@link StoreCommand} and its row to `commandSpecs`;
 * the compiler asks for the row and for each of its fields. Much follows from the row: the schema, the size,
 * the bytes on the wire and in signed digests, the checks of histories, the texts on screens, and the command bar.
 * CONTRIBUTING.md lists the other steps.
 */
import * as v from 'valibot';
import { nullableCodec, textCodec } from '#protocols/shared/kit/encoding/binary-blocks.ts';
import type { Codec } from '#protocols/shared/kit/encoding/binary.ts';
import type { Result } from './client.ts';
import { type MemberId, memberIdPattern } from '../ids.ts';
import { limits } from '../limits.ts';

/** An operation of the replicated key-value store. */
export type StoreCommand =
  | { readonly op: 'put'; readonly key: string; readonly value: string }
  | { readonly op: 'get'; readonly key: string }
  /** Writes `value` if the key holds `expected` (`null`: if it is absent). */
  | {
      readonly op: 'cas';
      readonly key: string;
      readonly expected: string | null;
      readonly value: string;
    }
  | { readonly op: 'delete'; readonly key: string }
  /** Adds `value` to the end of the key's value. An absent key counts as empty. */
  | { readonly op: 'append'; readonly key: string; readonly value: string };

/** A command that only the founder or a quorum of seats may issue (`rights.ts`). */
export type AdminCommand =
  /** Ends the epoch: nothing after it executes. `successor` is free text that describes what comes next. */
  | { readonly op: 'stop'; readonly successor: string }
  /** Gives `member` a quota of its own. */
  | { readonly op: 'grant'; readonly member: MemberId }
  | { readonly op: 'withdraw'; readonly member: MemberId };

/** What a client can put into the log. */
export type Command = StoreCommand | AdminCommand;

const isAdminOp = (op: Command['op']): op is AdminCommand['op'] =>
  op === 'stop' || op === 'grant' || op === 'withdraw';

export const isAdminCommand = (command: Command): command is AdminCommand => isAdminOp(command.op);

/**
 * Why a command that executed changed nothing. `isCondition`: the command's own condition did not hold. That is an
 * ordinary answer, and a screen adds the value that the command found.
 */
export const storeErrors = {
  'cas-mismatch': { says: 'not changed: another value is there', isCondition: true },
  'state-full': { says: 'refused: this writer’s share of the store is full', isCondition: false },
  'value-too-long': {
    says: `refused: the value would have more than ${limits.valueCharactersMax} characters`,
    isCondition: false,
  },
} as const;
export type StoreError = keyof typeof storeErrors;

export const isStoreError = (error: string): error is StoreError =>
  Object.hasOwn(storeErrors, error);

// The kinds of fields.

/** The fields that people write. */
type TextKind = 'key' | 'value';

export interface CommandField<T = unknown> {
  /** The kind of data in this field. A command may read and write only the keys that its fields name. */
  readonly kind: TextKind | 'member';
  /** Set if the command may only repeat this text of somebody else. Its sender is then not the text's writer (T6). */
  readonly isQuote?: true;
  readonly schema: v.GenericSchema<unknown, T>;
  readonly codec: Codec<T>;
  /** The label of its input in the form. */
  readonly label: string;
  /** The field's placeholder in the help of the command bar; by default its name. */
  readonly placeholder?: string;
  /** Parses the text that a person typed into this field. */
  readonly fromText: (text: string) => T;
}

export const unicodeCheck = v.check(
  (text: string) => text.isWellFormed(),
  'not well-formed Unicode',
);

export const keyField: CommandField<string> = {
  kind: 'key',
  schema: v.pipe(v.string(), v.minLength(1), v.maxLength(limits.keyCharactersMax), unicodeCheck),
  codec: textCodec,
  label: 'Key',
  fromText: (text) => text.trim(),
};

const quotedKeyField: CommandField<string> = { ...keyField, isQuote: true };

export const valueField: CommandField<string> = {
  kind: 'value',
  schema: v.pipe(v.string(), v.maxLength(limits.valueCharactersMax), unicodeCheck),
  codec: textCodec,
  label: 'New value',
  fromText: (text) => text,
};

/** The value that a `cas` expects. `null` means that the key must be absent. */
const oldValueField: CommandField<string | null> = {
  kind: 'value',
  isQuote: true,
  schema: v.nullable(valueField.schema),
  codec: nullableCodec(textCodec),
  label: 'Old value (empty: no key)',
  placeholder: 'old',
  fromText: (text) => (text === '' ? null : text),
};

const memberField: CommandField<MemberId> = {
  kind: 'member',
  schema: v.pipe(v.string(), v.regex(memberIdPattern)) as v.GenericSchema as v.GenericSchema<
    unknown,
    MemberId
  >,
  codec: textCodec as Codec<MemberId>,
  label: 'Member',
  fromText: (text) => text as MemberId,
};

// The table of command definitions.

/** The value of a key; `null` if it is absent. */
type KeyReader = (key: string) => string | null;

export interface StoreWrite {
  readonly key: string;
  /** `null` deletes the key. */
  readonly value: string | null;
}

export interface CommandOutcome {
  readonly result: Result;
  /** The command's writes, at most one for each key. The store performs all of them or none. */
  readonly writes: readonly StoreWrite[];
}

/** In the texts, `{name}` stands for a field. The short text begins with the command's name. */
interface CommandSpec<C> {
  /** All fields of the command except `op`, in the order in which they are encoded. */
  readonly fields: { readonly [Name in Exclude<keyof C, 'op'>]-?: CommandField<C[Name]> };
  /** The template for sentences about notes and messages. Its length decides how much of a command a summary keeps. */
  readonly short: string;
  /** The template for the lists of commands and of events. */
  readonly long: string;
}

interface StoreCommandSpec<C> extends CommandSpec<C> {
  /** What people type into the command bar. */
  readonly syntax: string;
  /** The label in the form's menu; by default the command's name. */
  readonly title?: string;
  /** One sentence that the command bar shows while somebody types the command. */
  readonly help?: string;
  /** Set if the command never writes to the store. */
  readonly isReadOnly?: true;
  /** Computes the result and the writes, as a pure function. The size limits of values and store are checked later. */
  readonly execute: (command: C, read: KeyReader) => CommandOutcome;
  /** The text that the sender sees after success, given the result's `value`; empty if there is nothing to add. */
  readonly successText: (value: string | null) => string;
}

type CommandSpecs = { readonly [C in StoreCommand as C['op']]: StoreCommandSpec<C> } & {
  readonly [C in AdminCommand as C['op']]: CommandSpec<C>;
};

/** Writes one key, and answers with its new value. */
function writeKey(key: string, value: string): CommandOutcome {
  return { result: { ok: true, value }, writes: [{ key, value }] };
}

/** Refuses a command: writes nothing, and answers with `error` and the key's `current` value. */
function refuse(error: StoreError, current: string | null): CommandOutcome {
  return { result: { ok: false, error, value: current }, writes: [] };
}

/** The position of a row is the command's first byte on the wire, so new rows go at the end. */
const commandSpecs: CommandSpecs = {
  put: {
    fields: { key: keyField, value: valueField },
    syntax: 'put {key} = {value}',
    short: 'put {key}={value}',
    long: 'put {key} = {value}',
    execute: ({ key, value }) => writeKey(key, value),
    successText: () => '',
  },
  get: {
    fields: { key: quotedKeyField },
    syntax: 'get {key}',
    short: 'get {key}',
    long: 'get {key}',
    isReadOnly: true,
    execute: ({ key }, read) => ({ result: { ok: true, value: read(key) }, writes: [] }),
    successText: (value) => (value === null ? 'absent' : `= ${value}`),
  },
  cas: {
    fields: {
      key: quotedKeyField,
      expected: oldValueField,
      value: { ...valueField, placeholder: 'new' },
    },
    syntax: 'cas {key} = {expected} -> {value}',
    short: 'cas {key}: {expected} → {value}',
    long: 'cas {key}: {expected} → {value}',
    title: 'cas, compare and swap',
    help: 'cas changes the value only if the old one is there.',
    execute({ key, expected, value }, read) {
      const current = read(key);
      return current === expected ? writeKey(key, value) : refuse('cas-mismatch', current);
    },
    successText: () => 'swapped',
  },
  delete: {
    fields: { key: quotedKeyField },
    syntax: 'delete {key}',
    short: 'delete {key}',
    long: 'delete {key}',
    execute: ({ key }, read) => ({
      result: { ok: true, value: read(key) },
      writes: [{ key, value: null }],
    }),
    successText: (value) => (value === null ? 'was absent' : 'deleted'),
  },
  stop: {
    fields: { successor: { ...keyField, kind: 'value' } },
    short: 'stop → {successor}',
    long: 'stop, and hand over to {successor}',
  },
  append: {
    fields: {
      key: quotedKeyField,
      value: { ...valueField, label: 'Text to add', placeholder: 'text' },
    },
    syntax: 'append {key} = {value}',
    short: 'append {key}={value}',
    long: 'append {key} = {value}',
    help: 'append adds the text to the end of the value.',
    execute: ({ key, value }, read) => writeKey(key, (read(key) ?? '') + value),
    successText: () => 'appended',
  },
  grant: {
    fields: { member: memberField },
    short: 'grant a writer’s quota',
    long: 'add a new writer',
  },
  withdraw: {
    fields: { member: memberField },
    short: 'withdraw a writer’s quota',
    long: 'remove a writer',
  },
};

// Lookups in the table of command definitions.

/** The names of all commands, in the order of the table. */
export const commandOps = Object.keys(commandSpecs) as readonly Command['op'][];
export const storeOps = commandOps.filter((op): op is StoreCommand['op'] => !isAdminOp(op));

export function templatesOf(op: Command['op']): Pick<CommandSpec<Command>, 'short' | 'long'> {
  return commandSpecs[op];
}

/** The row of `op`. Its `execute` takes only commands with this `op`. */
export function commandSpecOf(
  op: StoreCommand['op'],
): Omit<StoreCommandSpec<StoreCommand>, 'fields'> {
  return commandSpecs[op] as Omit<StoreCommandSpec<StoreCommand>, 'fields'>;
}

type NamedField = CommandField & { readonly name: string };

const fieldsByOp = Object.fromEntries(
  commandOps.map((op) => [
    op,
    Object.entries(commandSpecs[op].fields).map(([name, field]) => ({ ...field, name })),
  ]),
) as Record<Command['op'], NamedField[]>;

/** All fields of a command except `op`, in the order in which they are encoded. */
export const fieldsOf = (op: Command['op']): readonly NamedField[] => fieldsByOp[op];

export function commandFieldValue(command: Command, name: string): unknown {
  return (command as Readonly<Record<string, unknown>>)[name];
}

/** The keys or the values that `command` names. */
export function commandTexts(command: Command, textKind: TextKind): string[] {
  return fieldsOf(command.op)
    .filter((field) => field.kind === textKind)
    .map(({ name }) => commandFieldValue(command, name))
    .filter((text) => typeof text === 'string');
}

/** A copy of `command` in which each key and value is replaced, in the order of the fields. */
export function mapCommandTexts<C extends Command>(
  command: C,
  replace: (text: string, textKind: TextKind) => string,
): C {
  const copy: Record<string, unknown> = { ...command };
  for (const { name, kind: textKind } of fieldsOf(command.op)) {
    const text = copy[name];
    if (textKind !== 'member' && typeof text === 'string') copy[name] = replace(text, textKind);
  }
  return copy as C;
}

/** Computes the result and the writes of `command`, assuming that the store has room for them. */
export function evaluateCommand(command: StoreCommand, read: KeyReader): CommandOutcome {
  const execution = commandSpecOf(command.op).execute(command, read);
  // Hot path: an indexed loop, because `for … of` or `find` would make a put 20% slower.
  for (let i = 0; i < execution.writes.length; i++) {
    const { value } = execution.writes[i] as StoreWrite;
    if (value !== null && value.length > limits.valueCharactersMax) {
      // Without the old value: every replica would send it again for each refused command (K27).
      return refuse('value-too-long', null);
    }
  }
  return execution;
}
