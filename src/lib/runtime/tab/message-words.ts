/** Describes a message of any protocol: its numbers, the first digits of its digests, and its commands. */
import * as v from 'valibot';
import { shorten } from '#protocols/shared/contract/words.ts';
import { shortCommand } from '#protocols/shared/contract/command-text.ts';
import type { Command } from '#protocols/shared/contract/commands.ts';
import {
  type ClientMessage,
  type ClientReply,
  commandSchema,
  isQuery,
} from '#protocols/shared/contract/client.ts';
import type { Instances } from '#protocols/shared/contract/instances.ts';
import { type BatchSummary, summarizeBatch } from '#protocols/shared/contract/summary.ts';
import { commandsIn } from '#runtime/host/shown-message.ts';

/** Digits of a digest that a person can compare. */
const digestCharacters = 8;
/** Fields shown for one message. */
const fieldsMax = 8;

/**
 * `view 0, n 3, digest 1f3a9c02, batch put x=1 and 2 more`. Empty if no field can be shown.
 *
 * @param instances of a protocol without a log: its values are shown as words
 */
export function wordsOf(message: unknown, instances?: Instances): string {
  return [...fieldsOf(message)]
    .slice(0, fieldsMax)
    .map(([name, text]) => `${name} ${valueWord(name, text, instances) ?? text}`)
    .join(', ');
}

/** The commands in a message, or else its value as a label; `null` if it has neither. */
export function carriedBy(message: unknown, instances?: Instances): BatchSummary | null {
  const commands = commandsIn(message);
  if (commands.length > 0) return summarizeBatch(commands.map((command) => ({ command })));
  const [label] = [...fieldsOf(message)].flatMap(
    ([name, text]) => valueWord(name, text, instances) ?? [],
  );
  return label === undefined ? null : { label };
}

/** `put x=1, get y and 3 more`. */
export function requestWords(requests: readonly ClientMessage[]): string {
  const words = requests
    .slice(0, fieldsMax)
    .map((one) => shorten(isQuery(one) ? `get ${one.key}` : shortCommand(one.command)));
  const more = requests.length > words.length ? ` and ${requests.length - words.length} more` : '';
  return words.join(', ') + more;
}

/** `its command 3: a lie`. */
export function answerWords(reply: ClientReply): string {
  const about = 'seq' in reply ? `its command ${reply.seq}` : `its query ${reply.query}`;
  if (!('result' in reply)) return `${about}: ${reply.reason}`;
  const { result } = reply;
  return `${about}: ${result.ok ? shorten(result.value ?? 'no value') : result.error}`;
}

function valueWord(name: string, text: string, instances?: Instances): string | undefined {
  return name === 'value' || name === 'order' ? instances?.values[Number(text)] : undefined;
}

/** These tell a reader nothing. `saw` holds signed votes of others, which serve only as evidence. */
const unspoken = new Set(['type', 'kind', 'signature', 'saw']);

function* fieldsOf(message: unknown): Generator<readonly [string, string]> {
  if (typeof message !== 'object' || message === null) return;
  for (const [name, value] of Object.entries(message)) {
    if (unspoken.has(name)) continue;
    if (name === 'statement') yield* fieldsOf((value as { body: unknown }).body);
    else if (Array.isArray(value)) yield [name, textOfList(value)];
    else if (typeof value === 'string') yield [name, textOfString(value)];
    else if (typeof value === 'number' || typeof value === 'boolean') yield [name, String(value)];
  }
}

function textOfString(value: string): string {
  return /^[0-9a-f]{32,}$/.test(value) ? value.slice(0, digestCharacters) : shorten(value);
}

/** The first command of a batch or of entries, and the number of further ones. */
function textOfList(values: readonly unknown[]): string {
  const commands = values.map(commandOf).filter((command) => command !== null);
  const [first] = commands;
  if (!first) return values.length === 0 ? 'empty' : `of ${values.length}`;
  const more = commands.length > 1 ? ` and ${commands.length - 1} more` : '';
  return shorten(shortCommand(first)) + more;
}

function commandOf(value: unknown): Command | null {
  if (typeof value !== 'object' || value === null) return null;
  // A liar, or a student's file, may send anything under this name.
  if ('command' in value) {
    const parsed = v.safeParse(commandSchema, value.command);
    return parsed.success ? parsed.output : null;
  }
  return 'request' in value ? commandOf(value.request) : null;
}
