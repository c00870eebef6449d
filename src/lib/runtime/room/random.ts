/** Draws numbers, orders and room codes that no guest can predict. Pure: randomness is passed in. */
import { roomCodeAlphabet, roomCodeLength } from '#signaling/rules/messages.ts';
import type { Platform } from '#runtime/platform/platform.ts';

/** A whole number in [0, `n`), uniformly distributed. */
export type RandomBelow = (n: number) => number;

const words = 2 ** 32;

/** An unpredictable {@link RandomBelow}. It uses rejection sampling to avoid modulo bias. */
export const randomBelowOf =
  ({ randomBytes }: Pick<Platform, 'randomBytes'>): RandomBelow =>
  (n) => {
    const usable = words - (words % n);
    for (;;) {
      const [word = 0] = new Uint32Array(randomBytes(4).buffer);
      if (word < usable) return word % n;
    }
  };

/** Returns the items in a uniformly random order (Fisher–Yates shuffle). */
export function shuffledCopy<T>(items: readonly T[], below: RandomBelow): T[] {
  const order = [...items];
  for (let last = order.length - 1; last > 0; last--) {
    const other = below(last + 1);
    [order[last], order[other]] = [order[other] as T, order[last] as T];
  }
  return order;
}

/** An unpredictable code for a room that nobody has opened yet: about 29 bits. */
export function generateRoomCode(below: RandomBelow): string {
  return Array.from(
    { length: roomCodeLength },
    () => roomCodeAlphabet[below(roomCodeAlphabet.length)],
  ).join('');
}
