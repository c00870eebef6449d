/** The sizes of window that layouts tell apart. No other file knows how large a phone is. */

const narrow = '(max-width: 760px)';
const notNarrow = '(min-width: 761px)';
const phoneSideways = '(max-height: 500px) and (orientation: landscape)';

/** Media queries by name. A style says `@media (--phone)`, and a script `new MediaQuery(media.phone)`. */
export const media = {
  /** Held either way. */
  phone: `${narrow}, ${phoneSideways}`,
  'phone-upright': `${narrow} and (orientation: portrait)`,
  'phone-sideways': phoneSideways,
  'not-phone': `${notNarrow} and (min-height: 501px)`,
  /** For what depends on the width alone, such as columns that become one. */
  narrow,
  'not-narrow': notNarrow,
  /** A bar has room for all its tools. */
  wide: '(min-width: 1100px) and (min-height: 501px)',
  'not-wide': '(max-width: 1099px), (max-height: 500px)',
  'very-narrow': '(max-width: 420px)',
  /** A slide has to use smaller type. */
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
