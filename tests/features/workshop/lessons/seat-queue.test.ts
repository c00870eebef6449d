/** Who gets the seats of the next lesson. */
import { expect, test } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import {
  seatQueueOf,
  withSeatOffers,
  type SeatHistory,
} from '#features/workshop/lessons/roles/seat-queue.ts';
import { replicaIdOfNumber } from '#runtime/simulator/machine.ts';

const people = (count: number): MemberId[] =>
  Array.from({ length: count }, (_, i) => replicaIdOfNumber(i));

/** The players of so many lessons in a room without a hall. */
function play(members: readonly MemberId[], seats: number, lessons: number): SeatHistory {
  let history: SeatHistory = [];
  for (let i = 0; i < lessons; i++) {
    const queue = seatQueueOf({ members, guests: [], history, random: () => 0.5 });
    history = withSeatOffers(history, queue.slice(0, seats));
  }
  return history;
}

test('in eight lessons, each of forty people gets a seat', () => {
  expect(new Set(play(people(40), 5, 8).flat()).size).toBe(40);
});

test('if all have seats, the role that acts first goes round', () => {
  const [ana, ben, cleo] = people(3);
  expect(play(people(3), 5, 4).map(([first]) => first)).toEqual([ana, ben, cleo, ana]);
});

test('a latecomer is next', () => {
  const history = play(people(4), 4, 2);
  const [first] = seatQueueOf({ members: people(5), guests: [], history, random: () => 0.5 });
  expect(first).toBe(replicaIdOfNumber(4));
});

test('raised hands come first, and nobody has a second turn before others like them had one', () => {
  const ids = people(9);
  const hands = [null, null, 30, 10, 20, null, null];
  const queue = seatQueueOf({
    members: ids.slice(7),
    guests: hands.map((handSince, i) => ({ id: replicaIdOfNumber(i), handSince })),
    history: [[3, 5, 7].map((i) => replicaIdOfNumber(i))],
    random: () => 0.5,
  });
  expect(queue.map((id) => ids.indexOf(id))).toEqual([4, 2, 3, 8, 0, 1, 6, 7, 5]);
});
