import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { BoundedMap, evictOldest } from '#protocols/shared/kit/collections/bounded-map.ts';

const operations = fc.array(
  fc.record({ type: fc.constantFrom('set', 'set', 'get', 'delete'), key: fc.nat(7) }),
  { minLength: 30, maxLength: 60 },
);

test.each(['insertion', 'write'] as const)(
  'a bounded map holds the end of a list in %s order',
  async (order) => {
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 5 }), operations, (sizeMax, steps) => {
        const map = new BoundedMap<number, number>(sizeMax, order);
        let list: [key: number, value: number][] = [];
        steps.forEach(({ type, key }, value) => {
          const known = list.find(([other]) => other === key);
          const others = list.filter((entry) => entry !== known);
          if (type === 'set') {
            map.set(key, value);
            if (known && order === 'insertion') known[1] = value;
            else list = [...others, [key, value] as [number, number]].slice(-sizeMax);
          } else if (type === 'delete') {
            map.delete(key);
            list = others;
          } else {
            map.get(key);
          }
          expect([...map]).toEqual(list);
        });
      }),
    );
  },
);

test('evictOldest returns the entries that it deletes from a map, oldest first', () => {
  const map = new Map(Object.entries({ c: 1, a: 2, b: 3 }));
  expect(evictOldest(map, 3)).toEqual([]);
  expect(evictOldest(map, 1)).toEqual(Object.entries({ c: 1, a: 2 }));
  expect([...map]).toEqual([['b', 3]]);
});

test('evictOldest bounds a set too', () => {
  const set = new Set([3, 1, 2]);
  expect(evictOldest(set, 2)).toEqual([[3, 3]]);
  expect([...set]).toEqual([1, 2]);
});
