/**
 * Which names are valid, and which two names look the same to people. Tabs and the signaling server share these rules,
 * so that the server never refuses a name that a tab accepted.
 */
import * as v from 'valibot';

export const nameLimits = {
  /** Marks, joiners and skin tones count as part of the letter before them. */
  lettersMax: 24,
  /** In UTF-8, as links carry them (mesh/limits.ts). */
  bytesMax: 96,
} as const;

/** More marks on one letter than any script uses: they would run into the lines above and below. */
const marksTooMany = /(\p{M}{6})\p{M}+/gu;
/**
 * Joiners shape Persian and Indic words and join emoji; selectors and tags choose a glyph. All other invisible
 * characters are removed.
 */
const unseen =
  /(?![\p{Join_Control}\p{Variation_Selector}\u{e0020}-\u{e007f}])[\p{Cc}\p{Cs}\p{Default_Ignorable_Code_Point}]/gu;
const spaces = /[\s\u2800]+/gu;
const outside = /^[\s\p{Join_Control}]+|[\s\p{Join_Control}]+$/gu;

const clean = (text: string): string =>
  text
    .normalize('NFC')
    .replace(spaces, ' ')
    .replace(unseen, '')
    .replace(marksTooMany, '$1')
    .replace(outside, '');

const lettersIn = (text: string): number =>
  text.match(/[^\p{M}\p{Cf}\p{Emoji_Modifier}]/gu)?.length ?? 0;

/** Outputs the name as everybody gets it, without invisible characters. */
export const nameSchema = v.pipe(
  v.string(),
  v.maxLength(4 * nameLimits.bytesMax),
  v.transform(clean),
  v.check((name) => lettersIn(name) >= 1 && lettersIn(name) <= nameLimits.lettersMax),
  v.check((name) => new TextEncoder().encode(name).length <= nameLimits.bytesMax),
);

/** Shown for any other input. */
export const nameRule = `A name has up to ${nameLimits.lettersMax} letters, of any script. Type yours.`;

/** What somebody typed as a name; `null` if it cannot be one. */
export function parseName(typed: string): string | null {
  const name = v.safeParse(nameSchema, typed);
  return name.success ? name.output : null;
}

/** Splits a name into what readers see as letters: a joined emoji or an accented vowel is one. */
export function lettersOf(name: string): string[] {
  // Firefox has it since version 125.
  if (!('Segmenter' in Intl)) return [...name];
  return Array.from(new Intl.Segmenter().segment(name), ({ segment }) => segment);
}

/**
 * Letters that look alike in common fonts, from the table of Unicode's UTS #39: Cyrillic, Greek and Armenian letters
 * that look like Latin ones, and letters that differ between Arabic and Persian keyboards. Each pair: the look-alike,
 * and the letter it looks like.
 */
const alike = new Map(
  (
    'аaеeоoрpсcуyхxіiјjѕsһhԁdӏlԛqԝwѵvүyАAВBЕEЅSІIЈJКKМMНHОOРPСCТTУYХXҮYԚQԜWӀI' +
    'αaοoνvρpυuγyιiϲcϳjΑAΒBΕEΖZΗHΙIΚKΜMΝNΟOΡPΤTΥYΧX' +
    'օoսuոnհhզqցgոnՕOՍUՏS' +
    'ıiɑaɡgɩiʏyᴏoᴜuᴠvᴡwᴢz' +
    'كکيیىیہهەه'
  )
    .match(/../gu)
    ?.map(([letter = '', taken = '']) => [letter, taken]),
);

/** `name` as it looks, regardless of its scripts, width, spaces and invisible characters. */
const look = (name: string): string =>
  name
    .normalize('NFKD')
    .replace(/\p{Default_Ignorable_Code_Point}/gu, '')
    .replace(/./gsu, (letter) => alike.get(letter) ?? letter)
    .replace(spaces, ' ')
    .trim();

/** Replaces Latin letters and digits that look alike in many fonts; this needs their original case. */
const strokes = (shape: string): string => shape.replace(/[I1|]/g, 'l').replace(/0/g, 'O');

/** Two names that people would confuse have one of these texts in common. Case makes no difference; accents do. */
export function looksOf(name: string): readonly [lower: string, stroked: string] {
  const shape = look(name);
  return [shape.toLowerCase(), strokes(shape)];
}

/** Whether people would confuse the two names. */
export function looksLike(name: string, other: string): boolean {
  const others = looksOf(other);
  return looksOf(name).some((shape) => others.includes(shape));
}
