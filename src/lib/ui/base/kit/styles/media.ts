/** The breakpoints of all layouts. No other file knows how large a phone is. */

const narrow = '(max-width: 760px)';
const notNarrow = '(min-width: 761px)';
const phoneSideways = '(max-height: 500px) and (orientation: landscape)';

/** Media queries by name. A style says `@media (--phone)`, and a script `new MediaQuery(media.phone)`. */
export const media = {
  /** A phone in portrait or landscape orientation. */
  phone: `${narrow}, ${phoneSideways}`,
  'phone-upright': `${narrow} and (orientation: portrait)`,
  'phone-sideways': phoneSideways,
  'not-phone': `${notNarrow} and (min-height: 501px)`,
  /** For layouts that depend only on the width, such as columns that collapse into one. */
  narrow,
  'not-narrow': notNarrow,
  /** The window is large enough for a toolbar to show all its buttons. */
  wide: '(min-width: 1100px) and (min-height: 501px)',
  'not-wide': '(max-width: 1099px), (max-height: 500px)',
  'very-narrow': '(max-width: 420px)',
  /** The window is so low that a slide needs a smaller font. */
  short: '(max-height: 640px)',
} as const;

/**
 * Writes out the names in the condition of an `@media` rule. The build calls it for every rule, because browsers do not
 * know custom media queries yet. The names are replaced as text, so `(--phone)`, which is a list, must stand alone.
 *
 * @throws if a name is unknown, or a list is combined with something else: a browser would not report either mistake
 */
export function expandMediaQueries(condition: string): string {
  return condition.replaceAll(/\(--([\w-]+)\)/g, (written, name: string) => {
    const query = (media as Record<string, string | undefined>)[name];
    if (query === undefined) throw new Error(`There is no media query ${written}.`);
    if (query.includes(',') && condition !== written) {
      throw new Error(`${written} cannot be combined with another condition.`);
    }
    return query;
  });
}
