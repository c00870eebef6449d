/** A replica that was away catches up, whatever was decided meanwhile (C13, C15). Nobody lies, and nothing is lost. */
import { describe, expect, test } from 'vitest';
import type { Command } from '#protocols/shared/contract/commands.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import {
  basicHotStuffHarness,
  hotStuffHarness,
  jolteonHarness,
} from '#protocols/hotstuff/testing/index.ts';
import { injectInto } from '../fixtures/driving.ts';
import { put } from '../fixtures/ids.ts';
import { HotStuffWorld, type WorldOptions } from './world.ts';
import { isFullSize, size } from '../../setup/size.ts';

const times = (count: number, command: (i: number) => Command): Command[] =>
  Array.from({ length: count }, (_, i) => command(i));
const long = (character: string) => character.repeat(limits.valueCharactersMax);

/** Commands that are written at once while one is away. */
const written: readonly [string, readonly Command[]][] = [
  ['two blocks that fit no answer together', times(12, () => put('essay', long('x')))],
  ['texts that take six bytes a character', times(25, (i) => put(`k${i}`, long('\u0001')))],
  [
    'many short texts',
    times(size({ quick: 1_000, full: 3_000 }), (i) => put(`k${i % 40}`, 'short')),
  ],
];

const variants = [
  ['hotstuff', hotStuffHarness],
  ['jolteon', jolteonHarness],
  ['basichotstuff', basicHotStuffHarness],
] as const;

describe.each(size({ quick: variants.slice(0, 1), full: [...variants] }))(
  '%s',
  (_name, harness) => {
    /** The last replica hears nobody, no client either, while `commands` are executed. */
    function left(n: number, commands: readonly Command[], drawn: WorldOptions = {}) {
      const world = new HotStuffWorld(n, { harness, ...drawn });
      const [away, ...others] = [n - 1, ...Array.from({ length: n - 1 }, (_, i) => i), n];
      injectInto(world.simulation, { type: 'cut', from: [away], to: others, bothWays: true });
      world.simulation.clients.ask(0, ...commands);
      world.run(10_000);
      expect(world.settled.size).toBe(commands.length);
      expect(world.state(away).index).toBe(0);
      world.sent.length = 0;
      return {
        world,
        mend: () => injectInto(world.simulation, { type: 'mend', from: [away], to: others }),
      };
    }

    const isLevel = (world: HotStuffWorld): boolean => new Set(world.digests()).size === 1;
    const questions = ({ sent }: HotStuffWorld): number =>
      sent.filter(({ message }) => message.type === 'FETCH').length;

    test.each(written)(
      'has caught up after %s, even if nobody writes any more',
      (_what, commands) => {
        const { world, mend } = left(4, commands);
        mend();
        world.run(1_500);
        expect(isLevel(world)).toBe(true);
        expect(questions(world)).toBeLessThan(20);
        world.sent.length = 0;
        world.run(10_000);
        expect(world.sent).toEqual([]);
      },
    );

    test.each<[string, number, readonly string[]]>([
      ['seven replicas', 7, []],
      ['certificates as aggregates', 4, ['aggregate-certificates']],
      ['leaders by reputation', 4, ['reputation']],
    ])('is level with %s', (_what, n, switches) => {
      const { world, mend } = left(n, written[0]?.[1] ?? [], { switches: [...switches] });
      mend();
      world.run(1_500);
      expect(isLevel(world)).toBe(true);
    });

    if (isFullSize) {
      test('catches up while others write, even if checkpoints come faster than a state', () => {
        const texts = times(40, (i) => put(`k${i}`, 'x'.repeat(12_000)));
        const often = { snapshots: { every: 3, kept: 0 }, checkers: 'off' } as const;
        const { world, mend } = left(size({ quick: 4, full: 7 }), texts, often);
        const { network, clients } = world.simulation;
        const writeOn = (): void => {
          for (const text of [...texts, ...texts]) {
            clients.ask(0, text);
            world.run(40);
          }
        };
        network.options = { ...network.options, delayMin: 20 };
        writeOn();
        mend();
        writeOn();
        const heights = world.heights();
        expect(Math.max(...heights) - (heights.at(-1) ?? 0)).toBeLessThanOrEqual(4);
        expect(world.notes.some(({ note }) => note.note === 'stateInstalled')).toBe(true);
      });
    }
  },
);
