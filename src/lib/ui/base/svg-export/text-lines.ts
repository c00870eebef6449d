/**
 * Turns HTML text into lines of SVG text, where the browser has laid it out. A line is one element, also across several
 * nodes, so that its words cannot overlap in a wider font.
 */
import { graphemesOf } from '#signaling/rules/names.ts';
import {
  escapeXml,
  fontOf,
  paintOf,
  svgElement,
  type Edges,
  type PaintEffects,
  type SvgAttributes,
} from './markup.ts';

/** The share of a font's height that lies above its baseline, in Arial and its substitutes. */
const ascentShare = 0.81;
/** Lengths that differ by less than this count as equal, in px. */
const tolerancePx = 1.5;

/** Whether the text runs upwards, as a name does above a narrow column. We have no other vertical text. */
const isUpright = ({ writingMode }: CSSStyleDeclaration): boolean =>
  writingMode !== 'horizontal-tb';

/** A word, or one character of a word that is broken or cut. */
interface Piece {
  readonly text: string;
  readonly box: DOMRect;
}

export class TextLine {
  /** The element whose line this is. */
  readonly block: Element;
  readonly #spans: { text: string; readonly look: SvgAttributes }[] = [];
  readonly #isUpright: boolean;
  #edges: Edges;

  constructor(block: Element, first: Edges) {
    this.block = block;
    this.#isUpright = isUpright(getComputedStyle(block));
    this.#edges = first;
  }

  /** Whether `box` is next to this line. It may be on either side, because some scripts run from right to left. */
  isContinuedBy(box: Edges, fontSize: number): boolean {
    const [along, across] = this.#gapsTo(box);
    return along < 0.5 * fontSize && across < -0.5 * fontSize;
  }

  append({ text, box }: Piece, look: SvgAttributes): void {
    const last = this.#spans.at(-1);
    const spaced = last && this.#gapsTo(box)[0] > tolerancePx ? ` ${text}` : text;
    if (last && JSON.stringify(last.look) === JSON.stringify(look)) last.text += spaced;
    else this.#spans.push({ text: spaced, look });
    const { left, top, right, bottom } = this.#edges;
    this.#edges = {
      left: Math.min(left, box.left),
      top: Math.min(top, box.top),
      right: Math.max(right, box.right),
      bottom: Math.max(bottom, box.bottom),
    };
  }

  /** Ends the line with an ellipsis, which is about as wide as the two characters that it replaces. */
  cutOff(): void {
    const last = this.#spans.at(-1);
    if (!last || last.text.endsWith('…')) return;
    const characters = graphemesOf(last.text);
    last.text = `${characters.slice(0, Math.max(1, characters.length - 2)).join('')}…`;
  }

  toString(): string {
    const { left, top, right, bottom } = this.#edges;
    const anchor = this.#isUpright ? 'start' : anchorOf(this.#edges, this.block);
    const x = { start: left, middle: (left + right) / 2, end: right }[anchor];
    const place = this.#isUpright
      ? { transform: 'rotate(-90)', x: -bottom, y: left + ascentShare * (right - left) }
      : { x, y: top + ascentShare * (bottom - top), 'text-anchor': anchor };
    // Where `textLength` is known, it fits any font into the line's place.
    const textLength = this.#isUpright ? bottom - top : right - left;
    const attributes = { ...place, textLength, lengthAdjust: 'spacingAndGlyphs' };
    const [only, second] = this.#spans;
    if (only && !second)
      return svgElement('text', { ...attributes, ...only.look }, escapeXml(only.text));
    const spans = this.#spans.map(({ text, look }) => svgElement('tspan', look, escapeXml(text)));
    return svgElement('text', { ...attributes, 'xml:space': 'preserve' }, spans.join(''));
  }

  /** The distances to `box` along the line and across it. They are negative where the two overlap. */
  #gapsTo(box: Edges): readonly [along: number, across: number] {
    const { left, top, right, bottom } = this.#edges;
    const horizontal = Math.max(box.left - right, left - box.right);
    const vertical = Math.max(box.top - bottom, top - box.bottom);
    return this.#isUpright ? [vertical, horizontal] : [horizontal, vertical];
  }
}

/** Where a line stays if its font is wider: the first box with room to spare tells how it is aligned. */
function anchorOf(line: Edges, block: Element | null): 'start' | 'middle' | 'end' {
  if (!block) return 'start';
  const { left, right } = block.getBoundingClientRect();
  const before = line.left - left;
  const after = right - line.right;
  if (before + after < tolerancePx) return anchorOf(line, block.parentElement);
  if (Math.abs(before - after) < tolerancePx) return 'middle';
  return after < tolerancePx && getComputedStyle(block).textAlign === 'right' ? 'end' : 'start';
}

export interface TextContext extends PaintEffects {
  /** The nearest ancestor that is not inline. */
  readonly block: Element;
  readonly isStruckOut: boolean;
}

/**
 * Adds the visible part of `node` to the line `last`, or to new lines.
 * @returns the new lines
 */
export function linesOf(node: Text, context: TextContext, last: TextLine | undefined): TextLine[] {
  const style = getComputedStyle(node.parentElement as Element);
  const fill = paintOf('fill', style.color, context);
  if (!fill) return [];
  const decoration = context.isStruckOut ? 'line-through' : undefined;
  const look = { ...fontOf(style), ...fill, 'text-decoration': decoration };
  const lines: TextLine[] = [];
  let line = last?.block === context.block ? last : undefined;
  const isShown = (box: DOMRect): boolean => isInside(box, context.clip, style);
  for (const piece of piecesOf(node, isShown)) {
    if (!isShown(piece.box)) {
      line?.cutOff();
      continue;
    }
    if (!line?.isContinuedBy(piece.box, parseFloat(style.fontSize))) {
      line = new TextLine(context.block, piece.box);
      lines.push(line);
    }
    line.append(piece, look);
  }
  return lines;
}

function piecesOf(node: Text, isWhole: (box: DOMRect) => boolean): Piece[] {
  const range = new Range();
  const boxesOf = (start: number, end: number): DOMRect[] => {
    range.setStart(node, start);
    range.setEnd(node, end);
    return [...range.getClientRects()];
  };
  return [...node.data.matchAll(/\S+/g)].flatMap(({ 0: word, index }) => {
    const [whole, second] = boxesOf(index, index + word.length);
    if (whole && !second && isWhole(whole)) return { text: word, box: whole };
    let end = index;
    return graphemesOf(word).flatMap((text) => {
      end += text.length;
      // Next to a line break, WebKit gives a character a second, empty box on the other line.
      const boxes = boxesOf(end - text.length, end);
      const box = boxes.findLast(({ width, height }) => width * height > 0) ?? boxes.at(-1);
      return box ? { text, box } : [];
    });
  });
}

/** A font's box may be higher than its line, so across the line only its middle must be inside `clip`. */
function isInside(box: DOMRect, clip: Edges, style: CSSStyleDeclaration): boolean {
  const slackX = isUpright(style) ? box.width / 2 : 1;
  const slackY = isUpright(style) ? 1 : box.height / 2;
  return (
    box.left + slackX > clip.left &&
    box.right - slackX < clip.right &&
    box.top + slackY > clip.top &&
    box.bottom - slackY < clip.bottom
  );
}
