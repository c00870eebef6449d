/** Marks the keys and values that a browser's translator must leave as they are. */
import { commandTexts, type Command } from '#protocols/shared/contract/service/commands.ts';
import { sanitizeInline } from '#protocols/shared/contract/display/words.ts';
import { addVerbatimValue } from '#ui/base/translation/verbatim.ts';
import { hasUntrustedTextTags } from '#runtime/room/moderation/text-tags.ts';

/** Protects `text` from translation. Tagged text is skipped, because it was marked when it was tagged. */
export function markVerbatim(text: string): void {
  if (hasUntrustedTextTags(text)) return;
  addVerbatimValue(text);
  addVerbatimValue(sanitizeInline(text));
}

export function markCommandVerbatim(command: Command): void {
  for (const text of [...commandTexts(command, 'key'), ...commandTexts(command, 'value')])
    markVerbatim(text);
}
