/** C14, C15 in a cluster: a replica was away so long that others dropped the blocks. A checkpoint comes every five. */
import { describe, expect, test } from 'vitest';
import type { DurableState } from '#protocols/shared/contract/replica.ts';
import type { DiskLookup } from '#protocols/shared/checking/checker.ts';
import type { HotStuffMessage } from '#protocols/hotstuff/messages.ts';
import {
  basicHotStuffHarness,
  hotStuffHarness,
  jolteonHarness,
} from '#protocols/hotstuff/faults/index.ts';
import { r } from '../../protocols/fixtures/ids.ts';
import { HotStuffTestCluster } from '../../protocols/hotstuff/test-cluster.ts';
import { present } from '../../setup/present.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';

const every = 5;

const variants = [
  ['hotstuff', hotStuffHarness],
  ['basichotstuff', basicHotStuffHarness],
  ['jolteon', jolteonHarness],
] as const;

describe.each(bySuiteSize({ quick: variants.slice(0, 1), full: [...variants] }))(
  '%s',
  (_name, harness) => {
    /** Replica 3 is cut off while 60 requests are answered, one after the other. */
    function left(): { world: HotStuffTestCluster; disk: (i: number) => DurableState } {
      let diskOf: DiskLookup | null = null;
      const watched = {
        ...harness,
        createChecker: (of: DiskLookup) => harness.createChecker((diskOf = of)),
      };
      const world = new HotStuffTestCluster(4, { harness: watched, snapshots: { every, kept: 0 } });
      world.writeEach(2);
      world.cutOff(3);
      world.writeEach(60);
      return { world, disk: (i) => diskOf?.(r(i)) ?? new Map() };
    }

    const installed = ({ notes }: HotStuffTestCluster) =>
      notes.filter(({ self, note }) => self === r(3) && note.note === 'stateInstalled');

    function isSimultaneous(world: HotStuffTestCluster): void {
      expect(installed(world).length).toBeGreaterThan(0);
      expect(new Set(world.digests()).size).toBe(1);
      expect(new Set(world.states().map(({ executedCount }) => executedCount)).size).toBe(1);
    }

    test('[C15] fetches a state and the later blocks', () => {
      const { world } = left();
      world.mend();
      world.writeEach(2);
      world.run(5_000);
      isSimultaneous(world);
    });

    test('[C14] [K11] the others store a limited number of blocks meanwhile, in memory and on disk', () => {
      const { world, disk } = left();
      for (const i of [0, 1, 2]) {
        const { nodes, lastCommitted } = world.state(i);
        expect(lastCommitted.height).toBeGreaterThan(50);
        expect(nodes.size).toBeLessThan(5 * every);
        expect([...disk(i).keys()].length).toBeLessThan(4 * every);
      }
    });

    test('[C15] [CS19] crashes while it fetches the state, and still gets it afterwards', () => {
      const { world } = left();
      const isData = (message: HotStuffMessage): boolean => message.type === 'DATA';
      world.stop = (_from, _to, message) => isData(message);
      world.mend();
      world.write();
      world.run(2_000);
      expect(world.sent.some(({ message }) => isData(message))).toBe(true);
      expect(installed(world)).toEqual([]);
      world.crash(3);
      world.restart(3);
      world.stop = () => false;
      world.run(5_000);
      isSimultaneous(world);
    });

    test('[C15] gets wrong parts from a liar, and the right ones from another replica', () => {
      function comeBack(world: HotStuffTestCluster): void {
        world.mend();
        world.write();
        world.run(10_000);
      }
      // A run without a liar shows which replica is asked first.
      const { world: honest } = left();
      comeBack(honest);
      const { from } = present(honest.sent.find(({ message }) => message.type === 'DATA'));
      const { world } = left();
      world.turn([0, 1, 2].map(r).indexOf(from), 'G14');
      comeBack(world);
      const own = world.states().filter(({ self }) => self !== from);
      expect(world.simulation.liars.lies['G14']).toBeGreaterThan(0);
      expect(installed(world).length).toBeGreaterThan(0);
      expect(new Set(own.map(({ executedCount }) => executedCount)).size).toBe(1);
    });
  },
);
