/** Finds the first mistake in a text that `JSON.parse` has refused. The engines' own messages often have no place. */

/** The position of the quote that ends the string which begins at `start`; the text's length if there is none. */
export function endOfString(text: string, start: number): number {
  for (let at = text.indexOf('"', start + 1); at >= 0; at = text.indexOf('"', at + 1)) {
    let escapes = 0;
    while (text.charCodeAt(at - escapes - 1) === backslash) escapes++;
    if (escapes % 2 === 0) return at;
  }
  return text.length;
}

const backslash = 0x5c;
const space = /[ \t\n\r]*/y;
const scalar = /(?:true|false|null|-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?)(?![\w.])/y;
/** Matches a valid escape, or captures a character that no string may have. */
const escapeOrInvalid = /\\(?:["\\/bfnrt]|u[\da-fA-F]{4})|([^ -[\]-\uffff])/g;

class Mistake extends Error {
  readonly at: number;

  constructor(cause: string, at: number) {
    super(cause);
    this.at = at;
  }
}

/**
 * Says what is wrong, and where: `a comma too many at line 5, column 3`. It quotes nothing of `text`.
 * @param text its depth must be bounded, because this recurses
 */
export function describeJsonMistake(text: string): string {
  try {
    const end = skipSpace(text, skipValue(text, skipSpace(text, 0)));
    return `more text after its end at ${placeOf(text, end)}`;
  } catch (error) {
    if (!(error instanceof Mistake)) throw error;
    return `${error.message} at ${placeOf(text, error.at)}`;
  }
}

function placeOf(text: string, at: number): string {
  let line = 1;
  let start = 0;
  for (let end = text.indexOf('\n'); end >= 0 && end < at; end = text.indexOf('\n', start)) {
    line++;
    start = end + 1;
  }
  const column = `column ${at - start + 1}`;
  return text.includes('\n') ? `line ${line}, ${column}` : column;
}

function skipSpace(text: string, at: number): number {
  space.lastIndex = at;
  space.test(text);
  return space.lastIndex;
}

/** The mistake of having something else at `at` than `wanted`. */
function missing(wanted: string, text: string, at: number): Mistake {
  const sign = text[at];
  if (sign === undefined) return new Mistake('it ends too early', at);
  if (sign === '/' || sign === '#') return new Mistake('a comment', at);
  if (/['‘’“”„«»]/.test(sign)) return new Mistake('another quotation mark than "', at);
  return new Mistake(sign === ',' ? 'a comma too many' : `${wanted} is missing`, at);
}

function skipValue(text: string, at: number): number {
  if (text[at] === '{') return skipItems(text, at, '}');
  if (text[at] === '[') return skipItems(text, at, ']');
  if (text[at] === '"') return skipString(text, at);
  scalar.lastIndex = at;
  if (scalar.test(text)) return scalar.lastIndex;
  throw missing('a value in the form of JSON', text, at);
}

function skipString(text: string, start: number): number {
  const end = endOfString(text, start);
  for (const { 1: sign, index } of text.slice(start, end).matchAll(escapeOrInvalid)) {
    const at = start + index;
    if (sign === '\\') throw new Mistake('a backslash that must be doubled', at);
    if (sign) throw new Mistake('a line break or a tab inside a text', at);
  }
  if (end === text.length) throw missing('a quotation mark', text, end);
  return end + 1;
}

/** Skips a key and its colon. */
function skipKey(text: string, at: number): number {
  if (text[at] !== '"') throw missing('a key in double quotes', text, at);
  const colon = skipSpace(text, skipString(text, at));
  if (text[colon] !== ':') throw missing('a colon', text, colon);
  return skipSpace(text, colon + 1);
}

function skipItems(text: string, start: number, close: '}' | ']'): number {
  let at = skipSpace(text, start + 1);
  while (text[at] !== close) {
    const end = skipSpace(text, skipValue(text, close === '}' ? skipKey(text, at) : at));
    if (text[end] === close) return end + 1;
    if (text[end] !== ',') throw missing(`a comma or ${close}`, text, end);
    at = skipSpace(text, end + 1);
    if (text[at] === close) throw new Mistake('a comma too many', end);
  }
  return at + 1;
}
