/**
 * Describes a message of any protocol: its numbers, the first digits of its digests, and its commands. A description is
 * data, so that a room's screen can moderate it before it becomes text.
 */
import * as v from 'valibot';
import { shortCommand, shortenCommand } from '#protocols/shared/contract/service/command-text.ts';
import type { Command } from '#protocols/shared/contract/service/commands.ts';
import {
  type ClientMessage,
  type ClientReply,
  commandSchema,
  isQuery,
} from '#protocols/shared/contract/service/client.ts';
import { untrustedText } from '#protocols/shared/contract/display/untrusted-text.ts';
import type { InstanceSpec } from '#protocols/shared/contract/instances.ts';
import {
  type BatchSummary,
  type DeepReadonly,
  andMoreSuffix,
  summarizeBatch,
} from '#protocols/shared/contract/display/summary.ts';
import { shorten } from '#protocols/shared/contract/display/words.ts';
import {
  fieldValueOfScalar,
  type FieldValue,
  fieldValueSchema,
  fieldValueText,
} from '#runtime/host/trace/field-value.ts';
import { commandsIn } from '#runtime/host/trace/message-summary.ts';

/** A description shows at most this many fields of a message, or commands of a list of requests. */
const fieldsMax = 8;

export const messageDescriptionSchema = v.variant('type', [
  v.strictObject({
    type: v.literal('message'),
    fields: v.array(
      v.strictObject({ name: untrustedText('words', v.string()), value: fieldValueSchema }),
    ),
  }),
  /** `more`: the number of requests besides those in `commands`. */
  v.strictObject({
    type: v.literal('requests'),
    commands: v.array(commandSchema),
    more: v.number(),
  }),
  v.strictObject({
    type: v.literal('reply'),
    to: v.picklist(['command', 'query']),
    number: v.number(),
    outcome: fieldValueSchema,
  }),
]);
export type MessageDescription = DeepReadonly<v.InferOutput<typeof messageDescriptionSchema>>;

/**
 * Describes the first fields of a message.
 * @param message any value; only an object has fields
 * @param instances for a protocol without a log: supplies the words that stand for its values
 */
export function describeMessage(message: unknown, instances?: InstanceSpec): MessageDescription {
  return { type: 'message', fields: [...fieldsOf(message, instances)].slice(0, fieldsMax) };
}

/** Describes the first few requests. A malformed one, as in a forged recording, is only counted. */
export function describeRequests(requests: readonly ClientMessage[]): MessageDescription {
  const commands = requests
    .slice(0, fieldsMax)
    .flatMap(
      (one) => commandOf(isQuery(one) ? { command: { op: 'get', key: one.key } } : one) ?? [],
    )
    .map(shortenCommand);
  return { type: 'requests', commands, more: requests.length - commands.length };
}

export function describeReply(reply: ClientReply): MessageDescription {
  const outcome = outcomeOf(reply);
  return 'seq' in reply
    ? { type: 'reply', to: 'command', number: reply.seq, outcome }
    : { type: 'reply', to: 'query', number: reply.query, outcome };
}

/**
 * Formats a description; a message without fields gives an empty string. Examples:
 * - `view 0, n 3, digest 1f3a9c02, batch put x=1 and 2 more`
 * - `put x=1, get y and 3 more`
 * - `its command 3: a lie`
 */
export function descriptionText(description: MessageDescription): string {
  switch (description.type) {
    case 'message':
      return description.fields
        .map(({ name, value }) => `${name} ${fieldValueText(value)}`)
        .join(', ');
    case 'requests':
      return description.commands.map(shortCommand).join(', ') + andMoreSuffix(description);
    case 'reply':
      return `its ${description.to} ${description.number}: ${fieldValueText(description.outcome)}`;
  }
}

/** Formats a message, bypassing moderation. Use it only for trusted text, or where there is no moderation. */
export const formatMessage = (message: unknown, instances?: InstanceSpec): string =>
  descriptionText(describeMessage(message, instances));

/** The commands in a message, or else its value as a label; `null` if it has neither. */
export function payloadSummaryOf(message: unknown, instances?: InstanceSpec): BatchSummary | null {
  const commands = commandsIn(message);
  if (commands.length > 0) return summarizeBatch(commands.map((command) => ({ command })));
  for (const { value } of fieldsOf(message, instances)) {
    if (value.type === 'label') return { label: value.text };
  }
  return null;
}

function outcomeOf(reply: ClientReply): FieldValue {
  if (!('result' in reply)) return { type: 'label', text: reply.reason };
  const { result } = reply;
  if (!result.ok) return { type: 'label', text: result.error };
  if (result.value === null) return { type: 'label', text: 'no value' };
  return { type: 'string', text: shorten(result.value) };
}

/** Fields that would not help a reader. `saw` holds signed votes of others, which serve only as evidence. */
const hiddenFields = new Set(['type', 'kind', 'signature', 'saw']);

function* fieldsOf(
  message: unknown,
  instances?: InstanceSpec,
): Generator<{ readonly name: string; readonly value: FieldValue }> {
  if (typeof message !== 'object' || message === null) return;
  for (const [name, value] of Object.entries(message)) {
    if (hiddenFields.has(name)) continue;
    if (name === 'statement') yield* fieldsOf((value as { body: unknown }).body, instances);
    else if (Array.isArray(value)) yield { name, value: describeList(value) };
    else if (typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean') {
      const word = name === 'value' || name === 'order' ? instances?.values[Number(value)] : null;
      yield { name, value: word ? { type: 'label', text: word } : fieldValueOfScalar(value) };
    }
  }
}

/** The first command of a batch or of entries, and the number of further ones. */
function describeList(values: readonly unknown[]): FieldValue {
  const commands = values.map(commandOf).filter((command) => command !== null);
  if (commands.length === 0) return { type: 'list', length: values.length };
  return { type: 'commands', batch: summarizeBatch(commands.map((command) => ({ command }))) };
}

function commandOf(value: unknown): Command | null {
  if (typeof value !== 'object' || value === null) return null;
  // Validate the field: a liar or a student's file may put anything into `command`.
  if ('command' in value) {
    const parsed = v.safeParse(commandSchema, value.command);
    return parsed.success ? parsed.output : null;
  }
  return 'request' in value ? commandOf(value.request) : null;
}
