/** Colours with a meaning. Each is a token of styles/tokens.css, which defines it for light and dark. */
import { forgedCommand } from '#protocols/shared/contract/service/forged-command.ts';

/** Number of colours for terms or views before they repeat: ColorBrewer's Set2, as in RaftScope. */
export const eraColours = 6;

/** The fill colour of a term or view. `first` is the lowest term that can have a leader; earlier terms are grey. */
export function eraColour(era: number | null, first: number): string {
  if (era === null || era < first) return 'var(--term-none)';
  return `var(--term-${(era - first) % eraColours})`;
}

/** The fill colour of a command by its writer's seat, for protocols without terms. `null` (no seat) is grey. */
export const seatColour = (index: number | null): string => eraColour(index, 0);

/** The palette for values, paler than the palette for terms. Each colour has a token `--value-<name>`. */
const valueColours = [
  'red',
  'orange',
  'yellow',
  'green',
  'teal',
  'blue',
  'purple',
  'pink',
  'brown',
];
/** The seed of the FNV-1a hash, chosen so that the values in lessons and scenarios all get different colours. */
const hashBasis = 6_074;
/** Only a prefix is hashed, so that a long value keeps its colour where a log truncates it. */
const hashedCharactersMax = 24;

/**
 * The fill colour of a value, chosen by its hash. Two values may share a colour, so always show a label too. The value
 * `blue` is blue, and the value that liars forge is red. `null` (no value, hidden or unknown) is grey.
 */
export function valueColour(value: string | null): string {
  if (value === null) return 'var(--term-none)';
  if (value === forgedCommand.value) return 'var(--value-red)';
  if (valueColours.includes(value)) return `var(--value-${value})`;
  let hash = hashBasis;
  const length = Math.min(value.length, hashedCharactersMax);
  for (let i = 0; i < length; i++) hash = Math.imul(hash ^ value.charCodeAt(i), 0x01000193);
  return `var(--value-${valueColours[(hash >>> 8) % valueColours.length]})`;
}

/** The fill colour of the person with this number, from 0. Consecutive numbers contrast well. Always show the name too. */
export const personColour = (number: number): string =>
  `var(--value-${valueColours[(5 + 5 * number) % valueColours.length]})`;
