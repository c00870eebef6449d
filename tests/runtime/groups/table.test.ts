/** The draw, and the places of those who come, go or move. */
import { describe, expect, test } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { protocolNamed, roomProtocolNames } from '#protocols/registry.ts';
import { countsToCompare } from '#runtime/groups/experiments/results.ts';
import type { Trial } from '#runtime/hall/experiment-messages.ts';
import { groupLimits } from '#runtime/hall/group-limits.ts';
import { groupSeatsMin, groupSizeOf, groupSizes } from '#runtime/groups/rules.ts';
import { GroupTableEditor, initialGroupTable } from '#runtime/groups/table.ts';
import type { GroupTable } from '#runtime/room/split/table-schema.ts';
import { present } from '../../setup/present.ts';
import { r, roster } from '../../protocols/fixtures/ids.ts';

function gathering(last?: GroupTable) {
  let state = 1;
  const below = (n: number): number => (state = (state * 48_271) % 2_147_483_647) % n;
  const absent = new Set<MemberId>();
  const isPresent = (id: MemberId): boolean => !absent.has(id);
  const table = initialGroupTable({ id: 1, protocol: 'pbft' }, last);
  const broken = new Set<number>();
  const editor = new GroupTableEditor(table, {
    below,
    isPresent,
    isReady: isPresent,
    hasLeft: (id) => absent.has(id),
    isHealthy: ({ number }) => !broken.has(number),
  });
  const group = (number: number) => present(table.groups[number - 1]);
  const member = (number: number, place: number) => present(group(number).members[place]).id;
  const sizes = () => table.groups.map(({ members }) => members.length);
  return { table, editor, absent, broken, group, member, sizes };
}

/** The first of `people` gather at `tables` of these sizes. Then the clusters start. */
function drawn(people: number, tables: readonly number[] = []) {
  const split = gathering();
  const rest = [...roster(people)];
  for (const [i, size] of tables.entries()) {
    for (const [place, id] of rest.splice(0, size).entries())
      split.editor.move(id, place === 0 ? 'new' : i + 1);
  }
  split.editor.start(roster(people));
  return split;
}

describe('the gathering', () => {
  test.each([
    { tables: [3, 6], people: 17, expected: [3, 6, 4, 4] },
    { tables: [2, 5, 1, 1, 2], people: 11, expected: [4, 5, 0, 0, 2] },
    { tables: [2, 3], people: 10, expected: [4, 3, 3] },
  ])('of $tables among $people people gives $expected', ({ tables, people, expected }) => {
    expect(drawn(people, tables).sizes()).toEqual(expected);
  });

  test('costs no moves, and one person cannot use up the numbers', () => {
    const { editor, sizes } = gathering();
    editor.move(r(0), 'new');
    for (let round = 0; round < 100; round++) {
      for (const choice of [1, 'new', 'new'] as const) expect(editor.move(r(1), choice)).toBeNull();
    }
    expect(sizes()).toEqual([1, 1]);
    editor.start(roster(2));
    expect(editor.move(r(1), 'new')).toBe('no new group');
  });

  test('of a later split keeps all groups, also small ones', () => {
    const { editor, sizes } = gathering(drawn(3).table);
    editor.start(roster(3));
    expect(sizes()).toEqual([2, 1]);
  });
});

test('a group that cannot list another former member begins again, and forgets none before', () => {
  const { editor, group } = drawn(6, [3, 3]);
  const { code } = group(1);
  const passThrough = (id: MemberId) => {
    editor.move(id, 1);
    editor.remove(id);
  };
  for (let i = 0; i < groupLimits.formerMax; i++) passThrough(r(100 + i));
  expect([group(1).code, group(1).former[0]]).toEqual([code, r(100)]);
  passThrough(r(99));
  expect(group(1).code).not.toBe(code);
});

