/** Words that a wall uses only after the running lesson has said them. */

export const jargon = [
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
export type Jargon = (typeof jargon)[number];

/** The words of {@link jargon} in `text`, also in the plural. */
export const jargonIn = (text: string): Jargon[] =>
  jargon.filter((word) => new RegExp(`\\b${word}s?\\b`, 'i').test(text));
