/** Who gets the seats of the next lesson. */
import { expect, test } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { nextForSeats, withTurn, type Turns } from '#features/workshop/lessons/roles/turns.ts';
import { replicaNumbered } from '#runtime/simulator/machine.ts';

const people = (count: number): MemberId[] =>
  Array.from({ length: count }, (_, i) => replicaNumbered(i));

/** The players of so many lessons in a room without a hall. */
function play(members: readonly MemberId[], seats: number, lessons: number): Turns {
  let turns: Turns = [];
  for (let i = 0; i < lessons; i++) {
    const queue = nextForSeats({ members, guests: [], turns, random: () => 0.5 });
    turns = withTurn(turns, queue.slice(0, seats));
  }
  return turns;
}

test('in eight lessons, each of forty people gets a seat', () => {
  expect(new Set(play(people(40), 5, 8).flat()).size).toBe(40);
});

test('if all have seats, the role that acts first goes round', () => {
  const [ana, ben, cleo] = people(3);
  expect(play(people(3), 5, 4).map(([first]) => first)).toEqual([ana, ben, cleo, ana]);
});

test('a latecomer is next', () => {
  const turns = play(people(4), 4, 2);
  const [first] = nextForSeats({ members: people(5), guests: [], turns, random: () => 0.5 });
  expect(first).toBe(replicaNumbered(4));
});

test('raised hands come first, and nobody has a second turn before others like them had one', () => {
  const ids = people(9);
  const hands = [null, null, 30, 10, 20, null, null];
  const queue = nextForSeats({
    members: ids.slice(7),
    guests: hands.map((handSince, i) => ({ id: replicaNumbered(i), handSince })),
    turns: [[3, 5, 7].map((i) => replicaNumbered(i))],
    random: () => 0.5,
  });
  expect(queue.map((id) => ids.indexOf(id))).toEqual([4, 2, 3, 8, 0, 1, 6, 7, 5]);
});
