/** A replica that was away catches up, whatever was decided meanwhile (C13, C15). Nobody lies, and nothing is lost. */
import { describe, expect, test } from 'vitest';
import type { Command } from '#protocols/shared/contract/service/commands.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import {
  basicHotStuffHarness,
  hotStuffHarness,
  jolteonHarness,
} from '#protocols/hotstuff/faults/index.ts';
import { injectStep } from '../fixtures/simulation-driver.ts';
import { put, r } from '../fixtures/ids.ts';
import { HotStuffTestCluster, type HotStuffClusterOptions } from './test-cluster.ts';
import { isFullSize, bySuiteSize } from '../../setup/suite-size.ts';

const times = (count: number, command: (i: number) => Command): Command[] =>
  Array.from({ length: count }, (_, i) => command(i));
const long = (character: string) => character.repeat(limits.valueCharactersMax);

/** Commands that are written at once while one is away. */
const written: readonly [string, readonly Command[]][] = [
  ['two blocks that fit no answer together', times(12, () => put('essay', long('x')))],
  ['texts that take six bytes a character', times(25, (i) => put(`k${i}`, long('\u0001')))],
  [
    'many short texts',
    times(bySuiteSize({ quick: 1_000, full: 3_000 }), (i) => put(`k${i % 40}`, 'short')),
  ],
];

const variants = [
  ['hotstuff', hotStuffHarness],
  ['jolteon', jolteonHarness],
  ['basichotstuff', basicHotStuffHarness],
] as const;

describe.each(bySuiteSize({ quick: variants.slice(0, 1), full: [...variants] }))(
  '%s',
  (_name, harness) => {
    /** The last replica hears nobody, no client either, while `commands` are executed. */
    function left(n: number, commands: readonly Command[], drawn: HotStuffClusterOptions = {}) {
      const cluster = new HotStuffTestCluster(n, { harness, ...drawn });
      const [away, ...others] = [n - 1, ...Array.from({ length: n - 1 }, (_, i) => i), n];
      injectStep(cluster.simulation, { type: 'cut', from: [away], to: others, bothWays: true });
      cluster.simulation.clients.ask(0, ...commands);
      cluster.run(10_000);
      expect(cluster.settled.size).toBe(commands.length);
      expect(cluster.state(away).executedCount).toBe(0);
      cluster.sent.length = 0;
      return {
        world: cluster,
        mend: () => injectStep(cluster.simulation, { type: 'mend', from: [away], to: others }),
      };
    }

    const isLevel = (cluster: HotStuffTestCluster): boolean =>
      new Set(cluster.digests()).size === 1;
    const questions = ({ sent }: HotStuffTestCluster): number =>
      sent.filter(({ message }) => message.type === 'FETCH').length;

    test.each(written)(
      'has caught up after %s, even if nobody writes any more',
      (_what, commands) => {
        const { world: cluster, mend } = left(4, commands);
        mend();
        cluster.run(1_500);
        expect(isLevel(cluster)).toBe(true);
        expect(questions(cluster)).toBeLessThan(20);
        cluster.sent.length = 0;
        cluster.run(10_000);
        expect(cluster.sent).toEqual([]);
      },
    );

    test.each<[string, number, readonly string[]]>([
      ['seven replicas', 7, []],
      ['certificates as aggregates', 4, ['aggregate-certificates']],
      ['leaders by reputation', 4, ['reputation']],
    ])('is level with %s', (_what, n, switches) => {
      const { world: cluster, mend } = left(n, written[0]?.[1] ?? [], { switches: [...switches] });
      mend();
      cluster.run(1_500);
      expect(isLevel(cluster)).toBe(true);
    });

    if (isFullSize) {
      test('catches up while others write, even if checkpoints come faster than a state', () => {
        const texts = times(40, (i) => put(`k${i}`, 'x'.repeat(12_000)));
        const often = { snapshots: { every: 3, kept: 0 }, checkers: 'off' } as const;
        const { world: cluster, mend } = left(bySuiteSize({ quick: 4, full: 7 }), texts, often);
        const { network, clients } = cluster.simulation;
        const writeOn = (): void => {
          for (const text of [...texts, ...texts]) {
            clients.ask(0, text);
            cluster.run(40);
          }
        };
        network.options = { ...network.options, delayMin: 20 };
        writeOn();
        mend();
        writeOn();
        const heights = cluster.heights();
        expect(Math.max(...heights) - (heights.at(-1) ?? 0)).toBeLessThanOrEqual(4);
        expect(cluster.notes.some(({ note }) => note.note === 'stateInstalled')).toBe(true);
      });
    }
  },
);

test('[C13] a replica votes again, although the others certify a block in each round trip', () => {
  const cluster = new HotStuffTestCluster(7, { pace: 'lecture', switches: ['reputation'] });
  const writeOn = (count: number): void => {
    for (let i = 0; i < count; i++) {
      cluster.write();
      cluster.run(1_200);
    }
  };
  writeOn(3);
  cluster.cutOff(6);
  writeOn(12);
  cluster.mend();
  writeOn(10);
  cluster.sent.length = 0;
  writeOn(4);
  const sentTypes = cluster.sent.flatMap(({ from, message }) =>
    from === r(6) ? message.type : [],
  );
  expect(sentTypes).toContain('VOTE');
  expect(sentTypes).not.toContain('FETCH');
});
