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
import { isPacked } from '#runtime/host/packing.ts';
import { encodeJson } from '#runtime/host/wire.ts';
import type { Section } from '#runtime/mesh/transport.ts';
import type { Message } from '../activity.ts';
import type { MessageRule } from './rule.ts';
import { isOf, traceRows, type MessageTable, type MessageType } from './table.ts';

const headPattern = /^\{"type":"([A-Za-z]+)"/;
const headBytesMax = 40;

/** A section whose row is known. */
export interface Typed {
  readonly type: MessageType;
  readonly rule: MessageRule;
  /** The message, perhaps packed. */
  readonly body: Uint8Array;
}

export function sectionOf<M extends Message>({ type, ...rest }: M): Section {
  return sectionOfBody(type, encodeJson({ type, ...rest }));
}

/** @param body JSON that begins with its type, perhaps packed. */
export function sectionOfBody(type: MessageType, body: Uint8Array): Section {
  const kind = isOf(traceRows, type) ? 'trace' : 'room';
  if (!isPacked(body)) return { kind, bytes: body };
  return { kind, bytes: concatBytes(new TextEncoder().encode(`{"type":"${type}"`), body) };
}

/** `null` if the table has no row for it. Reads only the first bytes. */
export function typed({ kind, bytes }: Section, table: MessageTable): Typed | null {
  const typedAs = (type: MessageType, body: Uint8Array): Typed => ({
    type,
    rule: table.ruleOf(type),
    body,
  });
  if (kind === 'relayed' && bytes.byteLength === 1) return typedAs('relayAsk', bytes);
  if (kind !== 'room' && kind !== 'trace') return typedAs(kind, bytes);
  const [head = '', type = ''] =
    headPattern.exec(String.fromCharCode(...bytes.subarray(0, headBytesMax))) ?? [];
  const hasRow = kind === 'room' ? table.roomSchemas.has(type) : isOf(traceRows, type);
  if (!hasRow) return null;
  const rest = bytes.subarray(head.length);
  return typedAs(type, isPacked(rest) ? rest : bytes);
}
