import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import {
  relayFanOutMax,
  relayLeavesMax,
  relayTreeOf,
  type RelayTreeNodes,
} from '#runtime/room/relays/relay-tree.ts';

const idArb = fc
  .uint8Array({ minLength: 16, maxLength: 16 })
  .map((bytes) => Buffer.from(bytes).toString('hex') as MemberId);

/** Up to 31 seats, and up to a hundred people without one. */
const crowdArb = fc
  .record({
    ids: fc.uniqueArray(idArb, { minLength: 2, maxLength: 131 }),
    seats: fc.nat({ max: limits.votersMax }),
  })
  .map(({ ids, seats }): RelayTreeNodes => ({
    members: ids.slice(0, seats),
    watchers: ids.slice(seats),
  }))
  .filter(({ watchers }) => watchers.length > 0);

/** Number of steps from `id` to the root; fails on a circle. */
function stepsUp(tree: ReadonlyMap<MemberId, MemberId>, id: MemberId): number {
  let steps = 0;
  for (let at = tree.get(id); at !== undefined; at = tree.get(at)) {
    if (++steps > tree.size) throw new Error('a circle');
  }
  return steps;
}

function holds(crowd: RelayTreeNodes): void {
  const { members, watchers } = crowd;
  const tree = relayTreeOf(crowd);
  const all = [...members, ...watchers];
  // One root, every other member below a watcher, and no circle: so everybody is reached.
  expect(all.filter((id) => !tree.has(id))).toHaveLength(1);
  const depth = Math.floor(Math.log2(watchers.length)) + 1;
  for (const id of watchers) expect(stepsUp(tree, id)).toBeLessThanOrEqual(depth);
  for (const id of members) expect(stepsUp(tree, id)).toBeLessThanOrEqual(depth + 1);
  for (const id of watchers) {
    const below = all.filter((one) => tree.get(one) === id);
    const leaves = below.filter((one) => members.includes(one)).length;
    expect(below.length - leaves).toBeLessThanOrEqual(relayFanOutMax);
    expect(leaves).toBeLessThanOrEqual(relayLeavesMax(crowd));
  }
  for (const above of tree.values()) expect(watchers).toContain(above);
}

describe('the tree of a room with more people than seats', () => {
  test('reaches everybody over few steps, and no tab has many children, whoever left', async () => {
    await fc.assert(
      fc.property(crowdArb, fc.iterator(fc.nat(), { minLength: Infinity }), (crowd, draws) => {
        holds(crowd);
        let { members, watchers } = crowd;
        for (let left = 0; left < 5 && watchers.length > 1; left++) {
          const gone = [...members, ...watchers][
            draws.next().value % (members.length + watchers.length)
          ];
          members = members.filter((id) => id !== gone);
          watchers = watchers.filter((id) => id !== gone);
          if (watchers.length > 0) holds({ members, watchers });
        }
      }),
    );
  });

  test('does not depend on the order of the members', async () => {
    await fc.assert(
      fc.property(crowdArb, ({ members, watchers }) => {
        const reversed = { members: [...members].reverse(), watchers: [...watchers].reverse() };
        expect(new Map([...relayTreeOf(reversed)].sort())).toEqual(
          new Map([...relayTreeOf({ members, watchers })].sort()),
        );
      }),
    );
  });

  test('has no circle even if tabs disagree about who is present', async () => {
    await fc.assert(
      fc.property(
        crowdArb,
        fc.iterator(fc.integer({ min: 0, max: 9 }), { minLength: Infinity }),
        (crowd, draws) => {
          const chosen = new Map<MemberId, MemberId>();
          for (const id of crowd.watchers) {
            const known = crowd.watchers.filter((one) => one === id || draws.next().value > 0);
            const above = relayTreeOf({ members: [], watchers: known }).get(id);
            if (above) chosen.set(id, above);
          }
          for (const id of crowd.watchers) {
            expect(stepsUp(chosen, id)).toBeLessThan(crowd.watchers.length);
          }
        },
      ),
    );
  });

  test('when somebody leaves, few move besides its children', async () => {
    const ids = await fc.sample(idArb, { numRuns: 91, seed: 7 });
    const crowd = { members: ids.slice(0, 31), watchers: ids.slice(31) };
    const before = relayTreeOf(crowd);
    const moved = crowd.watchers.map((gone) => {
      const after = relayTreeOf({ ...crowd, watchers: crowd.watchers.filter((id) => id !== gone) });
      const others = [...before].filter(([id, above]) => id !== gone && above !== gone);
      return others.filter(([id, above]) => after.get(id) !== above).length;
    });
    const mean = moved.reduce((sum, one) => sum + one, 0) / moved.length;
    expect(mean).toBeLessThan(5);
  });
});
