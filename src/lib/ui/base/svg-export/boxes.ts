/** Draws the box of an HTML element as SVG: its background, borders and outline. */
import {
  paintOf,
  rectAttributes,
  rounded,
  svgElement,
  type PaintEffects,
  type SvgAttributes,
} from './markup.ts';

const sides = ['top', 'right', 'bottom', 'left'] as const;
const stripeGapPx = 7;

/** The markup of the box; empty if it is invisible. All corners get the radius of the least rounded one. */
export function boxMarkup(box: DOMRect, style: CSSStyleDeclaration, effects: PaintEffects): string {
  const radius = Math.min(
    box.width / 2,
    box.height / 2,
    ...[style.borderTopLeftRadius, style.borderBottomRightRadius].map(
      (length) => parseFloat(length) * (length.endsWith('%') ? box.width / 100 : 1),
    ),
  );
  const rect = (inset: number, paint: SvgAttributes | null): string => {
    const rx = radius > Math.max(0, inset) ? radius - inset : undefined;
    return paint ? svgElement('rect', { ...rectAttributes(box, inset), rx, ...paint }) : '';
  };
  const borders = sides.map((side) => strokeOf(style, `border-${side}`, effects));
  const [first] = borders;
  const isUniform = new Set(borders.map((border) => JSON.stringify(border))).size === 1;
  const outline = strokeOf(style, 'outline', effects);
  return [
    rect(0, paintOf('fill', style.backgroundColor, effects)),
    stripesMarkup(box, style.backgroundImage, effects),
    first && isUniform ? rect(first.width / 2, first.paint) : sidesMarkup(box, borders),
    outline ? rect(-outline.width / 2 - parseFloat(style.outlineOffset), outline.paint) : '',
  ].join('');
}

interface Stroke {
  readonly width: number;
  readonly paint: SvgAttributes;
}

/** @param line `outline`, or a border such as `border-top` */
function strokeOf(style: CSSStyleDeclaration, line: string, effects: PaintEffects): Stroke | null {
  const kind = style.getPropertyValue(`${line}-style`);
  if (kind === 'none') return null;
  const width = parseFloat(style.getPropertyValue(`${line}-width`));
  const colour = paintOf('stroke', style.getPropertyValue(`${line}-color`), effects);
  if (!colour || !width) return null;
  const dashes = { dashed: [3, 2], dotted: [1, 1] }[kind]?.map((share) => rounded(share * width));
  const paint = { ...colour, 'stroke-width': width, 'stroke-dasharray': dashes?.join(' ') };
  return { width, paint: { fill: 'none', ...paint } };
}

function sidesMarkup(box: DOMRect, borders: readonly (Stroke | null)[]): string {
  const lines = sides.map((side, i) => {
    const border = borders[i];
    if (!border) return '';
    const at = box[side] + ((side === 'top' || side === 'left' ? 1 : -1) * border.width) / 2;
    const ends =
      side === 'top' || side === 'bottom'
        ? { x1: box.left, y1: at, x2: box.right, y2: at }
        : { x1: at, y1: box.top, x2: at, y2: box.bottom };
    return svgElement('line', { ...ends, ...border.paint });
  });
  return lines.join('');
}

/** Our repeating gradients are all diagonal stripes, in their first colour. */
function stripesMarkup(box: DOMRect, image: string, effects: PaintEffects): string {
  const [, colour] = /^repeating-linear-gradient.*?((?:rgba?|color)\(.*?\))/.exec(image) ?? [];
  const paint = colour && paintOf('stroke', colour, effects);
  if (!paint) return '';
  const { left, top, width, height } = box;
  const point = (x: number, y: number): string => `${rounded(left + x)} ${rounded(top + y)}`;
  const stripes = Array.from({ length: (width + height) / stripeGapPx }, (_, i) => {
    const along = (i + 1) * stripeGapPx;
    const x = Math.min(along, width);
    const y = Math.min(along, height);
    return `M${point(x, along - x)}L${point(along - y, y)}`;
  });
  return svgElement('path', { d: stripes.join(''), ...paint, 'stroke-width': 2 });
}
