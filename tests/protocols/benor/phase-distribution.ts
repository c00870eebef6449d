/** Plays instances with real replicas, and compares their phases with the exact distribution. */
import { lastPhaseChances } from '#protocols/benor/probabilities.ts';
import { createReplica } from '#protocols/benor/replica.ts';
import { honestRules } from '#protocols/benor/rules.ts';
import {
  LockstepCluster,
  splitVoteOrder,
  type DeliveryOrder,
} from '#protocols/benor/faults/lockstep.ts';
import type { Bit } from '#protocols/shared/contract/instances.ts';
import { SeededRandom } from '#runtime/simulator/random.ts';

export interface DistributionCase {
  readonly n: number;
  readonly f: number;
  /** So many replicas start with 1. */
  readonly ones: number;
}

export const distributionCases: readonly DistributionCase[] = [
  { n: 3, f: 1, ones: 1 },
  { n: 4, f: 1, ones: 2 },
  { n: 5, f: 1, ones: 2 },
  { n: 5, f: 2, ones: 2 },
  { n: 7, f: 3, ones: 3 },
];

/** The chance of every phase from 1; what comes later is below 10^-12. */
export const exactPhaseDistribution = ({ n, f, ones }: DistributionCase): number[] =>
  lastPhaseChances(honestRules.thresholdsOf(n, f, 'crash'), [n - ones, ones], 200);

export const meanPhaseOf = (shares: readonly number[]): number =>
  shares.reduce((mean, share, i) => mean + share * (i + 1), 0);

/** For every phase from 1: the share of `runs` in which the last replica decided in it. */
export function samplePhaseDistribution(
  { n, f, ones }: DistributionCase,
  network: 'fair' | 'splitter' | 'past',
  runs: number,
  onesPerMille = 500,
): number[] {
  const random = new SeededRandom(1, `${n} ${f} ${ones} ${network}`);
  const rules = { ...honestRules, faultsOf: () => f };
  const inputs = Array.from({ length: n }, (_, i): Bit => (i < ones ? 1 : 0));
  const places = inputs.map((_, i) => i);
  const fair: DeliveryOrder = (place) => random.shuffle(places.filter((i) => i !== place));
  const flip = () => Number(random.chance(onesPerMille));
  const counts: number[] = [];
  for (let i = 0; i < runs; i++) {
    const run = new LockstepCluster((context) => createReplica(context, rules), inputs, flip);
    if (network === 'past') while (new Set(run.votes).size > 1) run.delayOneReplica();
    while (!run.haveAllDecided) run.exchangeVotes(network === 'fair' ? fair : splitVoteOrder);
    const last = Math.max(...[...run.decisions.values()].map(({ phase }) => phase));
    counts[last - 1] = (counts[last - 1] ?? 0) + 1;
  }
  return Array.from(counts, (count = 0) => count / runs);
}

/** The standard normal distribution exceeds this with a chance of 10^-6. */
const z = 4.7534;

/** Pearson's test at 10^-6. Late phases are joined until five runs are expected in them. */
export function chiSquare(chances: readonly number[], shares: readonly number[], runs: number) {
  const rest = (all: readonly number[], from: number) => all.slice(from).reduce((a, b) => a + b, 0);
  const last = chances.findLastIndex((_, i) => rest(chances, i) * runs >= 5);
  const classes = chances
    .slice(0, last)
    .map((chance, i) => ({ chance, share: shares[i] ?? 0 }))
    .concat({ chance: rest(chances, last), share: rest(shares, last) })
    // An impossible phase counts only if it occurs, and then fails the test.
    .filter(({ chance, share }) => chance > 1e-12 || share > 0);
  const value = classes.reduce(
    (sum, { chance, share }) => sum + (runs * (share - chance) ** 2) / chance,
    0,
  );
  const degrees = classes.length - 1;
  // The approximation of Wilson and Hilferty.
  const limit = degrees * (1 - 2 / (9 * degrees) + z * Math.sqrt(2 / (9 * degrees))) ** 3;
  return { value, degrees, limit };
}
