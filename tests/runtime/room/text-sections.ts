/** Sections with any text in them, for tests of the routing of messages. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { FrameSection } from '#runtime/mesh/transport.ts';
import { MessageGuard } from '#runtime/room/guard/guard.ts';
import type { ClassifiedSection } from '#runtime/room/guard/sections.ts';
import {
  hasRuleIn,
  traceMessageRules,
  type MessageType,
} from '#runtime/room/guard/message-table.ts';
import type { Clock } from '#runtime/platform/clock.ts';
import { appMessageTable } from './guard/app-message-table.ts';

export function textSection(type: MessageType, text: string): FrameSection {
  const bytes = new TextEncoder().encode(JSON.stringify({ type, words: text }));
  return { kind: hasRuleIn(traceMessageRules, type) ? 'trace' : 'room', bytes };
}

export function textOfSection({ body }: ClassifiedSection): string {
  return (JSON.parse(new TextDecoder().decode(body)) as { words: string }).words;
}

/** A guard for which everybody has every role. */
export function createPermissiveGuard(self: MemberId, clock: Clock): MessageGuard {
  return new MessageGuard({
    self,
    table: appMessageTable,
    clock,
    rolesOf: () => ['facilitator', 'seat'],
    isReady: () => true,
    muted: () => undefined,
    changed: () => undefined,
  });
}
