/** Text helpers shared by the tables and sentences of all protocols. */

/** The blocks of Unicode for scripts that are written from right to left. */
const rightToLeftPattern =
  /[\u0590-\u08ff\ufb1d-\ufdcf\ufdf0-\ufdff\ufe70-\ufefe\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u;

/** `text` for use in a sentence. If it runs from right to left, it cannot reorder the words and numbers around it. */
export const bidiIsolate = (text: string): string =>
  rightToLeftPattern.test(text) ? `\u2068${text}\u2069` : text;

/** Sanitizes untrusted text, so that it can neither close our sentence's quotation marks nor reorder its words. */
export const sanitizeInline = (text: string): string =>
  bidiIsolate(text.replace(/[“”]/g, '"').replace(/\p{Cc}/gu, ' '));

/** Joins names for a sentence: `Ana, Ben and Eva`. */
export function joinNames(all: readonly string[]): string {
  const names = all.map(bidiIsolate);
  if (names.length <= 1) return names[0] ?? 'nobody';
  return `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
}

/** Formats a duration as `1.9 s`, or in milliseconds if it is below 0.1 s. */
export function seconds(ms: number): string {
  return ms < 100 ? `${Math.round(ms)} ms` : `${(ms / 1_000).toFixed(1)} s`;
}

/** Maximum length of an entry's text: one table cell. */
export const entryCharactersMax = 64;

/** Shortens `text` to the length of a table cell. */
export function shorten(text: string, charactersMax = entryCharactersMax): string {
  if (text.length <= charactersMax) return text;
  // Cutting through a surrogate pair would leave malformed text.
  return `${text.slice(0, charactersMax - 1).toWellFormed()}…`;
}

/** Characters that could move a terminal's cursor, forge a line of output, or reverse the text direction. */
const unprintable = /[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu;

/** Escapes control characters with JSON's syntax, so a line of JSON still parses to the same value. */
export const escapeUnprintable = (line: string): string =>
  line.replace(unprintable, (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`);
