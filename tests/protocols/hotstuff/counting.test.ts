/** What each message of a room that runs HotStuff is for, as its screens count it. */
import { describe, expect, test } from 'vitest';
import { chainCounts, phaseCounts, summarize } from '#protocols/hotstuff/summary.ts';
import {
  basicHotStuffHarness,
  hotStuffHarness,
  jolteonHarness,
} from '#protocols/hotstuff/testing/index.ts';
import { injectInto } from '../fixtures/driving.ts';
import { HotStuffWorld } from './world.ts';
import { size } from '../../setup/size.ts';

/** All that was sent, by the kinds that a screen counts. */
function sorted(world: HotStuffWorld, counts = chainCounts): Record<string, number> {
  const sorters = new Map<string, ReturnType<typeof counts.sorter>>();
  const totals: Record<string, number> = {};
  for (const { from, to, message } of world.sent.splice(0)) {
    const sorter = sorters.get(from) ?? counts.sorter();
    sorters.set(from, sorter);
    const kind = sorter.sort(to, message);
    totals[kind] = (totals[kind] ?? 0) + 1;
  }
  return totals;
}

const decidedIn = (world: HotStuffWorld): number =>
  Math.max(...world.states().map((state) => chainCounts.decided(summarize(state))));

describe.each([
  ['chained', hotStuffHarness, chainCounts],
  ['Jolteon', jolteonHarness, chainCounts],
  ['[BH1] basic', basicHotStuffHarness, phaseCounts],
])('%s', (_name, harness, counts) => {
  test.each(size({ quick: [4], full: [4, 7, 16] }))(
    'n = %i: the measured messages for each block match the formula',
    (n) => {
      const world = new HotStuffWorld(n, { harness });
      world.writeEach(30);
      world.run(2_000);
      const { client, ...kinds } = sorted(world, counts);
      expect(client).toBeGreaterThan(0);
      const blocks = decidedIn(world);
      expect(blocks).toBeGreaterThanOrEqual(30);
      const [formula] = counts.formulas;
      const each = Object.entries(formula?.perDecision(n) ?? {});
      expect(kinds).toEqual(
        Object.fromEntries(each.map(([kind, count]) => [kind, blocks * count])),
      );
      expect(each.map(([kind]) => kind).sort()).toEqual(counts.kinds.map(({ id }) => id).sort());
    },
  );
});

test.each([
  ['chained', hotStuffHarness],
  ['Jolteon', jolteonHarness],
])(
  '[CS26] %s: a replica fetches a block that was overtaken, and does not vote for it',
  (_name, harness) => {
    const world = new HotStuffWorld(4, { harness });
    // Replica 1 proposes the first block. The link loses nothing, and is free again long before a timeout.
    injectInto(world.simulation, { type: 'clog', from: 1, to: 0, ticks: 20 });
    world.write();
    world.run(2_000);
    const { PROPOSAL = 0, VOTE, help, timeout } = sorted(world);
    expect(PROPOSAL).toBe(3 * decidedIn(world));
    expect(VOTE).toBeLessThan(PROPOSAL);
    expect(help).toBeGreaterThan(0);
    expect(timeout).toBeUndefined();
    expect(new Set(world.digests()).size).toBe(1);
  },
);

test('[C21] failed views are counted apart, and add to the cost of the blocks between them', () => {
  const world = new HotStuffWorld(4);
  world.crash(1);
  world.writeEach(3);
  world.run(20_000);
  const { timeout = 0, PROPOSAL = 0, again } = sorted(world);
  expect(timeout).toBeGreaterThan(0);
  expect(PROPOSAL / 3).toBeGreaterThanOrEqual(decidedIn(world));
  expect(again).toBeUndefined();
});

test('[C11] repetitions after a restart are counted apart, and so is help for replicas that fell behind', () => {
  const world = new HotStuffWorld(4);
  world.writeEach(3);
  sorted(world);
  world.crash(0);
  world.writeEach(3);
  world.restart(0);
  world.run(8_000);
  const { help = 0 } = sorted(world);
  expect(help).toBeGreaterThan(0);
});
