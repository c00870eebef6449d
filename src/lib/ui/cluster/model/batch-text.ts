/** The commands of an entry or a proposal in words. Their keys and values may be tags, or have passed the filter. */
import { describeCommand } from '#protocols/shared/contract/command-text.ts';
import { type Command, withTexts } from '#protocols/shared/contract/commands.ts';
import type { BatchSummary } from '#protocols/shared/contract/summary.ts';
import { keepTextsOf } from './foreign/kept.ts';
import { inSentence } from './foreign/tags.ts';

/** `put x = 1 and 3 more`; empty for an empty batch. */
export function batchText(batch: BatchSummary): string {
  const { command, label = '' } = batch;
  if (command) keepTextsOf(command);
  return command ? typedText(command) + moreText(batch) : label;
}

/** `put x = 1`, as people type it. */
export const typedText = (command: Command): string =>
  describeCommand(withTexts(command, inSentence));

/** `put x = 1` for a text that begins with `put x=1`. Notes keep that short form, because saved runs contain them. */
const respelled = (text: string): string => text.replace(/^((?:put|append) [^=]*)=/, '$1 = ');

/** A copy of a replica's note whose commands read as people type them. */
export function withTypedCommands<Note>(note: Note): Note {
  if (typeof note !== 'object' || note === null) return note;
  const fields = Object.entries(note).map(([name, field]) => [
    name,
    typeof field === 'string' ? respelled(field) : field,
  ]);
  return Object.fromEntries(fields) as Note;
}

/** ` and 3 more`; empty if there is one command at most. */
export const moreText = ({ more }: BatchSummary): string => (more ? ` and ${more} more` : '');

/** For narrow places: `soup` for `put lunch = soup`. `null` unless the batch begins with a `put`. */
export function putValueOf(batch: BatchSummary): string | null {
  const { command } = batch;
  return command?.op === 'put' ? inSentence(command.value) + moreText(batch) : null;
}
