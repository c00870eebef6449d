/**
 * Tags are placeholders for untrusted text: names, keys and values. A facilitator may hide such text at any time, even
 * in the history, so screens store only tags. A tag is a string that may be joined into a sentence, but never cut. The
 * screens' filter (text-filter.ts) replaces the tags on the way to the components.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';

/** What the filter puts in place of a hidden text. */
export const hiddenTextPlaceholder = '(hidden)';

/** The delimiters of a tag. They are Unicode noncharacters, which are reserved for a program's internal use. */
const open = '\ufdd0';
const close = '\ufdd1';
const tagPattern = /\ufdd0([nt])([^\ufdd0\ufdd1]*)\ufdd1/g;

/** Makes a placeholder tag that the text filter later replaces with the name of member `id`. */
export const memberNameTag = (id: MemberId): string => `${open}n${id}${close}`;

/** Makes the tag for a key, a value or other untrusted text. The text is escaped, so it cannot close the tag. */
export const freeTextTag = (text: string): string =>
  text === '' ? '' : `${open}t${encoded(text)}${close}`;

export const hasUntrustedTextTags = (text: string): boolean => text.includes(open);

/** A parsed tag. `isAlone` is true if the tag is the whole string rather than a part of a sentence. */
export type UntrustedTextTag = { readonly isAlone: boolean } & (
  | { readonly type: 'name'; readonly id: MemberId }
  | { readonly type: 'text'; readonly text: string }
);

export function replaceUntrustedTextTags(
  sentence: string,
  by: (tag: UntrustedTextTag) => string,
): string {
  return sentence.replace(tagPattern, (whole, type: string, body: string) => {
    const isAlone = whole.length === sentence.length;
    if (type === 'n') return by({ type: 'name', id: body as MemberId, isAlone });
    return by({ type: 'text', text: decoded(body), isAlone });
  });
}

const encoded = (text: string): string => encodeURIComponent(text.toWellFormed());

function decoded(body: string): string {
  try {
    return decodeURIComponent(body);
  } catch {
    // The escaping is invalid, so this module did not make the tag. Show nothing for it.
    return '';
  }
}
