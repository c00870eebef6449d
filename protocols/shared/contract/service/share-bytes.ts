/**
 * What texts count against a share (`rights.ts`): their bytes in a checkpoint, which is JSON in UTF-8, or their two bytes
 * for each UTF-16 code unit in memory, whichever is more. All texts must be well-formed Unicode.
 */

/** Of an entry in a checkpoint: its punctuation, and the place of its share. */
const entryFrameBytes = 12;

/** Any character but those that JSON writes as one byte. */
const longCharacter = /[^ !#-[\]-~]/;
const encoder = new TextEncoder();

/** Without the quotes. A control character takes up to six bytes. */
export const encodedBytesOf = (text: string): number =>
  longCharacter.test(text) ? encoder.encode(JSON.stringify(text)).length - 2 : text.length;

export const textBytesOf = (text: string): number =>
  Math.max(2 * text.length, encodedBytesOf(text));

/** Of one entry of the store; 0 if `value` is `null`. */
export function entryBytesOf(key: string, value: string | null): number {
  if (value === null) return 0;
  const encoded = entryFrameBytes + encodedBytesOf(key) + encodedBytesOf(value);
  return Math.max(2 * (key.length + value.length), encoded);
}
