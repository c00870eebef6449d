/** Whom a room calls when a script with a thousand keys stands in the line. */
import { expect, test } from 'vitest';
import { chooseSubstitutes, type UncalledGuest } from '#runtime/room/entry/substitutes.ts';
import { replicaIdOfNumber } from '#runtime/simulator/machine.ts';

const ben = replicaIdOfNumber(5_000);
type Moments = Pick<UncalledGuest, 'since' | 'handSince'>;

/** The substitutes for three seats, in the order of a line that has Ben and a thousand keys. */
function call(
  keyAt: (i: number) => Moments,
  his: Moments & Partial<UncalledGuest>,
  silentShare = 0,
) {
  const keys = Array.from({ length: 1_000 }, (_, i) => ({ id: replicaIdOfNumber(i), ...keyAt(i) }));
  const waiting = [...keys, { id: ben, ...his }]
    .map((guest) => ({ hasLinked: false, ...guest }))
    .toSorted((a, b) => (a.handSince ?? a.since) - (b.handSince ?? b.since));
  return chooseSubstitutes({ waiting, freeSeats: 3, count: 9, silentShare });
}

/** A key comes every 50 ms. */
const atOnce = (i: number): Moments => ({ since: 50 * i, handSince: 60_000 + i });
const onEntry = (i: number): Moments => ({ since: 50 * i, handSince: 50 * i });
const withPause = (i: number): Moments => onEntry(i < 500 ? i : i + 30);

test.each([
  [
    'came before them, and raised his hand after them',
    atOnce,
    { since: -1_000, handSince: 62_000 },
  ],
  ['came among them, and raised his hand after them', atOnce, { since: 25_000, handSince: 62_000 }],
  [
    'came before them, and raised his hand among them',
    onEntry,
    { since: -1_000, handSince: 25_000 },
  ],
  ['did both in a pause of the script', withPause, { since: 25_500, handSince: 26_000 }],
  [
    'did both among them, and has linked before',
    onEntry,
    { since: 25_000, handSince: 25_000, hasLinked: true },
  ],
])('Ben is called if he %s', (_, keyAt, his) => {
  const called = call(keyAt, his);
  expect(called).toContain(ben);
  expect(called).toHaveLength(9);
});

test('raised hands come first, but do not take the share of the others', () => {
  const his = { since: -1_000, handSince: null };
  expect([0, 1 / 3].map((share) => call(atOnce, his, share).includes(ben))).toEqual([false, true]);
});
