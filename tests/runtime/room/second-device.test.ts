import { expect, test } from 'vitest';
import { parseName } from '#signaling/rules/names.ts';
import { nextDeviceName, findReturningMembers } from '#runtime/room/moderation/second-device.ts';
import { replicaIdOfNumber } from '#runtime/simulator/machine.ts';

/** Pairs of places in `people`: who may be whom. A name after `-` is absent. */
function pairsIn(...people: string[]): number[][] {
  const ids = people.map((_, i) => replicaIdOfNumber(i));
  const named = people.map((name, i) => ({
    id: replicaIdOfNumber(i),
    name: name.replace(/^-/, ''),
    present: !name.startsWith('-'),
  }));
  return findReturningMembers(named).map(({ id, was }) => [ids.indexOf(id), ids.indexOf(was)]);
}

test.each(['Ana', 'x'.repeat(24), '語'.repeat(24), '😀'.repeat(24), 'Mary Ann Elizabeth J Doe'])(
  'the second and third device of %s have valid names, which lead back to the first',
  (name) => {
    const second = nextDeviceName(name);
    const third = nextDeviceName(second);
    expect([second, third].map(parseName)).toEqual([second, third]);
    expect(pairsIn(name, `-${second}`, third)).toEqual([[2, 0]]);
  },
);

test('the same name counts only if its first holder is absent, and a similar beginning never', () => {
  expect(pairsIn('-Ana', 'ana', 'Anabel (2)', 'Ben', 'Ben')).toEqual([[1, 0]]);
});
