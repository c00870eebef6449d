/**
 * Values that a picture must tell apart, such as two proposals for one slot. Each gets a colour and a short name. The
 * colour follows from the value alone, unless another value in the picture has it. So all pictures and screens agree.
 */
import { commandFieldValue, fieldsOf } from '#protocols/shared/contract/service/commands.ts';
import type { BatchSummary } from '#protocols/shared/contract/display/summary.ts';
import {
  distinctValueColoursOf,
  noValueColour,
  valueColour,
} from '#ui/base/kit/graphics/colours.ts';
import { batchText } from './batch-text.ts';
import { hiddenTextPlaceholder } from '#runtime/room/moderation/text-tags.ts';
import { sanitizeInline } from '#protocols/shared/contract/display/words.ts';

export interface ValueLabel {
  /** A short word such as `pizza`, or the value's letter if no short word is unique. It is never truncated. */
  readonly name: string;
  /** A one-letter name, for places that are too narrow for a word. */
  readonly letter: string;
  /** A summary of the value's commands, for the legend that explains its letter. */
  readonly text: string;
  readonly colour: string;
}

export interface ValueLabelOptions {
  /** The length of the longest word that fits. */
  readonly charactersMax: number;
  /** The word for a batch without commands. */
  readonly empty: string;
}

/** The colour of a value that has passed the filter of untrusted text. Hidden ones are grey. */
export const filteredValueColour = (value: string | null): string =>
  valueColour(value?.includes(hiddenTextPlaceholder) ? null : value);

/**
 * Like {@link filteredValueColour}, for values that stand in one picture and must differ. The value with the most copies
 * keeps its colour, so that a false report cannot change the colour of the others (T4).
 * @param copies the value of each replica; `others` are in the picture too
 */
export function paletteOf(
  copies: readonly (string | null)[],
  others: readonly (string | null)[] = [],
): (value: string | null) => string {
  const countOf = (value: string): number => copies.filter((copy) => copy === value).length;
  const colours = distinctValueColoursOf(
    [...new Set([...copies, ...others])]
      .flatMap((value) => (value === null || value.includes(hiddenTextPlaceholder) ? [] : value))
      .sort((a, b) => countOf(b) - countOf(a) || (a < b ? -1 : 1)),
  );
  return (value) => (value !== null && colours.get(value)) || noValueColour;
}

const alphabet = Array.from({ length: 26 }, (_, i) => String.fromCharCode(65 + i));

/**
 * Returns one label for each batch, in the same order.
 * @param batches distinct values that have passed the text filter; `null` for a batch with unknown commands
 */
export function valueLabelsOf(
  batches: readonly (BatchSummary | null)[],
  { charactersMax, empty }: ValueLabelOptions,
): ValueLabel[] {
  const words = batches.map((batch) => (batch ? wordFor(batch, empty) : ''));
  // Skip letters that are also values, so that the value “B” is not confused with another value labelled B.
  const letters = alphabet.filter((letter) => !words.includes(letter));
  const values = batches.map((batch) => batch && colouredValueIn(batch));
  const colourOf = paletteOf(values);
  return batches.map((batch, i) => {
    const word = words[i] ?? '';
    const letter = letters[i] ?? `#${i + 1}`;
    const isUnique = words.indexOf(word) === words.lastIndexOf(word);
    // The value "nil" gets a letter, because it would look like a nil vote.
    const isPlain =
      isUnique && word.trim() !== '' && word.length <= charactersMax && word !== 'nil';
    return {
      name: isPlain ? word : letter,
      letter,
      text: batch ? batchText(batch) || 'no command' : 'commands unknown',
      colour: colourOf(values[i] ?? null),
    };
  });
}

/**
 * The text that determines a batch's colour: the value that its first command writes, or else that command's text.
 * `null` for an empty batch.
 */
export function colouredValueIn({ command }: BatchSummary): string | null {
  if (!command) return null;
  const writes = fieldsOf(command.op).some(({ name }) => name === 'value');
  return writes ? String(commandFieldValue(command, 'value')) : batchText({ command });
}

/** A short label for a batch: `soup` for `put lunch = soup`, or `soup +2` if two more commands follow. */
function wordFor(batch: BatchSummary, empty: string): string {
  const word = sanitizeInline(colouredValueIn(batch) ?? batch.label ?? empty);
  return batch.more ? `${word} +${batch.more}` : word;
}
