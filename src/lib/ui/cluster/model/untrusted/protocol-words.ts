import { protocolNamed, roomProtocolNames } from '#protocols/registry.ts';
import { schemaLiteralsOf } from '#runtime/room/moderation/schema-walk.ts';

let protocolWords: ReadonlySet<unknown> | undefined;

/** Whether `text` is a literal in some protocol's message schema, such as `pre-commit`. */
export function isProtocolWord(text: string): boolean {
  protocolWords ??= schemaLiteralsOf(roomProtocolNames.map((name) => protocolNamed(name).message));
  return protocolWords.has(text);
}
