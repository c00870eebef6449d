/** Blocks as two replicas compare them: equal at each height if CI1 holds; after a fork, different at each height. */
import { describe, expect, test } from 'vitest';
import { executedAbove } from '#protocols/hotstuff/execution.ts';
import {
  basicHotStuffHarness,
  hotStuffHarness,
  jolteonHarness,
} from '#protocols/hotstuff/faults/index.ts';
import { batch } from '../pbft/statements.ts';
import { HotStuffTestBench } from './test-bench.ts';
import { blockOf, chain, digestOf } from './statements.ts';
import { HotStuffTestCluster } from './test-cluster.ts';
import { nonEmpty, present } from '../../setup/present.ts';

describe.each([hotStuffHarness, jolteonHarness, basicHotStuffHarness])(
  '[CI1] the history of $protocol.name',
  (harness) => {
    test('is the same at the same height, even after a crash and a partition', () => {
      const cluster = new HotStuffTestCluster(4, { harness });
      cluster.writeEach(5);
      cluster.cutOff(3);
      cluster.writeEach(10);
      cluster.crash(2);
      cluster.restart(2);
      cluster.mend();
      cluster.writeEach(1);
      cluster.run(8_000);
      const ledgers = cluster.states().map((state) => executedAbove(state, 0));
      const shortest = Math.min(...ledgers.map(({ length }) => length));
      expect(shortest).toBeGreaterThanOrEqual(16);
      const seen = ledgers.map((slots) => JSON.stringify(slots.slice(0, shortest)));
      expect(new Set(seen).size).toBe(1);
      for (const [i, state] of nonEmpty(cluster.states()).entries()) {
        const last = ledgers[i]?.at(-1);
        expect(harness.protocol.summarize(state).executed).toEqual({
          n: last?.n,
          history: last?.history,
        });
      }
    });
  },
);

test('[CI1] after a fork, two chains differ at every height', () => {
  const one = new HotStuffTestBench();
  const other = new HotStuffTestBench();
  const blocks = chain(1, 2, 3, 4, 5, 6);
  one.propose(...blocks);
  const [first] = blocks;
  const apart = [blockOf(2, first ?? null, { batch: batch(1) })];
  for (const view of [3, 4, 5, 6]) apart.push(blockOf(view, apart.at(-1) ?? null));
  other.propose(...blocks.slice(0, 1), ...apart);
  const [ours, theirs] = [one, other].map(({ state }) => executedAbove(state, 0));
  expect(ours?.map(({ n }) => n)).toEqual([1, 2, 3]);
  expect(theirs?.[0]).toEqual(present(ours)[0]);
  expect(present(theirs?.[1]).digest).not.toBe(present(ours?.[1]).digest);
  // Height 3 is an empty block on both sides: only the blocks below it differ.
  expect(present(theirs?.[2]).history).not.toBe(present(ours?.[2]).history);
});

test('only blocks above the known height are reported, oldest first', () => {
  const bench = new HotStuffTestBench();
  const blocks = chain(1, 2, 3, 4, 5, 6);
  bench.propose(...blocks);
  expect(executedAbove(bench.state, 1)).toEqual(
    blocks.slice(1, 3).map((block) => {
      const digest = digestOf(block);
      return { n: block.height, digest, history: digest };
    }),
  );
  expect(executedAbove(bench.state, 3)).toEqual([]);
});
