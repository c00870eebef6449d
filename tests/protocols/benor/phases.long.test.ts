/** "With probability 1", tested: the phases of real replicas against calculated ones. */
import { expect, test } from 'vitest';
import {
  slowReplicaMeanPhases,
  splitVoteMeanPhases,
  flipsDifferChance,
} from '#protocols/benor/probabilities.ts';
import { variantNamed } from '#protocols/shared/checking/harness.ts';
import { benOrExpectedPhases } from '#features/workshop/lessons/content/randomized/toss-for-it.ts';
import { harnessOf } from '../fixtures/harnesses.ts';
import {
  distributionCases,
  chiSquare,
  exactPhaseDistribution,
  meanPhaseOf,
  samplePhaseDistribution,
  type DistributionCase,
} from './phase-distribution.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';

const runs = bySuiteSize({ quick: 500, full: 2_000 });

/** Calculated independently: phases 1 to 5, and the mean. */
const table = [
  [0, 0.5938, 0.2412, 0.098, 0.0398, 2.684],
  [0, 0.149, 0.3159, 0.2082, 0.1279, 4.221],
  [0.3378, 0.6197, 0.0398, 0.0026, 0.0002, 1.708],
  [0, 0.2042, 0.3273, 0.204, 0.1162, 3.866],
  [0, 0.0517, 0.2259, 0.2136, 0.1566, 5.313],
];

test.each(distributionCases)(
  'n = $n, f = $f: a fair network gives the exact distribution',
  (one) => {
    const chances = exactPhaseDistribution(one);
    const rounded = [
      ...chances.slice(0, 5).map((p) => p.toFixed(4)),
      meanPhaseOf(chances).toFixed(3),
    ];
    expect(rounded.map(Number)).toEqual(table[distributionCases.indexOf(one)]);
    const { value, limit } = chiSquare(chances, samplePhaseDistribution(one, 'fair', runs), runs);
    expect(value).toBeLessThan(limit);
  },
);

test('the lesson names the exact means', () => {
  const means = [4, 5, 6, 7].map((n) =>
    meanPhaseOf(exactPhaseDistribution({ n, f: (n - 1) >> 1, ones: n >> 1 })),
  );
  expect(Object.values(benOrExpectedPhases)).toEqual(means.map((mean) => Number(mean.toFixed(1))));
});

test('the test notices a coin that shows 1 in two of three flips', () => {
  const one = distributionCases[1] as DistributionCase;
  const { value, limit } = chiSquare(
    exactPhaseDistribution(one),
    samplePhaseDistribution(one, 'fair', runs, 667),
    runs,
  );
  expect(value).toBeGreaterThan(limit);
});

test.each(bySuiteSize({ quick: [3], full: [3, 5] }))(
  'against the splitter, %i replicas need 1 + 2^(n − 1) phases',
  (n) => {
    const p = flipsDifferChance(n);
    const chances = Array.from({ length: 600 }, (_, i) => (i === 0 ? 0 : (1 - p) * p ** (i - 1)));
    expect(meanPhaseOf(chances)).toBeCloseTo(splitVoteMeanPhases(n), 6);
    const shares = samplePhaseDistribution({ n, f: (n - 1) / 2, ones: 1 }, 'splitter', 500);
    const { value, limit } = chiSquare(chances, shares, 500);
    expect(value).toBeLessThan(limit);
  },
);

test('a network that keeps one of three in the past lasts longer than the splitter', () => {
  const mean = meanPhaseOf(samplePhaseDistribution({ n: 3, f: 1, ones: 1 }, 'past', 1_000));
  // About five standard errors.
  expect(Math.abs(mean - slowReplicaMeanPhases)).toBeLessThan(2);
});

test('the lasso proves a loop for both rules without a coin, and finds none with the coin', () => {
  const harness = harnessOf('benor');
  const loopOf = (name: string | null) =>
    harness.findLivelock?.((variantNamed(harness, name) ?? harness).create)?.text;
  expect(loopOf('coin-off')).toContain('after 2 phases');
  expect(loopOf('coin-is-own-value')).toContain('in every phase');
  expect(loopOf(null)).toBeUndefined();
});
