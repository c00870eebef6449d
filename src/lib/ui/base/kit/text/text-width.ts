/** Estimates the width of text, so that layouts are pure functions and need no browser. */

/** The width of each class of characters, in em. The first pattern that matches wins. */
const letterWidths: readonly (readonly [RegExp, number])[] = [
  [/^[ijlI .,:·'’]/, 0.37],
  [/^[frt-]/, 0.49],
  [/^[mwMW…@%]/, 1.06],
  [/^[a-z\d]/, 0.7],
  // The remaining Latin characters. The next pattern covers Greek, Cyrillic, Hebrew and Arabic.
  [/^[ -\u024f]/, 0.8],
  [/^[\u0370-\u06ff]/, 0.85],
];
/** The width of Chinese characters, emoji and all other characters, in em. */
const otherWidth = 1.25;

/**
 * Estimates the width of `text` in em. It assumes bold DejaVu Sans, the widest common system font, so real text is
 * rarely wider.
 */
export const textWidthOf = (text: string): number =>
  Array.from(text).reduce(
    (sum, letter) => sum + (letterWidths.find(([kind]) => kind.test(letter))?.[1] ?? otherWidth),
    0,
  );
