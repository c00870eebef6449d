/** The draw, and the places of those who come, go or move. */
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { protocolNamed, roomProtocolNames } from '#protocols/registry.ts';
import { groupLimits } from '#runtime/groups/messages.ts';
import { groupSeatsMin, groupSizeOf, groupSizes } from '#runtime/groups/rules.ts';
import { drawGroupTable, GroupTableEditor, groupTableSchema } from '#runtime/groups/table.ts';
import { roomMessageRules } from '#runtime/room/guard/message-table.ts';
import { present } from '../../setup/present.ts';
import { r, roster } from '../../protocols/fixtures/ids.ts';

function drawn(people: number) {
  let state = 1;
  const below = (n: number): number => (state = (state * 48_271) % 2_147_483_647) % n;
  const absent = new Set<MemberId>();
  const isPresent = (id: MemberId): boolean => !absent.has(id);
  const table = drawGroupTable({ id: 1, protocol: 'pbft' }, roster(people), below);
  const editor = new GroupTableEditor(table, { below, isPresent, isReady: isPresent });
  const group = (number: number) => present(table.groups[number - 1]);
  const member = (number: number, place: number) => present(group(number).members[place]).id;
  const sizes = () => table.groups.map(({ members }) => members.length);
  return { table, editor, absent, group, member, sizes };
}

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

  test('gives the places to the earliest people, and the largest table fits its message', () => {
    const { table, editor } = drawn(1_500);
    const placed = editor.people.map(({ id }) => id);
    expect(placed.toSorted()).toEqual(roster(448));
    expect(placed).not.toEqual(roster(448));
    expect(editor.addLatecomer(r(2_000))).toBe(false);
    for (const group of table.groups) group.former = roster(groupLimits.formerMax);
    expect(v.is(groupTableSchema, table)).toBe(true);
    expect(JSON.stringify(table).length).toBeLessThan(roomMessageRules.groupTable.kB * 1_000);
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

  test('opens a group when all are full, and takes the place of a sleeper only in a full one', () => {
    const { editor, absent, sizes } = drawn(0);
    for (const id of roster(7)) editor.addLatecomer(id);
    absent.add(r(3));
    editor.addLatecomer(r(7));
    expect(editor.groupOf(r(3))).toBeUndefined();
    editor.addLatecomer(r(8));
    expect(sizes()).toEqual([7, 1]);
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
