/** Who writes in a turn of a room, and what. */
import { expect, test } from 'vitest';
import { commandOfTurn, writersOfTurn } from '#runtime/room/writing/turns.ts';
import { r } from '../../protocols/fixtures/ids.ts';

function keysOf(store: Record<string, string>, used: readonly string[] = []) {
  const use = { valueOf: (key: string) => store[key], isUsed: (key: string) => used.includes(key) };
  return [0, 1, 2, 3]
    .map((turn) => commandOfTurn(turn, 0, use))
    .map((one) => 'key' in one && one.key);
}

test('pairs go round the ring, and a lone replica is no pair', () => {
  const three = [r(0), r(1), r(2)];
  expect([0, 1].map((turn) => writersOfTurn(three, turn, 2))).toEqual([
    [r(0), r(1)],
    [r(2), r(0)],
  ]);
  expect(writersOfTurn([r(0)], 5, 2)).toEqual([r(0)]);
});

test('a key gets its next value, and the second writer of a pair takes another', () => {
  const use = { valueOf: () => 'tacos', isUsed: () => false };
  expect([0, 1].map((place) => commandOfTurn(0, place, use))).toEqual([
    { op: 'put', key: 'lunch', value: 'pizza' },
    { op: 'put', key: 'lunch', value: 'pasta' },
  ]);
});

test('keys that people use or have filled are left out, but people cannot take all', () => {
  expect(keysOf({})).toEqual(['lunch', 'drink', 'cake', 'fruit']);
  expect(keysOf({ lunch: 'burger' }, ['cake'])).toEqual(['drink', 'fruit', 'drink', 'fruit']);
  expect(new Set(keysOf({}, ['lunch', 'drink', 'cake', 'fruit']))).toEqual(new Set(['fruit']));
});
