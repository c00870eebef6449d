/** Copies the shapes of an inline `svg`, with their computed styles and their places as plain attributes. */
import {
  escapeXml,
  fontOf,
  paintOf,
  rounded,
  svgElement,
  type PaintEffects,
  type SvgAttributes,
} from './markup.ts';

/** The only attributes that are copied, so that no label, title or id reaches the file. */
const geometryOf: Readonly<Record<string, readonly string[]>> = {
  path: ['d'],
  circle: ['cx', 'cy', 'r'],
  rect: ['x', 'y', 'width', 'height', 'rx'],
  polyline: ['points'],
};

/** How far the baseline lies below a text's `y`, in em. Most programs ignore `dominant-baseline`. */
const baselineShiftsEm: Readonly<Record<string, number>> = { central: 0.35, middle: 0.26 };

export function inlineSvgMarkup(svg: SVGSVGElement, box: DOMRect, effects: PaintEffects): string {
  const matrix = viewportMatrixOf(svg, box);
  return [...svg.children].map((child) => shapeMarkup(child, matrix, effects)).join('');
}

/** `getScreenCTM` would tell this, but browsers differ in which CSS transforms it includes. */
function viewportMatrixOf(svg: SVGSVGElement, box: DOMRect): DOMMatrix {
  if (!svg.hasAttribute('viewBox')) return new DOMMatrix().translate(box.x, box.y);
  const { x, y, width, height } = svg.viewBox.baseVal;
  const scales = [box.width / width, box.height / height];
  const isStretched = svg.getAttribute('preserveAspectRatio') === 'none';
  return new DOMMatrix()
    .translate(box.x + box.width / 2, box.y + box.height / 2)
    .scale(...(isStretched ? scales : [Math.min(...scales)]))
    .translate(-x - width / 2, -y - height / 2);
}

function shapeMarkup(shape: Element, outer: DOMMatrix, inherited: PaintEffects): string {
  if (!(shape instanceof SVGGraphicsElement)) return '';
  const style = getComputedStyle(shape);
  if (style.display === 'none') return '';
  const effects = { ...inherited, opacity: inherited.opacity * Number(style.opacity) };
  const own = shape.transform.baseVal.consolidate()?.matrix ?? new DOMMatrix(style.transform);
  const matrix = outer.multiply(own);
  if (shape instanceof SVGGElement)
    return [...shape.children].map((child) => shapeMarkup(child, matrix, effects)).join('');

  const faded = (by: string) => ({ ...effects, opacity: effects.opacity * Number(by) });
  const isLine = shape instanceof SVGLineElement;
  const fill = isLine ? null : paintOf('fill', style.fill, faded(style.fillOpacity));
  const colour = paintOf('stroke', style.stroke, faded(style.strokeOpacity));
  if (!fill && !colour) return '';
  const stroke = colour && { ...colour, ...lineStyleOf(shape, style) };
  if (shape instanceof SVGTextElement) {
    // A stroke is the halo behind a text. It needs a copy, because slide programs ignore `paint-order`.
    const layers = [stroke && { fill: 'none', ...stroke }, fill].filter((paint) => paint !== null);
    return layers.map((paint) => textMarkup(shape, style, matrix, paint)).join('');
  }
  const paint = { fill: 'none', ...fill, ...stroke };
  if (isLine) return lineMarkup(shape, style, matrix, { paint, effects });
  return svgElement(shape.localName, { ...placedGeometryOf(shape, style, matrix), ...paint });
}

/** A line may have its ends in percent, and a marker as its head. Slide programs know neither. */
function lineMarkup(
  line: SVGLineElement,
  style: CSSStyleDeclaration,
  matrix: DOMMatrix,
  { paint, effects }: { readonly paint: SvgAttributes; readonly effects: PaintEffects },
): string {
  const ends = [line.x1, line.y1, line.x2, line.y2].map(({ baseVal }) => rounded(baseVal.value));
  const [x1 = 0, y1 = 0, x2 = 0, y2 = 0] = ends;
  const markup = svgElement('line', { x1, y1, x2, y2, transform: transformOf(matrix), ...paint });
  const marker = document.getElementById(/#([^")]+)/.exec(style.markerEnd)?.[1] ?? '');
  if (!marker) return markup;
  const degrees = marker.hasAttribute('orient')
    ? (Math.atan2(y2 - y1, x2 - x1) * 180) / Math.PI
    : 0;
  const atEnd = matrix.translate(x2, y2).rotate(degrees).scale(parseFloat(style.strokeWidth));
  return markup + [...marker.children].map((child) => shapeMarkup(child, atEnd, effects)).join('');
}

function placedGeometryOf(
  shape: SVGGraphicsElement,
  style: CSSStyleDeclaration,
  matrix: DOMMatrix,
): SvgAttributes {
  // Converters ignore `vector-effect`, so such a line gets its final points instead of a transform.
  if (shape instanceof SVGPolylineElement && style.vectorEffect === 'non-scaling-stroke') {
    const points = Array.from(shape.points, ({ x, y }) => matrix.transformPoint({ x, y }));
    return { points: points.map(({ x, y }) => `${rounded(x)},${rounded(y)}`).join(' ') };
  }
  const copied = (geometryOf[shape.localName] ?? []).map((name) => [
    name,
    shape.getAttribute(name)?.replaceAll(/(?<=\.\d{3})\d+/g, ''),
  ]);
  return { ...(Object.fromEntries(copied) as SvgAttributes), transform: transformOf(matrix) };
}

function lineStyleOf(shape: SVGGraphicsElement, style: CSSStyleDeclaration): SvgAttributes {
  // Converters ignore `pathLength`, which changes the unit of the dashes.
  const pathLength = Number(shape.getAttribute('pathLength'));
  const unit =
    pathLength > 0 && shape instanceof SVGGeometryElement ? shape.getTotalLength() / pathLength : 1;
  const dashes = style.strokeDasharray
    .match(/[\d.]+/g)
    ?.map((dash) => rounded(Number(dash) * unit));
  return {
    'stroke-width': parseFloat(style.strokeWidth),
    'stroke-dasharray': dashes?.join(' '),
    'stroke-dashoffset': parseFloat(style.strokeDashoffset) * unit || undefined,
    'stroke-linecap': style.strokeLinecap === 'butt' ? undefined : style.strokeLinecap,
    'stroke-linejoin': style.strokeLinejoin === 'miter' ? undefined : style.strokeLinejoin,
  };
}

function textMarkup(
  text: SVGTextElement,
  style: CSSStyleDeclaration,
  matrix: DOMMatrix,
  paint: SvgAttributes,
): string {
  const shift = (baselineShiftsEm[style.dominantBaseline] ?? 0) * parseFloat(style.fontSize);
  const place = {
    x: Number(text.getAttribute('x')),
    y: Number(text.getAttribute('y')) + shift,
    transform: transformOf(matrix),
    'text-anchor': style.textAnchor,
  };
  const content = escapeXml(text.textContent.trim());
  return svgElement('text', { ...place, ...fontOf(style), ...paint }, content);
}

function transformOf({ a, b, c, d, e, f, isIdentity }: DOMMatrix): string | undefined {
  const numbers = [a, b, c, d, e, f].map((value) => Number(value.toFixed(3)));
  return isIdentity ? undefined : `matrix(${numbers.join(' ')})`;
}
