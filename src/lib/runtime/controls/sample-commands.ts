/** The sample keys and values for automatic writes, in the simulator and in a room. */

/** The sample keys and values. Few keys keep the state small, and eight values each avoid repeats in a visible log. */
export const sampleMenu = [
  { key: 'lunch', values: ['pizza', 'soup', 'rice', 'salad', 'pasta', 'curry', 'sushi', 'tacos'] },
  { key: 'drink', values: ['tea', 'juice', 'water', 'milk', 'coffee', 'cocoa', 'soda', 'lassi'] },
  {
    key: 'cake',
    values: ['plum', 'lemon', 'honey', 'cheese', 'carrot', 'nut', 'cherry', 'ginger'],
  },
  { key: 'fruit', values: ['pear', 'mango', 'apple', 'melon', 'fig', 'kiwi', 'peach', 'lime'] },
] as const;

export type SampleItem = (typeof sampleMenu)[number];

export const sampleKeys = sampleMenu.map(({ key }) => key);

const sampleTexts = new Set<string>(sampleMenu.flatMap(({ key, values }) => [key, ...values]));

/** Whether `text` is a sample key or value. Such a text is safe to show, even if a user wrote it. */
export const isSampleText = (text: string): boolean => sampleTexts.has(text);
