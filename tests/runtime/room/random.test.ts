/** Random orders, codes and numbers. */
import { describe, expect, test } from 'vitest';
import { shuffledCopy, generateRoomCode, randomBelowOf } from '#runtime/room/random.ts';
import { parseRoomCode } from '#signaling/rules/messages.ts';
import { browserThreadPlatform } from '#runtime/platform/browser-thread.ts';

const randomBelow = randomBelowOf(browserThreadPlatform);

/** All sequences of random choices for a draw of `n`: one of `n`, one of `n - 1`, … one of 2. */
function choicesOf(n: number): number[][] {
  if (n < 2) return [[]];
  const rest = choicesOf(n - 1);
  return Array.from({ length: n }, (_, first) => rest.map((more) => [first, ...more])).flat();
}

function replay(choices: readonly number[]): (n: number) => number {
  let next = 0;
  return (n) => {
    const choice = choices[next++];
    if (choice === undefined || choice >= n) throw new Error(`${choice} is no choice below ${n}`);
    return choice;
  };
}

describe('the draw', () => {
  test('produces each order by exactly one sequence of choices, so all are equally likely', () => {
    const members = ['Ana', 'Ben', 'Cleo', 'Dan', 'Eva'];
    const all = choicesOf(members.length);
    expect(all).toHaveLength(120);
    const orders = all.map((choices) => shuffledCopy(members, replay(choices)).join());
    expect(new Set(orders).size).toBe(120);
  });

  test('draws codes that can be typed, from the whole alphabet', () => {
    const codes = Array.from({ length: 500 }, () => generateRoomCode(randomBelow));
    expect(codes.filter((code) => parseRoomCode(code) !== code)).toEqual([]);
    expect(new Set(codes.join('')).size).toBe(30);
    // One in 5,800 draws of 500 codes has a code twice.
    expect(new Set(codes).size).toBeGreaterThan(codes.length - 3);
  });
});

describe('a number below another', () => {
  test('is drawn again if the word would favour small numbers', () => {
    const words = [2 ** 32 - 1, 2 ** 32 - 2, 7];
    const below = randomBelowOf({
      randomBytes: () => new Uint8Array(Uint32Array.of(words.shift() ?? 0).buffer),
    });
    // 2³² is 1 modulo 5, so the highest word is one too many.
    expect(below(5)).toBe((2 ** 32 - 2) % 5);
    expect(below(5)).toBe(7 % 5);
  });
});
