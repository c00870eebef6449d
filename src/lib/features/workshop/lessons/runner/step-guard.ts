/**
 * Validates the output of a step's functions, which is computed from untrusted reports. The output goes to every
 * screen. A tab drops a malformed message, and after too many it mutes the sender.
 */
import * as v from 'valibot';

/** Matches the words that a missing value or a wrong calculation leaves in a text. */
const brokenWord = /\b(?:undefined|NaN|Infinity)\b/;

/**
 * Checks that `value` is safe to send to all screens.
 * @throws if it violates `schema`, contains a word such as `NaN`, or is longer than `charactersMax` as JSON
 */
export function assertSendable(
  schema: v.GenericSchema,
  value: object,
  charactersMax: number,
): void {
  v.assert(schema, value);
  const json = JSON.stringify(value);
  if (json.length > charactersMax) throw new RangeError(`It has ${json.length} characters.`);
  if (brokenWord.test(json)) throw new RangeError(`A text is broken: ${json}`);
}
