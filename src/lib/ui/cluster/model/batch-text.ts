/** Formats the commands of an entry or proposal. Keys and values may be tags of untrusted text, or filtered text. */
import { describeCommand } from '#protocols/shared/contract/service/command-text.ts';
import { type Command, mapCommandTexts } from '#protocols/shared/contract/service/commands.ts';
import { type BatchSummary, andMoreSuffix } from '#protocols/shared/contract/display/summary.ts';
import { sanitizeInline } from '#protocols/shared/contract/display/words.ts';
import { markCommandVerbatim } from './untrusted/mark-verbatim.ts';

/** The label of a no-op entry. Only the *Details* panel uses each protocol's own name for it. */
export const noCommandLabel = 'no command';

/** Describes a batch by its first command: `put x = 1 and 3 more`. Empty for an empty batch. */
export function batchText(batch: BatchSummary): string {
  const { command, label = '' } = batch;
  if (command) markCommandVerbatim(command);
  return command ? typedCommandText(command) + andMoreSuffix(batch) : label;
}

/** Formats a command as people type it: `put x = 1`. */
export const typedCommandText = (command: Command): string =>
  describeCommand(mapCommandTexts(command, sanitizeInline));

/**
 * A short label for a batch: only the value, such as `soup` for `put lunch = soup`. `null` unless it starts with a
 * `put`.
 */
export function putValueOf(batch: BatchSummary): string | null {
  const { command } = batch;
  return command?.op === 'put' ? sanitizeInline(command.value) + andMoreSuffix(batch) : null;
}
