/** How many votes there are, and how many a quorum needs. */

export interface VoteTally {
  readonly have: number;
  readonly needed: number;
  /** The tally in words: `2 of 3, one more`. */
  readonly text: string;
}

const small = [
  'no',
  'one',
  'two',
  'three',
  'four',
  'five',
  'six',
  'seven',
  'eight',
  'nine',
] as const;

const inWords = (count: number): string => small[count] ?? `${count}`;

/** Builds a tally: `2 of 3, one more` or `4, 3 needed`. If the vote `isOver`, missing votes are not mentioned. */
export function voteTallyOf(have: number, needed: number, isOver = false): VoteTally {
  const missing = needed - have;
  if (missing < 0) return { have, needed, text: `${have}, ${needed} needed` };
  const rest = missing > 0 && !isOver ? `, ${inWords(missing)} more` : '';
  return { have, needed, text: `${have} of ${needed}${rest}` };
}
