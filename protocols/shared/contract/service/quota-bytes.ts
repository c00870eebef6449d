/**
 * The bytes that a text is charged against a quota (`rights.ts`): its size in a checkpoint (JSON in UTF-8) or in memory
 * (UTF-16), whichever is larger. All texts must be well-formed Unicode.
 */

/** The overhead of an entry in a checkpoint: its punctuation, and the index of its quota. */
const entryOverheadBytes = 12;

/** Any character but those that JSON writes as one byte. */
const multiBytePattern = /[^ !#-[\]-~]/;
const encoder = new TextEncoder();

/** The bytes of `text` as JSON, without the quotes. A control character takes up to six. */
export const encodedBytesOf = (text: string): number =>
  multiBytePattern.test(text) ? encoder.encode(JSON.stringify(text)).length - 2 : text.length;

export const textBytesOf = (text: string): number =>
  Math.max(2 * text.length, encodedBytesOf(text));

/** The bytes that one entry of the store is charged; 0 if `value` is `null`. */
export function entryBytesOf(key: string, value: string | null): number {
  if (value === null) return 0;
  const encoded = entryOverheadBytes + encodedBytesOf(key) + encodedBytesOf(value);
  return Math.max(2 * (key.length + value.length), encoded);
}
