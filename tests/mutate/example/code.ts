/** Code to be changed by `mutate.test.ts`. Each line meets another fate. */
export const names = ['first'];
export const isAdult = (age: number): boolean => age >= 18;
export const unused = (a: number): number => -a;
export const sentence = 'Nobody tests these words.';

export function countTo(last: number): number {
  let count = 0;
  while (count !== last) count++;
  return count;
}

export const twice = (a: number): number => 2 * a;
