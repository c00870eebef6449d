/**
 * Splits long lists into messages that stay below `limits.messageBytesMax` and their count limit. Sizes are upper
 * bounds computed from string lengths: exact sizes would require encoding everything twice.
 */
import {
  isQuery,
  type ClientMessage,
  type ClientReply,
} from '#protocols/shared/contract/service/client.ts';
import { sumOverTexts } from '#protocols/shared/contract/service/command-size.ts';
import { limits } from '#protocols/shared/contract/limits.ts';

/** The most bytes that JSON text uses for one UTF-16 code unit, as in `\u0001`. */
const bytesPerCharacterMax = 6;
/** Bytes of a request, a reply or a log entry without its free text: names, ids, numbers, punctuation. */
const overheadBytesMax = 384;
/** Bytes that the fields around a list may take. */
const headerBytesMax = 1_024;

/** Bytes available for the list in one message. */
export const listBytesMax = limits.messageBytesMax - headerBytesMax;

/** An upper bound for the bytes of `message` as JSON text, and of a log entry that holds it. */
export function requestBytes(message: ClientMessage): number {
  const characters = isQuery(message)
    ? message.key.length
    : sumOverTexts(message.command, (text) => text.length);
  return overheadBytesMax + bytesPerCharacterMax * characters;
}

/** An upper bound for the bytes of `text` in the JSON text of a message. */
export function bytesOfText(text: readonly string[]): number {
  return text.reduce((sum, chunk) => sum + bytesPerCharacterMax * chunk.length, 0);
}

/** An upper bound for the bytes of `reply` as JSON text, including the client's id. */
export function replyBytes(reply: ClientReply): number {
  if (reply.type === 'refused' || reply.type === 'readRefused') return overheadBytesMax;
  return overheadBytesMax + bytesPerCharacterMax * (reply.result.value?.length ?? 0);
}

/**
 * Splits `items`, in order, into lists of at most `countMax` items and {@link listBytesMax} bytes; no list is empty.
 */
export function cutIntoBatches<T>(
  items: readonly T[],
  bytesOf: (item: T) => number,
  countMax: number,
): (readonly T[])[] {
  if (items.length === 1) return [items];
  const batches: (readonly T[])[] = [];
  let start = 0;
  let bytes = 0;
  for (const [i, item] of items.entries()) {
    const size = bytesOf(item);
    if (i > start && (i - start >= countMax || bytes + size > listBytesMax)) {
      batches.push(items.slice(start, i));
      start = i;
      bytes = 0;
    }
    bytes += size;
  }
  if (start === 0) return items.length > 0 ? [items] : [];
  batches.push(items.slice(start));
  return batches;
}
