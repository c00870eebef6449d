/**
 * How much room the parts of a scene need, in em of their own type. Fitted.svelte turns that into the largest type that
 * fits. The sizes are estimates from the data, so a scene needs no script: it also goes into a saved file.
 */
import type { SceneCell, SceneCellState } from '#runtime/hall/cluster-scene.ts';
import type { IconName } from '#ui/base/kit/graphics/icons.ts';
import { textWidthOf } from '#ui/base/kit/text/text-width.ts';
import type { Size } from '#ui/cluster/stage/ring/geometry.ts';

/** A part that can also break into several lines has that size too. */
export interface FittedSize extends Size {
  readonly wrapped?: Size;
}

export const lineHeight = 1.15;
/** A longer name gets smaller type, and at last an ellipsis. */
export const nameWidthMax = 5;

export const discDiameter = 2.1;
/** From the centre of a circle to the top of its crown. */
export const crownHeight = 2.1;

export const cellIcons: Partial<Record<SceneCellState, IconName>> = {
  done: 'check',
  waits: 'clock',
  locked: 'lock',
  leads: 'crown',
  sent: 'letter',
  fault: 'close',
};

/** The border and padding of a cell, on both sides together; and its icon. */
const cellFrame: Size = { width: 0.7, height: 0.45 };
const iconWidth = 0.95;
/** The type of a cell's `note`, and of other small words. */
export const smallType = 0.8;

export const sum = (amounts: readonly number[]): number =>
  amounts.reduce((all, amount) => all + amount, 0);
export const largest = (amounts: readonly number[]): number => Math.max(0, ...amounts);

/** `text`, wrapped at its spaces to about `widthMax`. A longer word makes it wider. */
export function textSizeOf(text: string, widthMax = Infinity): Size {
  const lines: string[] = [];
  for (const word of text.split(' ').filter(Boolean)) {
    const longer = `${lines.at(-1)} ${word}`;
    if (lines.length > 0 && textWidthOf(longer) <= widthMax) lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  return { width: largest(lines.map(textWidthOf)), height: lineHeight * lines.length };
}

export function cellSizeOf(
  { text, state, was = '', note = '' }: SceneCell,
  widthMax = Infinity,
): Size {
  const icon = cellIcons[state] ? iconWidth : 0;
  const room = widthMax - cellFrame.width;
  const main = textSizeOf(text, room - icon);
  const before = textSizeOf(was, room);
  const below = textSizeOf(note, room / smallType);
  return {
    width: cellFrame.width + Math.max(icon + main.width, before.width, smallType * below.width),
    height:
      cellFrame.height +
      before.height +
      Math.max(lineHeight, main.height) +
      smallType * below.height,
  };
}

/** The type of a name, so that a long one does not make the whole picture small. */
export const nameTypeOf = (name: string): number =>
  Math.max(0.75, Math.min(1, nameWidthMax / (textWidthOf(name) + 0.6)));

export const nameWidthOf = (name: string): number =>
  Math.min(nameWidthMax, textWidthOf(name) + 0.6);

/** With the gap below it; 0 without a title. */
export const titleHeightOf = (title: string): number => (title === '' ? 0 : lineHeight + 0.35);
