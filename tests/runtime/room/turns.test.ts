/** Who writes in a turn of a room, and what. */
import { expect, test } from 'vitest';
import { automaticWrite, offeredWords, sampleWords } from '#runtime/controls/sample-commands.ts';
import { writersOfTurn } from '#runtime/room/writing/turns.ts';
import { r } from '../../protocols/fixtures/ids.ts';

test('pairs go round the ring, and a lone replica is no pair', () => {
  const three = [r(0), r(1), r(2)];
  expect([0, 1].map((turn) => writersOfTurn(three, turn, 2))).toEqual([
    [r(0), r(1)],
    [r(2), r(0)],
  ]);
  expect(writersOfTurn([r(0)], 5, 2)).toEqual([r(0)]);
});

test('an automatic write differs from the present word, from the other of its pair, and from the offered words', () => {
  for (const present of [null, ...sampleWords]) {
    for (let turn = 0; turn < 10; turn++) {
      const [first, second] = [turn, turn + 2].map(
        (number) => automaticWrite(number, present).value,
      );
      expect(new Set([present, first, second]).size).toBe(3);
      expect(offeredWords).not.toContain(first);
    }
  }
});
