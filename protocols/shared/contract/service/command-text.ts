/** Commands as text, by the wording in their table (`commands.ts`). */
import { type Command, commandFieldValue, templatesOf, mapCommandTexts } from './commands.ts';
import { entryCharactersMax, shorten } from '../display/words.ts';

/** A parsed template: `put {key}={value}` has the head `put `, the field `key` followed by `=`, and the field `value`. */
export interface CommandTemplate {
  readonly head: string;
  readonly fields: readonly { readonly name: string; readonly after: string }[];
}

const templateCache = new Map<string, CommandTemplate>();

/** Parses a template. Results are cached, because every summary of a log needs the same templates. */
export function parseTemplate(text: string): CommandTemplate {
  const wording = templateCache.get(text) ?? {
    head: text.split('{', 1)[0] ?? '',
    fields: [...text.matchAll(/\{(\w+)\}([^{]*)/g)].map(([, name = '', after = '']) => ({
      name,
      after,
    })),
  };
  templateCache.set(text, wording);
  return wording;
}

/** @param absent stands for a field that is `null` */
function fillTemplate(wording: string, command: Command, absent: string): string {
  const { head, fields } = parseTemplate(wording);
  let text = head;
  for (const { name, after } of fields)
    text += String(commandFieldValue(command, name) ?? absent) + after;
  return text;
}

/** The compact text of a command: `put x=1`. */
export function shortCommand(command: Command): string {
  return fillTemplate(templatesOf(command.op).short, command, 'absent');
}

/** The full text of a command: `put x = 1`. */
export function describeCommand(command: Command): string {
  return fillTemplate(templatesOf(command.op).long, command, '(absent)');
}

/** A copy whose keys and values are cut off so that its short text about fits into a table cell. */
export function shortenCommand(command: Command): Command {
  if (shortCommand(command).length <= entryCharactersMax) return command;
  let charactersLeft = entryCharactersMax - shortCommand(mapCommandTexts(command, () => '')).length;
  return mapCommandTexts(command, (text) => {
    const shortened = shorten(text, Math.max(1, charactersLeft));
    charactersLeft -= shortened.length;
    return shortened;
  });
}
