/** Colours with a meaning. Each is a token of styles/tokens.css, which defines it for light and dark. */
import { forgedCommand } from '#protocols/shared/contract/service/forged-command.ts';

/** Number of colours for terms or views before they repeat: ColorBrewer's Set2, as in RaftScope. */
export const eraColours = 6;

/** The fill of a term or view. `first` is the first that can have a leader; earlier ones have no colour. */
export function eraColour(era: number | null, first: number): string {
  if (era === null || era < first) return 'var(--term-none)';
  return `var(--term-${(era - first) % eraColours})`;
}

/** The fill of what the person at a seat wrote, where there are no terms. `null` is grey: the writer has no seat. */
export const seatColour = (index: number | null): string => eraColour(index, 0);

/** Paler than those of terms. Each has a token `--value-<name>`. */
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
/** With this start of the hash (FNV-1a), the values of lessons and scenarios all get different colours. */
const hashBasis = 6_074;
/** A log shortens a long value, and the state does not. */
const hashedCharactersMax = 24;

/**
 * The fill of a value. It depends on nothing else, so two values may share one: a word must always stand beside it.
 * The value `blue` is blue, and the one that liars invent is red. `null` is grey: no value, or one that is hidden or not known.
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

/** The fill of the person with this number, from 0. Neighbours differ much, and a name must always stand on it. */
export const personColour = (number: number): string =>
  `var(--value-${valueColours[(5 + 5 * number) % valueColours.length]})`;
