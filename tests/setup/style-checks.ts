/** Checks that screens use the shared styles and parts in src/lib/ui/base/kit instead of their own. */
import type { ParsedSource } from './parsed-sources.ts';

const mediaFile = 'src/lib/ui/base/kit/styles/media.ts';

/** A window of at most this many pixels is a phone's, or nearly. Above it, a layout may change where its content needs it. */
const phonePixelsMax = 800;
const pixelsPerEm = 16;

/** A weight in a style, a `style:` directive or an attribute of SVG, and the first word of the shorthand `font`. */
const rawWeight =
  /font-weight\s*[:=]\s*["'{]*(\d+|bold|normal|light)|\bfont:\s*(italic )?(\d00|\d50|bold)\s/g;

/** A media query in a style or in a script. */
const mediaQuery = /(@media|MediaQuery\(|matchMedia\()\s*[^{;]*/g;

const lineOf = (text: string, index: number): number => text.slice(0, index).split('\n').length;

function findings(
  { path, text }: ParsedSource,
  matches: readonly RegExpExecArray[],
  advice: string,
) {
  return matches.map((match) => `${path}:${lineOf(text, match.index)} ${match[0]}: ${advice}`);
}

export function fontWeightFindings(source: ParsedSource): string[] {
  if (!source.path.startsWith('src/')) return [];
  const matches = [...source.text.matchAll(rawWeight)];
  return findings(source, matches, 'use var(--regular), var(--semibold) or var(--bold)');
}

function hasPhoneSize(query: string): boolean {
  return [...query.matchAll(/([\d.]+)(px|r?em)/g)].some(
    ([, size, unit]) => Number(size) * (unit === 'px' ? 1 : pixelsPerEm) <= phonePixelsMax,
  );
}

export function phoneSizeFindings(source: ParsedSource): string[] {
  if (!source.path.startsWith('src/')) return [];
  const matches = [...source.text.matchAll(mediaQuery)].filter(([query]) => hasPhoneSize(query));
  return findings(source, matches, `use a name from ${mediaFile}`);
}

/** A native disclosure, or a button that expands the block right after it. */
const ownDisclosure = /<details\b|aria-expanded=\{(\w+)\}(?=.*<\/button>\s*\{#if \1\})/gs;

/** A listener for presses or the focus anywhere on the page, or the browser's own light dismiss. */
const ownDismissal =
  /<svelte:(document|window|body)\b.*\bon(pointerdown|mousedown|click|focusin)\b|\b(document|window)\b.*'(pointerdown|mousedown|focusin)'|\bpopovertarget\b/g;

export function secondMechanismFindings(source: ParsedSource): string[] {
  const { path, text } = source;
  if (!/^src\/lib\/(ui|features|app)\//.test(path) || path.endsWith('/overlays/popover.ts'))
    return [];
  return [
    ...findings(source, [...text.matchAll(ownDisclosure)], 'use Disclosure.svelte'),
    ...findings(source, [...text.matchAll(ownDismissal)], 'use lightDismiss'),
  ];
}
