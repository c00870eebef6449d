/** Parses untrusted JSON. `JSON.parse` cannot be interrupted, so a cheap scan first checks size and depth. */
import { describeJsonMistake, endOfString } from './json-syntax.ts';
import { inputBudgets, formatThousands, formatBytes, OverBudgetError } from './limits.ts';

const { charactersMax, valuesMax, depthMax } = inputBudgets.json;

/** Matches keys that every object inherits, which schema validation would overlook. Synod never writes them. */
const prototypeKey = /"(__proto__|constructor|prototype)"\s*:/;

const quote = 0x22;
const comma = 0x2c;
const openList = 0x5b;
const closeList = 0x5d;
const openObject = 0x7b;
const closeObject = 0x7d;

/**
 * Parses untrusted JSON within the limits of `inputBudgets.json`. No error message quotes untrusted text.
 * @throws OverBudgetError if `text` is too long, has too many values or is nested too deeply
 * @throws SyntaxError if it is not JSON, or has a key such as `__proto__`
 */
export function parseBoundedJson(text: string): unknown {
  if (text.length > charactersMax) throw jsonTooLongError();
  scan(text);
  const [, key] = prototypeKey.exec(text) ?? [];
  if (key !== undefined) throw new SyntaxError(`the key "${key}" is not allowed`);
  try {
    return JSON.parse(text);
  } catch {
    throw new SyntaxError(`not JSON: ${describeJsonMistake(text)}`);
  }
}

export const jsonTooLongError = (): OverBudgetError =>
  new OverBudgetError(`the JSON is longer than ${formatBytes(charactersMax)}`);

function scan(text: string): void {
  let depth = 0;
  let values = 0;
  for (let at = 0; at < text.length; at++) {
    const sign = text.charCodeAt(at);
    if (sign === quote) at = endOfString(text, at);
    else if (sign === closeList || sign === closeObject) depth--;
    else if (sign === comma) values++;
    else if (sign === openList || sign === openObject) {
      values++;
      if (++depth > depthMax)
        throw new OverBudgetError(`the JSON has more than ${depthMax} levels`);
    }
    if (values > valuesMax) {
      throw new OverBudgetError(`the JSON has more than ${formatThousands(valuesMax)} values`);
    }
  }
}
