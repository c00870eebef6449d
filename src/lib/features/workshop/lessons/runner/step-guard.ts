/**
 * The functions of a step get reports that a console may have made up. Their output goes to every screen, and a tab that
 * gets a malformed message drops it, and at last mutes its sender. So the engine uses no output that it has not checked.
 */
import * as v from 'valibot';

/** What a missing value or a wrong calculation leaves in a text. */
const brokenWord = /\b(?:undefined|NaN|Infinity)\b/;

/** @throws unless `value` fits `schema`, has no broken text, and has at most `charactersMax` as JSON */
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
