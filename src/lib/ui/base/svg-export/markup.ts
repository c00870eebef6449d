/** Writes the elements and colours of an SVG file, in the forms that slide programs and converters understand. */

export type SvgAttributes = Readonly<Record<string, string | number | undefined>>;

/** A rectangle in the window's coordinates, in px. */
export type Edges = Pick<DOMRectReadOnly, 'left' | 'top' | 'right' | 'bottom'>;

/** What the ancestors of an element do to all that it draws. */
export interface PaintEffects {
  readonly opacity: number;
  /** The factor of the filter `saturate`. */
  readonly saturation: number;
  readonly clip: Edges;
}

/** XML has no escape for most control characters, and one of them makes the whole file unreadable. */
export const escapeXml = (text: string): string =>
  text
    .toWellFormed()
    .replaceAll(/[\p{Cc}\p{Noncharacter_Code_Point}]/gu, ' ')
    .replaceAll(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);

export const rounded = (value: number): number => Math.round(value * 100) / 100;

/** @param content markup, in which all text is escaped already */
export function svgElement(name: string, attributes: SvgAttributes, content = ''): string {
  const written = Object.entries(attributes).map(([key, value]) => {
    if (value === undefined) return '';
    return ` ${key}="${typeof value === 'number' ? rounded(value) : escapeXml(value)}"`;
  });
  const start = `<${name}${written.join('')}`;
  return content === '' ? `${start}/>` : `${start}>${content}</${name}>`;
}

/** The rectangle `edges`, made smaller by `inset` on each side. */
export const rectAttributes = ({ left, top, right, bottom }: Edges, inset = 0): SvgAttributes => ({
  x: left + inset,
  y: top + inset,
  width: Math.max(0, right - left - 2 * inset),
  height: Math.max(0, bottom - top - 2 * inset),
});

export const intersectionOf = (a: Edges, b: Edges): Edges => ({
  left: Math.max(a.left, b.left),
  top: Math.max(a.top, b.top),
  right: Math.min(a.right, b.right),
  bottom: Math.min(a.bottom, b.bottom),
});

export const hasArea = ({ left, top, right, bottom }: Edges): boolean =>
  right > left && bottom > top;

/**
 * The attributes that paint with a colour; `null` if nothing would show.
 * @param colour a computed style: `rgb(…)`, `rgba(…)`, or `color(srgb …)` for a mixed colour
 */
export function paintOf(
  property: 'fill' | 'stroke',
  colour: string,
  { opacity, saturation }: Omit<PaintEffects, 'clip'>,
): SvgAttributes | null {
  if (!/^(rgba?\(|color\(srgb )/.test(colour)) return null;
  const [red = 0, green = 0, blue = 0, alpha = 1] =
    colour.match(/-?\d[\d.e-]*/g)?.map(Number) ?? [];
  if (alpha * opacity === 0) return null;
  const scale = colour.startsWith('color') ? 255 : 1;
  const grey = 0.213 * red + 0.715 * green + 0.072 * blue;
  const digits = [red, green, blue].map((channel) =>
    Math.round(scale * (grey + saturation * (channel - grey)))
      .toString(16)
      .padStart(2, '0'),
  );
  return {
    [property]: `#${digits.join('')}`,
    [`${property}-opacity`]: alpha * opacity < 1 ? alpha * opacity : undefined,
  };
}

export const fontOf = ({
  fontSize,
  fontWeight,
  fontStyle,
}: CSSStyleDeclaration): SvgAttributes => ({
  'font-size': parseFloat(fontSize),
  'font-weight': Number(fontWeight) > 500 ? 'bold' : undefined,
  'font-style': fontStyle === 'normal' ? undefined : 'italic',
});
