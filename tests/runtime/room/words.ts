/** Sections with any text in them, for tests of the routing of messages. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Section } from '#runtime/mesh/transport.ts';
import { Guard } from '#runtime/room/guard/guard.ts';
import type { Typed } from '#runtime/room/guard/sections.ts';
import { isOf, traceRows, type MessageType } from '#runtime/room/guard/table.ts';
import type { Clock } from '#runtime/tab/clock.ts';
import { table } from './guard/app-table.ts';

export function worded(type: MessageType, words: string): Section {
  const bytes = new TextEncoder().encode(JSON.stringify({ type, words }));
  return { kind: isOf(traceRows, type) ? 'trace' : 'room', bytes };
}

export function wordsOf({ body }: Typed): string {
  return (JSON.parse(new TextDecoder().decode(body)) as { words: string }).words;
}

/** A guard for which everybody has every role. */
export function guardOf(self: MemberId, clock: Clock): Guard {
  return new Guard({
    self,
    table,
    clock,
    rolesOf: () => ['facilitator', 'seat'],
    isReady: () => true,
    muted: () => undefined,
    changed: () => undefined,
  });
}
