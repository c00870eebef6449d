/** The kinds of messages that *Stop at* offers. */
import { heartbeatKind } from '#runtime/desk/message-list.ts';
import type { AnyOutline } from '#protocols/registry.ts';
import type { DirectedKind } from '#protocols/shared/checking/desk-act.ts';
import type { DeskView } from '#runtime/tab/desk-view.ts';

/** The parts of a valibot schema that lead to the `type` of a message. */
interface MessageSchema {
  readonly options?: readonly MessageSchema[];
  readonly entries?: {
    readonly type?: { readonly literal?: string; readonly options?: readonly string[] };
  };
}

function typesIn({ options, entries }: MessageSchema): readonly string[] {
  if (options) return options.flatMap(typesIn);
  return entries?.type?.options ?? [entries?.type?.literal ?? []].flat();
}

/**
 * The messages that every decision takes come first, then the schema's others. A kind that only a summary names, such as
 * Raft's PreVote, is added once the desk has seen it.
 */
export function stopKindsOf(
  { message, terms, messageCounts }: AnyOutline,
  { rows, stopAt }: Pick<DeskView, 'rows' | 'stopAt'>,
): string[] {
  const { heartbeatMessage } = terms;
  const counted = messageCounts?.kinds.map(({ id }) => id.toLowerCase()) ?? [];
  const isMain = (type: string): boolean =>
    heartbeatMessage ? type.startsWith(heartbeatMessage) : counted.includes(type.toLowerCase());
  const types = typesIn(message as MessageSchema);
  const seen = [...rows.filter(({ summary }) => summary), ...stopAt].map(({ kind }) => kind);
  const heartbeat = heartbeatMessage ? [heartbeatKind] : [];
  return [...new Set([...types.filter(isMain), ...heartbeat, ...types, ...seen.toSorted()])];
}

export const isSameKind = (a: DirectedKind, b: DirectedKind): boolean =>
  a.kind === b.kind && a.direction === b.direction;
