/**
 * Draws an element as an SVG file of plain shapes and text on white, which slide programs can show. It reads only the layout and
 * the computed styles, so nothing that the eye cannot see reaches the file.
 *
 * It knows the CSS that our drawings use: backgrounds, stripes, borders, outlines, opacity, `saturate`, clipping,
 * `z-index`, and inline SVG. It leaves out shadows, other gradients, pseudo-elements, and the rotation of HTML.
 */
import { boxMarkup } from './boxes.ts';
import {
  escapeXml,
  fontOf,
  hasArea,
  intersectionOf,
  paintOf,
  rectAttributes,
  rounded,
  svgElement,
  type Edges,
} from './markup.ts';
import { inlineSvgMarkup } from './shapes.ts';
import { linesOf, type TextContext, type TextLine } from './text-lines.ts';

export interface SvgFile {
  readonly markup: string;
  /** The size at which programs show the file, in px. */
  readonly width: number;
  readonly height: number;
}

interface Context extends TextContext {
  /** Higher layers cover lower ones. A positioned element lies between the `z-index` 0 and 1. */
  readonly layer: number;
}

/**
 * @param root must be laid out, and have one font family
 * @param scale the file's pixels for each CSS pixel
 */
export function elementToSvg(root: HTMLElement, title: string, scale: number): SvgFile {
  const box = root.getBoundingClientRect();
  const painter = new Painter();
  const plain = { opacity: 1, saturation: 1, isStruckOut: false, layer: 0 };
  painter.draw(root, { ...plain, clip: box, block: root });
  const size = { width: Math.round(box.width * scale), height: Math.round(box.height * scale) };
  const attributes = {
    xmlns: 'http://www.w3.org/2000/svg',
    ...size,
    viewBox: `0 0 ${rounded(size.width / scale)} ${rounded(size.height / scale)}`,
    'font-family': getComputedStyle(root).fontFamily.replaceAll('"', "'"),
    'text-rendering': 'geometricPrecision',
  };
  const transform = `translate(${rounded(-box.x)} ${rounded(-box.y)})`;
  const content = [
    svgElement('title', {}, escapeXml(title)),
    // It is larger than the file, because rounding would leave a transparent edge.
    svgElement('rect', {
      x: -1,
      y: -1,
      width: box.width + 2,
      height: box.height + 2,
      fill: '#fff',
    }),
    svgElement('g', { transform }, painter.markup),
  ];
  const svg = svgElement('svg', attributes, content.join('\n'));
  return { markup: `<?xml version="1.0" encoding="UTF-8"?>\n${svg}\n`, ...size };
}

class Painter {
  readonly #parts: { readonly layer: number; readonly content: string | TextLine }[] = [];
  #lastLine: TextLine | undefined;

  get markup(): string {
    const parts = this.#parts.toSorted((a, b) => a.layer - b.layer);
    return parts.map(({ content }) => content.toString()).join('\n');
  }

  draw(element: Element, outer: Context): void {
    const style = getComputedStyle(element);
    // Text for screen readers is clipped to nothing.
    if (style.display === 'none' || style.clipPath === 'inset(50%)') return;
    const box = element.getBoundingClientRect();
    const context = contextOf(element, style, outer);
    if (element instanceof HTMLSelectElement) return this.#drawChoice(element, context);
    if (hasArea(box)) this.#add(boxMarkup(box, style, context), box, context);
    const inner = style.overflow === 'visible' ? context : clippedTo(box, context);
    if (!hasArea(inner.clip)) return;
    if (element instanceof SVGSVGElement) {
      const { x, y, width, height } = element.getBBox();
      const reach = new DOMRect(box.x + x, box.y + y, width, height);
      const markup = inlineSvgMarkup(element, box, inner);
      return this.#add(markup, element.hasAttribute('viewBox') ? box : reach, inner);
    }
    for (const child of element.childNodes) {
      if (child instanceof Element) this.draw(child, inner);
      if (child instanceof Text) this.#drawText(child, inner);
    }
  }

  #drawText(node: Text, context: Context): void {
    if (node.data.trim() === '') return;
    for (const line of linesOf(node, context, this.#lastLine)) {
      // Text lies above the backgrounds of its layer, also above later ones.
      this.#parts.push({ layer: context.layer + 0.1, content: line });
      this.#lastLine = line;
    }
  }

  /** A list to choose from is no control in a file, so only its choice is written. */
  #drawChoice(select: HTMLSelectElement, context: Context): void {
    const box = select.getBoundingClientRect();
    const style = getComputedStyle(select);
    const y = box.y + box.height / 2 + 0.35 * parseFloat(style.fontSize);
    const look = { ...fontOf(style), ...paintOf('fill', style.color, context) };
    const place = { x: box.x + box.width / 2, y, 'text-anchor': 'middle' };
    const choice = escapeXml(select.selectedOptions[0]?.text ?? '');
    this.#add(svgElement('text', { ...place, ...look }, choice), box, context);
  }

  /** Adds `markup`, which covers `reach`. It gets a clipping path only if it needs one. */
  #add(markup: string, reach: Edges, { layer, clip }: Context): void {
    if (markup === '') return;
    const overhang = Math.max(
      clip.left - reach.left,
      clip.top - reach.top,
      reach.right - clip.right,
      reach.bottom - clip.bottom,
    );
    if (overhang < 1) return void this.#parts.push({ layer, content: markup });
    const id = `clip${this.#parts.length}`;
    const path = svgElement('clipPath', { id }, svgElement('rect', rectAttributes(clip)));
    const group = svgElement('g', { 'clip-path': `url(#${id})` }, markup);
    this.#parts.push({ layer, content: path + group });
  }
}

function contextOf(element: Element, style: CSSStyleDeclaration, outer: Context): Context {
  const [, saturation = 1] = /saturate\((.*?)\)/.exec(style.filter) ?? [];
  const layer = style.position === 'static' ? 0 : Number(style.zIndex) || 0.5;
  return {
    clip: outer.clip,
    opacity: outer.opacity * Number(style.opacity),
    saturation: outer.saturation * Number(saturation),
    isStruckOut: outer.isStruckOut || style.textDecorationLine.includes('line-through'),
    block: ['inline', 'contents'].includes(style.display) ? outer.block : element,
    layer: Math.max(outer.layer, layer),
  };
}

const clippedTo = (box: Edges, context: Context): Context => ({
  ...context,
  clip: intersectionOf(context.clip, box),
});
