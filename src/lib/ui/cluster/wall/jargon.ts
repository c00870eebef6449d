/** Words that a wall uses only after the running lesson has said them. */

export const jargonWords = [
  'term',
  'view',
  'ballot',
  'epoch',
  'height',
  'round',
  'phase',
  'instance',
  'slot',
  'entry',
  'no-op',
] as const;
export type JargonWord = (typeof jargonWords)[number];

/** The words of {@link jargonWords} in `text`, also in the plural. */
export const jargonWordsIn = (text: string): JargonWord[] =>
  jargonWords.filter((word) => new RegExp(`\\b${word}s?\\b`, 'i').test(text));
