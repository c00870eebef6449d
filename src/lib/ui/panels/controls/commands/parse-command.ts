/** Parses and validates the one-line language of the command bar. */
import * as v from 'valibot';
import type { ServedReadMode } from '#protocols/shared/contract/service/client.ts';
import { parseTemplate } from '#protocols/shared/contract/service/command-text.ts';
import {
  commandSpecOf,
  commandFieldValue,
  fieldsOf,
  type StoreCommand,
  storeOps,
  commandTexts,
} from '#protocols/shared/contract/service/commands.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { commandBytesOf } from '#protocols/shared/contract/service/command-size.ts';
import type { ClientCommand } from '#runtime/controls/actions.ts';
import { putLunch } from '#runtime/controls/sample-commands.ts';

export type ParsedCommand =
  | { readonly ok: true; readonly command: ClientCommand }
  | { readonly ok: false; readonly error: string };

const alternatives = new Intl.ListFormat('en-GB', { type: 'disjunction' });
const fail = (error: string): ParsedCommand => ({ ok: false, error });

/** Sample commands for the quick buttons, in a room with these read modes. */
export function sampleCommandsFor(readModes: readonly ServedReadMode[]): readonly string[] {
  const [mode] = readModes.filter((one) => one === 'index' || one === 'quorum');
  const outside = mode ? [`get colour by ${mode}`] : [];
  return ['put colour = teal', 'get colour', ...outside, 'cas colour = teal -> plum'];
}

/** How to type a command: `cas key = old -> new`. */
export function commandUsageOf(op: StoreCommand['op']): string {
  const wordFor = (name: string): string =>
    fieldsOf(op).find((field) => field.name === name)?.placeholder ?? name;
  const { head, fields } = parseTemplate(commandSpecOf(op).syntax);
  return head + fields.map(({ name, after }) => wordFor(name) + after).join('');
}

/** The help for a line that begins with a command's name and a space. */
export function commandHelpFor(line: string): string | undefined {
  const op = storeOps.find((name) => line.startsWith(`${name} `));
  return op && commandSpecOf(op).help;
}

/**
 * Parses a typed command, such as `cas colour = teal -> plum`, using the syntax in the command table. A `get` may end
 * with its read mode: `get colour by index`. The forms that the log shows work too, such as `lunch = soup`.
 * Any other text is written to `lunch`, unless it begins with a misspelt command.
 * @param readModes the read modes that the room's protocol supports
 * @param bytesMax see {@link validateCommand}
 */
export function parseCommand(
  line: string,
  readModes: readonly ServedReadMode[],
  bytesMax?: number,
): ParsedCommand {
  const [, name = '', rest = ''] = /^\s*(\S+)(?:\s+(.*\S))?\s*$/s.exec(line) ?? [];
  const op = storeOps.find((known) => known.toLowerCase() === name.toLowerCase());
  if (!op && /^\s*[^\s=]+\s*=/.test(line)) return parseCommand(`put ${line}`, readModes, bytesMax);
  if (name === '') return fail(`Type a word, or start with ${alternatives.format(storeOps)}.`);
  if (!op) {
    const meant = rest !== '' && storeOps.find((known) => isMisspellingOf(known, name));
    return meant
      ? fail(`Did you mean “${meant}”? If not, type lunch = before your words.`)
      : validateCommand(putLunch(line.trim()), bytesMax);
  }
  if (op === 'get') return parseGet(rest, readModes);
  const { syntax, long } = commandSpecOf(op);
  const texts = fieldTexts(syntax, rest) ?? fieldTexts(long, rest);
  return texts
    ? validateCommand(commandFromFields(op, texts), bytesMax)
    : fail(`Write it as: ${commandUsageOf(op)}`);
}

/** Whether `word` is `op` with two neighbours swapped or, if `op` is long, without one letter. */
function isMisspellingOf(op: string, word: string): boolean {
  const misspellings = Array.from(op).flatMap((letter, i) => [
    op.slice(0, i) + op.charAt(i + 1) + letter + op.slice(i + 2),
    ...(op.length > 4 ? [op.slice(0, i) + op.slice(i + 1)] : []),
  ]);
  return misspellings.includes(word.toLowerCase());
}

/** Reads `colour` or `colour by lease`. Without a mode, the read goes through the log. */
function parseGet(rest: string, readModes: readonly ServedReadMode[]): ParsedCommand {
  const [, key = rest, mode = 'log'] = /^(.+)\s+by\s+(\S+)$/s.exec(rest) ?? [];
  const read = readModes.find((known) => known === mode.toLowerCase());
  if (!read) return fail(`This room can read by ${alternatives.format(readModes)}.`);
  return validateCommand({ op: 'get', key, read });
}

/** Splits the operands into fields, at the first occurrence of each separator; `null` if a separator is missing. */
function fieldTexts(template: string, operands: string): CommandFieldValues | null {
  const texts: Record<string, string> = {};
  let rest = operands;
  for (const { name, after } of parseTemplate(template).fields) {
    // A sign such as `=` needs no spaces around it, but a word does.
    const separator = /^ [^\w ]+ $/.test(after) ? after.trim() : after;
    const end = separator === '' ? rest.length : rest.indexOf(separator);
    if (end < 0) return null;
    texts[name] = rest.slice(0, end).trim();
    rest = rest.slice(end + separator.length).trimStart();
  }
  return texts;
}

/** The texts that the user typed, keyed by field name. */
export type CommandFieldValues = Readonly<Record<string, string>>;

/**
 * Builds a command from the typed fields, without validating it.
 * @param read how a `get` is served
 */
export function commandFromFields(
  op: StoreCommand['op'],
  texts: CommandFieldValues,
  read: ServedReadMode = 'log',
): ClientCommand {
  const fields = fieldsOf(op).map(({ name, fromText }) => [name, fromText(texts[name] ?? '')]);
  return { op, ...Object.fromEntries(fields), ...(op === 'get' && { read }) } as ClientCommand;
}

/**
 * Checks a command against the limits of the replicas before it is sent.
 * @param bytesMax the limit on the whole command; by default that of a room
 */
export function validateCommand(
  command: ClientCommand,
  bytesMax: number = limits.roomCommandBytesMax,
): ParsedCommand {
  const keys = commandTexts(command, 'key');
  const values = commandTexts(command, 'value');
  if (keys.includes('')) return fail('Enter a key.');
  if (keys.some((key) => key.length > limits.keyCharactersMax)) {
    return fail(`A key has at most ${limits.keyCharactersMax} characters.`);
  }
  const bytes = commandBytesOf(command);
  if (bytes > bytesMax) return fail(`Too long: ${bytes} bytes. A room allows ${bytesMax}.`);
  if (values.some((value) => value.length > limits.valueCharactersMax)) {
    return fail(`A value has at most ${limits.valueCharactersMax} characters.`);
  }
  if ([...keys, ...values].some((text) => /\p{Surrogate}/u.test(text))) {
    return fail('This text contains a broken character.');
  }
  const invalid = fieldsOf(command.op).find(
    ({ name, schema }) => !v.is(schema, commandFieldValue(command, name)),
  );
  return invalid ? fail(`“${invalid.label}” is not valid.`) : { ok: true, command };
}
