/** What a cluster writes when it writes by itself: in the simulator, and in a room. */

/** Few keys keep the state small. With eight values each, a log on a screen shows no command twice. */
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

/** Whether `text` is a key or a value of the menu. These are our own words, whoever writes them. */
export const isSampleText = (text: string): boolean => sampleTexts.has(text);
