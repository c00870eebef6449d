/** The generals in lock-step, against everything that liars can say. */
import { describe, expect, test } from 'vitest';
import { attack, retreat, type Order } from '#protocols/generals/rules.ts';
import { counts } from '#protocols/generals/summary.ts';
import { bugSpecs } from '#protocols/generals/faults/bugs.ts';
import {
  playLockstep,
  lockstepSetups,
  type LockstepSetup,
} from '#protocols/generals/faults/lockstep.ts';
import { subsetsOf } from '#runtime/simulator/faults/healing.ts';
import { SeededRandom } from '#runtime/simulator/random.ts';
import {
  tryAllLieutenantRules,
  oralMessagesCostOf,
  generalsCasesOf,
} from '#features/reference/explore/generals/simulations.ts';
import { nonEmpty } from '../../setup/present.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';

const words: Order[][] = [[retreat], [attack]];
const orSilence = [...words, []];
type Base = Pick<LockstepSetup, 'n' | 'switches' | 'rules'>;

const generals = (n: number) => Array.from({ length: n }, (_, i) => i);
/** All situations with so many liars anywhere. */
const everywhere = (base: Base, count: number, said = words): LockstepSetup[] =>
  subsetsOf(generals(base.n), count).flatMap((liars) => [
    ...lockstepSetups({ ...base, liars }, said),
  ]);
const violated = (all: readonly LockstepSetup[]) =>
  all.flatMap((one) => playLockstep(one).violation ?? []);

/** Two liars who say something random each time. */
function drawn(base: Base, runs: number, said = words): LockstepSetup[] {
  const random = new SeededRandom(base.n, 'generals');
  return Array.from({ length: runs }, () => ({
    ...base,
    order: random.pick([retreat, attack] as const),
    traitorOrders: () => random.pick(said),
    liars: random.shuffle(generals(base.n)).slice(0, 2),
  }));
}

describe('oral orders', () => {
  test('[BGS1] three generals fail in 2 of 16 worlds: a lieutenant turns an attack into a tie', () => {
    const all = everywhere({ n: 3 }, 1);
    expect(all).toHaveLength(16);
    const failed = all.filter((one) => playLockstep(one).violation);
    expect(violated(failed)).toEqual(['IC2', 'IC2']);
    expect(failed.map(({ order }) => order)).toEqual([attack, attack]);
  });

  test('[BGS2] each of the 16 rules fails in some world', () => {
    const rules = tryAllLieutenantRules();
    expect(new Set(rules.map(({ does }) => does.join())).size).toBe(16);
    expect(rules.filter(({ failures }) => failures === 0)).toEqual([]);
    const paper = rules.find(({ does }) => does.join() === 'attack,retreat,retreat,retreat');
    expect(paper).toMatchObject({ failures: 2, worlds: 16 });
  });

  test('[BGS3] [BG3] [BG4] with silence, four generals agree in 94 of 108 worlds, and never begin in 14', () => {
    const all = everywhere({ n: 4 }, 1, orSilence);
    expect(all).toHaveLength(108);
    expect(violated(all)).toEqual([]);
    expect(all.filter((one) => playLockstep(one).decisions.includes(null))).toHaveLength(14);
  });

  test('[BGS3] [BG7] nobody begins only if the commander speaks to fewer than two', () => {
    for (const { decisions, messages } of nonEmpty(
      [...lockstepSetups({ n: 4, liars: [0] }, orSilence)].map(playLockstep),
    )) {
      const told = messages.filter(({ path }) => path === '0').length;
      expect(decisions.slice(1).map((one) => one !== null)).toEqual(Array(3).fill(told >= 2));
    }
  });

  test('[BGS3] without its own copy, a lieutenant fails in 15 of 40 worlds', () => {
    const rules = bugSpecs.find(({ name }) => name === 'own-copy-left-out')?.ruleOverrides ?? {};
    const all = everywhere({ n: 4, rules }, 1);
    expect([violated(all).length, all.length]).toEqual([15, 40]);
  });

  test('[BGS4] without reports, a lying commander splits four generals', () => {
    const all = [...lockstepSetups({ n: 4, liars: [0], rules: { relayDepthFor: () => 0 } }, words)];
    expect(violated(all)).toEqual(Array(12).fill('IC1'));
  });

  test('[BGS5] two lying lieutenants of four generals win in 24 of 96 worlds', () => {
    const all = everywhere({ n: 4 }, 2);
    const lieutenants = all.filter(({ liars }) => !liars.includes(0));
    expect([violated(lieutenants).length, lieutenants.length]).toEqual([24, 96]);
    expect(violated(all).length / all.length).toBe(1 / 4);
  });

  test('[BGS6] [BG2] two liars defeat six generals in a quarter of drawn runs, and seven never', () => {
    const switches = ['two-liars'];
    expect(violated(drawn({ n: 6, switches }, 400, orSilence)).length / 400).toBeCloseTo(
      10_613 / 40_000,
      1,
    );
    expect(
      violated(drawn({ n: 7, switches }, bySuiteSize({ quick: 30, full: 300 }), orSilence)),
    ).toEqual([]);
  });
});

describe('signed orders', () => {
  const orBoth = [...orSilence, [retreat, attack] as Order[]];

  test.each([3, 4])('[BGS7] [BG5] [BG6] %i generals tolerate whatever one liar says', (n) => {
    expect(violated(everywhere({ n, switches: ['signed'] }, 1, orBoth))).toEqual([]);
  });

  test('[BGS8] two liars of four need three rounds', () => {
    expect(violated(everywhere({ n: 4, switches: ['signed'] }, 2))).toContain('IC1');
    expect(
      violated(
        drawn(
          { n: 4, switches: ['signed', 'two-liars'] },
          bySuiteSize({ quick: 200, full: 2_000 }),
          orBoth,
        ),
      ),
    ).toEqual([]);
  });
});

test.each([
  [[], 1, [4, 9, 36]],
  [['signed'], 1, [4, 9, 36]],
  [['signed', 'two-liars'], 1, [4, 9, 36]],
  [['two-liars'], 0, [4, 15, 156]],
])('[BGI4] with the switches %j, the messages equal the formula', (switches, formula, expected) => {
  const sizes = [3, 4, 7];
  const sent = sizes.map((n) =>
    playLockstep({ n, switches, order: attack, liars: [], traitorOrders: () => [] }),
  );
  expect(sent.map(({ messages }) => messages.length)).toEqual(expected);
  const theory = sizes.map((n) => Object.values(counts.formulas[formula]?.perDecision(n) ?? {}));
  expect(theory.map((kinds) => kinds.reduce((sum, count) => sum + count))).toEqual(expected);
});

describe('the page “Three generals”', () => {
  test.each([
    ['three', 'attack', [true, false], true],
    ['three', 'retreat', [false, true], true],
    ['four', 'attack', [true, true], true],
    ['signed', 'attack', [true, true], false],
  ] as const)('%s, %s: right in %j; the worlds look alike: %s', (setup, answer, right, alike) => {
    const worlds = generalsCasesOf(setup, answer);
    expect(worlds.map(({ isRight }) => isRight)).toEqual(right);
    expect(new Set(worlds.map(({ seen }) => JSON.stringify(seen))).size === 1).toBe(alike);
  });

  test('[BGI4] one, two and three liars cost 9, 156 and 3,609 messages, and lose', () => {
    const costs = [1, 2, 3].map(oralMessagesCostOf);
    expect(costs.map(({ messages }) => messages)).toEqual([9, 156, 3_609]);
    expect(costs.map(({ decision }) => decision)).toEqual(Array(3).fill('attack'));
  });
});
