/** C35: a leader whose view has failed loses turns, and nobody else does. */
import { describe, expect, test } from 'vitest';
import { pathFrom } from '#protocols/hotstuff/certificates.ts';
import type { Block, FailedTurn, HotStuffMessage } from '#protocols/hotstuff/messages.ts';
import { leaderOf } from '#protocols/hotstuff/rules.ts';
import type { HotStuffOptions } from '#protocols/hotstuff/setting.ts';
import type { HotStuffState } from '#protocols/hotstuff/state.ts';
import { defaultSwitchChoice, type ProtocolName, protocolNamed } from '#protocols/registry.ts';
import { switchesForSeats } from '#protocols/shared/contract/switches.ts';
import { present } from '../../setup/present.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';
import { r } from '../fixtures/ids.ts';
import { type LieFactory, ProgressCluster, range } from '../progress/cluster.ts';
import { blockOf, chain, digestOf } from './statements.ts';
import { HotStuffTestBench, noteReasonsOf } from './test-bench.ts';

/** A cluster with the switches of a new room. Its last seat writes. */
function roomOf(name: ProtocolName, nodes: number, seed = 1) {
  const offered = protocolNamed(name).switches;
  const switches = switchesForSeats(defaultSwitchChoice(name), nodes, offered);
  const cluster = new ProgressCluster(name, { nodes, switches, seed });
  const writer = nodes - 1;
  const state = cluster.simulation.machines[writer]?.state as HotStuffState;
  /** Writes `count` times, and returns the times and the blocks that were committed meanwhile. */
  const write = (count: number) => {
    const before = state.lastCommitted;
    const waits = range(count).map(() => cluster.write(writer));
    const blocks = present(pathFrom(before, state.lastCommitted)).map(({ block }) =>
      present(block),
    );
    const proposers = blocks.map(({ proposer }) => state.setting.voters.indexOf(proposer));
    return { waits, blocks, proposers };
  };
  return { cluster, write };
}

describe.each(['hotstuff', 'jolteon', 'basichotstuff'] as const)('%s', (name) => {
  const outages: [nodes: number, gone: number[]][] = [
    [4, [1]],
    [5, [0]],
    [6, [1, 4]],
    [7, [2, 3]],
  ];
  test.each(bySuiteSize({ quick: outages.slice(0, 1), full: outages }))(
    '[C35] of %i seats, %j cost time once, and lead in turn again when they are back',
    (nodes, gone) => {
      const { cluster, write } = roomOf(name, nodes);
      const expectTurns = ({ blocks, proposers }: ReturnType<typeof write>): void =>
        expect(proposers).toEqual(blocks.map(({ view }) => view % nodes));
      const healthy = write(nodes);
      expectTurns(healthy);

      for (const seat of gone) cluster.crash(seat);
      write(nodes);
      expect(Math.max(...write(2 * nodes).waits)).toBeLessThan(1.5 * Math.max(...healthy.waits));

      for (const machine of gone) cluster.act({ type: 'restart', machine });
      write(nodes);
      expectTurns(write(nodes));
    },
  );

  test('[C35] a slow seat that has missed a turn leads again, although no certificate has its vote', () => {
    const { cluster, write } = roomOf(name, 4);
    cluster.crash(1);
    write(4);
    cluster.act({ type: 'restart', machine: 1 });
    cluster.delay(1, cluster.others(1), 100);
    expect(write(12).proposers).toContain(1);
  });
});

const voteAndNeverPropose: LieFactory = () => (event, step) =>
  step(event).filter(
    (effect) =>
      effect.type !== 'send' ||
      ['VOTE', 'TIMEOUT'].includes((effect.message as HotStuffMessage).type),
  );

test.each(bySuiteSize({ quick: [10], full: [10, 13, 19] }))(
  '[C35] with reputation, f of %i that vote and never propose fail one view each in two rounds at most',
  (nodes) => {
    const { cluster, write } = roomOf('hotstuff', nodes);
    const liars = range((nodes - 1) / 3).map((i) => 3 * i);
    for (const seat of liars) cluster.turn(seat, voteAndNeverPropose);
    const { waits, blocks } = write(8);
    const { view, height } = present(blocks.at(-1));
    expect(view - height).toBeGreaterThan(0);
    expect(view - height).toBeLessThanOrEqual(liars.length * Math.ceil(view / (2 * nodes)));
    expect(Math.max(...waits)).toBeLessThan(liars.length * cluster.timeout);
  },
);

describe('the list in a block', () => {
  const skipping = { skipsFailedLeaders: true };
  const [first, second] = chain(1, 2) as [Block, Block];
  const turn = (view: number, seat: number): FailedTurn => ({ view, leader: r(seat) });
  /** Replica 3 has failed in view 3. */
  const afterFailure = (...skipped: FailedTurn[]): Block =>
    blockOf(4, second, skipped.length > 0 ? { skipped } : {});
  const refusalsOf = (block: Block, options: Partial<HotStuffOptions>): string[] => {
    const bench = new HotStuffTestBench({ self: r(2), options });
    bench.propose(first, second);
    return noteReasonsOf(bench.propose(block)).filter((reason) => reason === 'wrong-skip');
  };

  test('[C35] may name the leader of a failed view, if the epoch allows it', () => {
    expect(refusalsOf(afterFailure(turn(3, 3)), skipping)).toEqual([]);
    expect(refusalsOf(afterFailure(), skipping)).toEqual([]);
    expect(refusalsOf(afterFailure(turn(3, 3)), {})).toEqual(['wrong-skip']);
  });

  test.each<[string, Block]>([
    ['another replica', afterFailure(turn(3, 1))],
    ['a view that has a block', afterFailure(turn(2, 2))],
    ['a leader twice', afterFailure(turn(3, 3), turn(3, 3))],
    ['more than a quorum can spare', blockOf(5, second, { skipped: [turn(4, 0), turn(3, 3)] })],
  ])('[C35] must not name %s', (_, block) => {
    expect(refusalsOf(block, skipping)).toEqual(['wrong-skip']);
  });

  test('[C35] with reputation, must name each failed leader', () => {
    const options = { ...skipping, rotation: { type: 'reputation' } } as const;
    // Replicas 0, 1 and 2 signed, so view 3 was that of replica 0.
    const block = { ...afterFailure(), proposer: r(1) };
    expect(refusalsOf(block, options)).toEqual(['wrong-skip']);
    expect(refusalsOf({ ...block, skipped: [turn(3, 0)] }, options)).toEqual([]);
  });

  test('[C1] is covered by the digest', () => {
    const lists = [[], [turn(3, 3)], [turn(3, 1)], [turn(2, 3)]];
    expect(new Set(lists.map((list) => digestOf(afterFailure(...list)))).size).toBe(lists.length);
  });

  test('[C35] counts in every other period only, while nothing commits', () => {
    const bench = new HotStuffTestBench({ self: r(2), options: skipping });
    const block = afterFailure(turn(3, 3));
    bench.propose(first, second, block);
    const { nodes, setting } = bench.state;
    const parent = present(nodes.get(digestOf(block)));
    const leaders = [7, 11, 15, 19].map((view) => leaderOf(view, parent, setting));
    expect(leaders).toEqual([0, 3, 3, 0].map((seat) => r(seat)));
  });
});
