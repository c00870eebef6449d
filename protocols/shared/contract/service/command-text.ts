/** Commands as text, by the wording in their table (`commands.ts`). */
import { type Command, fieldIn, wordingOf, withTexts } from './commands.ts';
import { entryCharactersMax, shorten } from '../display/words.ts';

/** A parsed template: `put {key}={value}` has the head `put `, the field `key` followed by `=`, and the field `value`. */
export interface Wording {
  readonly head: string;
  readonly fields: readonly { readonly name: string; readonly after: string }[];
}

const known = new Map<string, Wording>();

/** Caches its results, because every summary of a log needs the same templates. */
export function partsOfWording(text: string): Wording {
  const wording = known.get(text) ?? {
    head: text.split('{', 1)[0] ?? '',
    fields: [...text.matchAll(/\{(\w+)\}([^{]*)/g)].map(([, name = '', after = '']) => ({
      name,
      after,
    })),
  };
  known.set(text, wording);
  return wording;
}

/** @param absent stands for a field that is `null` */
function fill(wording: string, command: Command, absent: string): string {
  const { head, fields } = partsOfWording(wording);
  let text = head;
  for (const { name, after } of fields) text += String(fieldIn(command, name) ?? absent) + after;
  return text;
}

/** The compact text of a command: `put x=1`. */
export function shortCommand(command: Command): string {
  return fill(wordingOf(command.op).short, command, 'absent');
}

/** The full text of a command: `put x = 1`. */
export function describeCommand(command: Command): string {
  return fill(wordingOf(command.op).long, command, '(absent)');
}

/** A copy whose keys and values are cut off so that its short text about fits into a table cell. */
export function shortenCommand(command: Command): Command {
  if (shortCommand(command).length <= entryCharactersMax) return command;
  let room = entryCharactersMax - shortCommand(withTexts(command, () => '')).length;
  return withTexts(command, (text) => {
    const kept = shorten(text, Math.max(1, room));
    room -= kept.length;
    return kept;
  });
}