describe('an experiment', () => {
  const plan = { protocol: 'raft', experiment: 'raft-liar' } as const;
  const doneWith = (hasEffect: boolean): Trial => ({
    deal: null,
    outcome: { hasEffect, hasFurtherLiars: false },
    lie: null,
  });
  const countsIn = ({ results }: GroupTable) =>
    results.map(({ count }) => `${count.experiment}: ${count.withEffect} of ${count.clusters}`);

  test('keeps its result during a try without one, and a second try replaces the first', () => {
    const { table, editor, group } = drawn(8);
    editor.follow({ ...plan, tries: 1 });
    expect(countsIn(table)).toEqual(['raft-liar: 0 of 0']);
    for (const number of [1, 1, 2]) editor.recordTrial(group(number), doneWith(true));
    editor.follow({ ...plan, tries: 2 });
    expect(countsIn(table)).toEqual(['raft-liar: 2 of 2']);
    expect(countsToCompare(table)).toMatchObject([{ clusters: 0 }]);
    editor.recordTrial(group(1), doneWith(false));
    expect(countsIn(table)).toEqual(['raft-liar: 0 of 1']);
  });

  test('keeps its result through free play, another experiment, a new room and a later split', () => {
    const { table, editor, group } = drawn(8);
    editor.follow({ ...plan, tries: 1 });
    editor.recordTrial(group(1), doneWith(true));
    editor.replaceFirst(group(1));
    editor.recordTrial(group(2), doneWith(true));
    editor.follow({ protocol: 'raft', tries: 1 });
    expect(countsToCompare(table)).toEqual([]);
    editor.follow({ protocol: 'pbft', experiment: 'pbft-liar', tries: 2 });
    expect(countsIn(gathering(table).table)).toEqual(['raft-liar: 2 of 2', 'pbft-liar: 0 of 0']);
  });

  test('begins each try in a new room, with another first member', () => {
    const { editor, group, member } = drawn(8);
    const begin = (tries: number) => {
      editor.follow({ ...plan, tries });
      return [group(1).code, member(1, 0)];
    };
    expect(new Set([1, 2, 3, 4].flatMap(begin)).size).toBe(8);
    expect(begin(5)).toEqual(begin(5));
  });

  test('refuses a move, but not the choice of a latecomer', () => {
    const { editor, member } = drawn(8);
    const mover = member(1, 2);
    editor.follow({ ...plan, tries: 1 });
    expect(editor.move(mover, 2)).toBe('experiment');
    expect(editor.move(r(99), 2)).toBeNull();
    editor.follow({ protocol: 'raft', tries: 1 });
    expect(editor.move(mover, 2)).toBeNull();
  });
});

describe('the draw', () => {
  test.each(roomProtocolNames)('%s can run in a group of any size', (protocol) => {
    expect(groupSeatsMin(protocol)).toBeLessThanOrEqual(groupSizeOf(protocol));
    expect(protocolNamed(protocol).votersMax).toBeGreaterThanOrEqual(groupLimits.seatsMax);
  });

  test('has sizes that follow from the protocol', () => {
    expect(groupSizes(200, 'raft')).toEqual(Array(40).fill(5));
    expect(groupSizes(200, 'pbft')).toEqual(Array(50).fill(4));
    expect([0, 1, 3, 10].map((people) => groupSizes(people, 'pbft'))).toEqual([
      [],
      [1],
      [2, 1],
      [4, 3, 3],
    ]);
    expect(groupSizes(320, 'pbft')).toEqual(Array(64).fill(5));
  });

  test('gives the places to the earliest people', () => {
    const { editor } = drawn(1_500);
    const placed = editor.people.map(({ id }) => id);
    expect(placed.toSorted()).toEqual(roster(448));
    expect(placed).not.toEqual(roster(448));
    expect(editor.addLatecomer(r(2_000))).toBe(false);
  });
});

describe('a latecomer', () => {
  test('joins the group with the fewest people present, but none that all have left', () => {
    const { editor, absent, group, member, sizes } = drawn(12);
    for (const { id } of group(1).members) absent.add(id);
    absent.add(member(3, 1));
    editor.addLatecomer(r(99));
    expect(sizes()).toEqual([4, 4, 5]);
  });

  test('fills healthy groups to the usual size, and then opens a new one', () => {
    const { editor, broken, sizes } = drawn(9);
    broken.add(2);
    for (const n of [10, 11, 12, 13]) editor.addLatecomer(r(n));
    expect(sizes()).toEqual([4, 3, 4, 2]);
  });

  test('takes the place of a sleeper only when all groups are full', () => {
    const { editor, absent } = drawn(448);
    absent.add(r(3));
    expect(editor.addLatecomer(r(999))).toBe(true);
    expect(editor.groupOf(r(3))).toBeUndefined();
  });
});

describe('a move', () => {
  test('is refused into a full group, and after the third', () => {
    const { editor, member } = drawn(12);
    const mover = member(3, 1);
    for (let moved = 0; moved < 3; moved++) editor.move(member(2, 1), 1);
    expect([1, 4, 2, 3, 3, 2, 3].map((number) => editor.move(mover, number))).toEqual([
      'full',
      'no such group',
      null,
      null,
      null,
      null,
      'too many moves',
    ]);
  });

  test('forms a group anew only if its first member leaves, and then with one who is here', () => {
    const { editor, absent, group, member } = drawn(8);
    const { code } = group(1);
    editor.move(member(1, 3), 2);
    expect(group(1).code).toBe(code);
    const awake = member(1, 2);
    absent.add(member(1, 1));
    editor.move(member(1, 0), 2);
    expect(group(1).code).not.toBe(code);
    expect(member(1, 0)).toBe(awake);
  });
});
