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
const tokenOf = (name: string): string => `var(--value-${name})`;
/** The sample words of `lunch`, and the word that liars forge. No other word shares the colour of one by chance. */
const coloursOfWords = new Map([
  ['pizza', 'orange'],
  ['soup', 'blue'],
  ['rice', 'green'],
  ['salad', 'teal'],
  ['pasta', 'pink'],
  ['curry', 'brown'],
  ['sushi', 'purple'],
  ['tacos', 'yellow'],
  [forgedCommand.value, 'red'],
  ...valueColours.map((name) => [name, name] as const),
]);
/** The stronger colours of all other values. */
const otherColours = ['olive', 'magenta', 'azure', 'emerald', 'amber', 'violet'].map(tokenOf);
/** The seed of the FNV-1a hash, chosen so that the values in lessons and scenarios get different colours. */
const hashBasis = 6_074;
/** Only a prefix is hashed, so that a long value keeps its colour where a log truncates it. */
const hashedCharactersMax = 24;

/** The colour of no value, or of one that is hidden or unknown. */
export const noValueColour = 'var(--term-none)';

/**
 * The fill colour of a value by itself. The value `blue` is blue. Two values may share a colour, so a picture with
 * several uses {@link distinctValueColoursOf}.
 */
export function valueColour(value: string | null): string {
  if (value === null) return noValueColour;
  const named = coloursOfWords.get(value);
  if (named) return tokenOf(named);
  let hash = hashBasis;
  const length = Math.min(value.length, hashedCharactersMax);
  for (let i = 0; i < length; i++) hash = Math.imul(hash ^ value.charCodeAt(i), 0x01000193);
  return otherColours[(hash >>> 8) % otherColours.length] as string;
}

/**
 * The colours of values that stand in one picture. If two would share a colour, the earlier keeps it, and the later gets
 * one that no value here has. With more values than colours, some share one, so always show a label too.
 */
export function distinctValueColoursOf(values: readonly string[]): ReadonlyMap<string, string> {
  const own = values.map(valueColour);
  const free = [...otherColours, ...valueColours.map(tokenOf)].filter((one) => !own.includes(one));
  const colours = new Map<string, string>();
  for (const value of new Set(values)) {
    const colour = valueColour(value);
    const isTaken = [...colours.values()].includes(colour);
    colours.set(value, (isTaken && free.shift()) || colour);
  }
  return colours;
}

/** The fill colour of the person with this number, from 0. Consecutive numbers contrast well. Always show the name too. */
export const personColour = (number: number): string =>
  tokenOf(valueColours[(5 + 5 * number) % valueColours.length] as string);
