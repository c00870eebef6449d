/**
 * Which names are valid, and which two names look the same to people. The form, the signaling server and the
 * room config share these rules, so that none refuses a name that another accepted. Links carry no names.
 */
import * as v from 'valibot';

export const nameLimits = {
  /** The maximum length of a name in letters. Combining marks, joiners and skin tones are not counted. */
  lettersMax: 24,
  /** The maximum size of a name in UTF-8. It is small because a room config holds many names. */
  bytesMax: 96,
} as const;

/** Matches over six combining marks on one letter. No script needs them, and they overlap neighbouring lines. */
const marksTooMany = /((?:\p{M}\p{Cf}*){6})[\p{M}\p{Cf}]+/gu;
/** Generic accents stack on any letter. No language needs more than two after a precomposed letter. */
const accentsTooMany =
  /((?:(?=\p{M})\p{Script=Inherited}\p{Cf}*){2})(?:(?=\p{M})\p{Script=Inherited})+/gu;
const markRepeated = /(\p{M})(?:\p{Cf}*\1)+/gu;
/** Single characters that are as wide as a word or a line. */
const tooWide = /[\u0bf5\u0bf8\u2e3a\u2e3b\ua9c1-\ua9c5\ufdfa-\ufdfd\p{Script=Cuneiform}]/gu;
/**
 * Joiners shape Persian and Indic words and join emoji; selectors and tags choose a glyph. All other invisible
 * characters are removed.
 */
const invisible =
  /(?![\p{Join_Control}\p{Variation_Selector}\u{e0020}-\u{e007f}])[\p{Cc}\p{Cs}\p{Noncharacter_Code_Point}\p{Default_Ignorable_Code_Point}]/gu;
const spaces = /[\s\u2800]+/gu;
const edgePadding = /^[\s\p{Join_Control}]+|[\s\p{Join_Control}]+$/gu;

/** Removes excess combining marks ("Zalgo text"), which would cover the neighbouring lines. */
export const withoutStackedMarks = (text: string): string =>
  text.replace(markRepeated, '$1').replace(accentsTooMany, '$1').replace(marksTooMany, '$1');

/**
 * Cleans a name until it no longer changes. This must be idempotent: every hop parses the name again, and a change
 * would invalidate the signature of the room config.
 */
function clean(text: string): string {
  const visible = text.normalize('NFC').replace(spaces, ' ').replace(invisible, '');
  const cleaned = withoutStackedMarks(visible.replace(tooWide, '')).replace(edgePadding, '');
  return cleaned === text ? text : clean(cleaned);
}

const lettersIn = (text: string): number =>
  text.match(/[^\p{M}\p{Cf}\p{Emoji_Modifier}]/gu)?.length ?? 0;

/** Validates a person's name, and outputs its canonical form, without invisible characters. */
export const nameSchema = v.pipe(
  v.string(),
  v.maxLength(4 * nameLimits.bytesMax),
  v.transform(clean),
  v.check((name) => lettersIn(name) >= 1 && lettersIn(name) <= nameLimits.lettersMax),
  v.check((name) => new TextEncoder().encode(name).length <= nameLimits.bytesMax),
);

/** The error message for an invalid name. */
export const nameRuleText = `A name has up to ${nameLimits.lettersMax} letters, of any script. Type yours.`;

/** Cleans and validates a typed name; `null` if it is invalid. */
export function parseName(typed: string): string | null {
  const name = v.safeParse(nameSchema, typed);
  return name.success ? name.output : null;
}

/**
 * A grapheme cluster (UAX #29): a flag, a Korean syllable or any other character, with all that attaches to it. That is
 * a consonant after a virama of the scripts that form conjuncts, an emoji after a joiner, and marks.
 */
const grapheme =
  /(?:\p{RI}{2}|[\u1100-\u115f]+[\u1160-\u11ff]+|.)(?:(?<=[\u094d\u09cd\u0acd\u0b4d\u0c4d\u0d4d\u1039\u17d2]\u200d?)\p{Lo}|(?<=\u200d)\p{Extended_Pictographic}|[\p{Grapheme_Extend}\p{Mc}\p{Emoji_Modifier}\u0e33\u0eb3]|\u200d)*/gsu;

/**
 * Splits a text into what readers see as letters: a joined emoji or an accented vowel is one. `Intl.Segmenter` would
 * differ between the members' browsers, and Firefox has it only since version 125.
 */
export const graphemesOf = (text: string): string[] => text.match(grapheme) ?? [];

/**
 * Letters that look alike in common fonts, from the table of Unicode's UTS #39: Cyrillic, Greek and Armenian letters
 * that look like Latin ones, and letters that differ between Arabic and Persian keyboards. Each pair: the look-alike,
 * and the letter it looks like.
 */
const confusables = new Map(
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

/** The skeleton of `name` (UTS #39): how it looks, regardless of its scripts, width, spaces and invisible characters. */
const skeletonOf = (name: string): string =>
  name
    .normalize('NFKD')
    .replace(/\p{Default_Ignorable_Code_Point}/gu, '')
    .replace(/./gsu, (letter) => confusables.get(letter) ?? letter)
    .replace(spaces, ' ')
    .trim();

/** Replaces Latin letters and digits that look alike in many fonts; this needs their original case. */
const foldLatinLookalikes = (shape: string): string =>
  shape.replace(/[I1|]/g, 'l').replace(/0/g, 'O');

/** Two names that people would confuse have one of these skeletons in common. Case makes no difference; accents do. */
export function nameSkeletonsOf(name: string): readonly string[] {
  const shape = skeletonOf(name);
  return [`lower ${shape.toLowerCase()}`, `strokes ${foldLatinLookalikes(shape)}`];
}

/** Whether people would confuse the two names. */
export function areNamesConfusable(name: string, other: string): boolean {
  const others = nameSkeletonsOf(other);
  return nameSkeletonsOf(name).some((shape) => others.includes(shape));
}
