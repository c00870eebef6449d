/** Describes a message for screens, even a malformed one of a liar (G6). */
import * as v from 'valibot';
import { commandSchema } from '#protocols/shared/contract/service/client.ts';
import type { Command } from '#protocols/shared/contract/service/commands.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { MessageSummary } from '#protocols/shared/contract/display/summary.ts';
import type { Protocol } from '#protocols/shared/contract/protocol.ts';

const malformed: MessageSummary = { name: 'malformed', term: null, shape: 'request', heavy: true };

export function safeMessageSummary<M>(
  { summarizeMessage }: Pick<Protocol<M, unknown, unknown>, 'summarizeMessage'>,
  message: M,
): MessageSummary {
  try {
    const summary = summarizeMessage(message);
    const { term } = summary;
    const isTerm =
      term === null || (Number.isInteger(term) && term >= 0 && term <= limits.integerMax);
    return isTerm ? summary : malformed;
  } catch {
    // A protocol can only describe messages that pass its schema.
    return malformed;
  }
}

/** The commands in a message, at any depth, because a batch may stand in a block or in an entry. */
export function commandsIn(value: unknown): Command[] {
  if (typeof value !== 'object' || value === null) return [];
  // Validate the `command` field, because a liar can put any value there.
  const parsed = 'command' in value ? v.safeParse(commandSchema, value.command) : null;
  if (parsed?.success) return [parsed.output];
  return Object.values(value).flatMap(commandsIn);
}
