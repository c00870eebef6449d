/** Draws the groups of a large room, and the codes of their rooms. Pure: randomness is passed in. */
import { roomCodeAlphabet, roomCodeLength } from '#signaling/rules/messages.ts';
import type { Platform } from '#runtime/platform/platform.ts';

/** A whole number in [0, `n`), uniformly distributed. */
export type RandomBelow = (n: number) => number;

const words = 2 ** 32;

/** Unpredictable. Words beyond the last whole multiple of `n` are drawn again. */
export const randomBelowOf =
  ({ randomBytes }: Pick<Platform, 'randomBytes'>): RandomBelow =>
  (n) => {
    const usable = words - (words % n);
    for (;;) {
      const [word = 0] = new Uint32Array(randomBytes(4).buffer);
      if (word < usable) return word % n;
    }
  };

/** Sizes of the groups: as many as possible with at least `least` members each. They differ by at most one. */
export function groupSizes(members: number, least: number): number[] {
  const groups = Math.max(1, Math.floor(members / least));
  const size = Math.floor(members / groups);
  const larger = members % groups;
  return Array.from({ length: groups }, (_, i) => (i < larger ? size + 1 : size));
}

/** Puts each member into one group; all orders are equally likely (Fisher–Yates shuffle). */
export function randomGroups<T>(members: readonly T[], least: number, below: RandomBelow): T[][] {
  const order = [...members];
  for (let last = order.length - 1; last > 0; last--) {
    const other = below(last + 1);
    [order[last], order[other]] = [order[other] as T, order[last] as T];
  }
  let start = 0;
  return groupSizes(order.length, least).map((size) => order.slice(start, (start += size)));
}

/** An unpredictable code for a room that nobody has opened yet: about 29 bits. */
export function generateRoomCode(below: RandomBelow): string {
  return Array.from(
    { length: roomCodeLength },
    () => roomCodeAlphabet[below(roomCodeAlphabet.length)],
  ).join('');
}
