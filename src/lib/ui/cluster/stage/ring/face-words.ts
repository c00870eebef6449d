/** Fits the words of faces into their circles. */
import { graphemesOf } from '#signaling/rules/names.ts';
import { textWidthOf } from '#ui/base/kit/text/text-width.ts';

/** The smallest radius, in em, at which a sample word fits into the circle. Smaller circles have only the colour. */
export const wordRadiusMin = 1.5;

/** How many em of the smallest text fit into a circle, for each em of its radius. */
const widthPerRadius = 2.2;

function cutToWidth(text: string, width: number): string {
  if (textWidthOf(text) <= width) return text;
  let cut = '';
  for (const letter of graphemesOf(text)) {
    if (cut !== '' && textWidthOf(`${cut}${letter}…`) > width) break;
    cut += letter;
  }
  return `${cut}…`;
}

/**
 * The form of `word` that fits into a circle. If one of the `others` on the stage would look the same, each gets a
 * number, so that they differ also without colour.
 * @param radius in em
 */
export function fittingFaceWordOf(word: string, others: readonly string[], radius: number): string {
  const width = widthPerRadius * radius;
  const formOf = (text: string, room = width) => cutToWidth(text.trim() || '“”', room);
  const alike = [...new Set([word, ...others])].filter((one) => formOf(one) === formOf(word));
  if (alike.length === 1) return formOf(word);
  const number = ` ${alike.sort().indexOf(word) + 1}`;
  return formOf(word, width - textWidthOf(number)) + number;
}
