/**
 * Messages of the table as sections. A receiver must know the row before it unpacks or parses anything. So sections of
 * the kinds `room` and `trace` begin with the type, in plain text:
 *
 * - a plain message is JSON that begins with `{"type":"member"`
 * - a packed message (host/packing.ts) has these same characters before it
 *
 * The kind of any other section is its type.
 */
import { concatBytes } from '@noble/hashes/utils.js';
import { isPackedPayload } from '#runtime/host/wire/packing.ts';
import { encodeJson } from '#runtime/host/wire/wire.ts';
import type { FrameSection } from '#runtime/mesh/transport.ts';
import type { TaggedMessage } from '../activity.ts';
import { isRelayAsk } from '../relays/relay-ask.ts';
import type { MessageRule } from './message-rule.ts';
import {
  hasRuleIn,
  traceMessageRules,
  type MessageTable,
  type MessageType,
} from './message-table.ts';

const headPattern = /^\{"type":"([A-Za-z]+)"/;
const headBytesMax = 40;

/** A section of a frame, with its message type and that type's rule from the message table. */
export interface ClassifiedSection {
  readonly type: MessageType;
  readonly rule: MessageRule;
  /** The message, perhaps packed. */
  readonly body: Uint8Array;
}

export function encodeSection<M extends TaggedMessage>({ type, ...rest }: M): FrameSection {
  return sectionOfBody(type, encodeJson({ type, ...rest }));
}

/**
 * Wraps an encoded message in a frame section. A packed body gets its type as a plain-text prefix.
 * @param body JSON that begins with its type, perhaps packed.
 */
export function sectionOfBody(type: MessageType, body: Uint8Array): FrameSection {
  const kind = hasRuleIn(traceMessageRules, type) ? 'trace' : 'room';
  if (!isPackedPayload(body)) return { kind, bytes: body };
  return { kind, bytes: concatBytes(new TextEncoder().encode(`{"type":"${type}"`), body) };
}

/** Finds a section's type and rule from its first bytes alone; `null` if the table has no such type. */
export function classifySection(
  { kind, bytes }: FrameSection,
  table: MessageTable,
): ClassifiedSection | null {
  const typedAs = (type: MessageType, body: Uint8Array): ClassifiedSection => ({
    type,
    rule: table.ruleOf(type),
    body,
  });
  if (kind === 'relayed' && isRelayAsk(bytes)) return typedAs('relayAsk', bytes);
  if (kind !== 'room' && kind !== 'trace') return typedAs(kind, bytes);
  const [head = '', type = ''] =
    headPattern.exec(String.fromCharCode(...bytes.subarray(0, headBytesMax))) ?? [];
  const hasRow = kind === 'room' ? table.roomSchemas.has(type) : hasRuleIn(traceMessageRules, type);
  if (!hasRow) return null;
  const rest = bytes.subarray(head.length);
  return typedAs(type, isPackedPayload(rest) ? rest : bytes);
}
