/**
 * How many phases an instance takes, by calculation. The network is *fair*: in each step, a replica hears itself and
 * n − f − 1 others, drawn evenly.
 */
import type { Thresholds } from './rules.ts';

/** Probabilities by count, from 0. */
type Chances = readonly number[];

function choose(n: number, k: number): number {
  return k === 0 ? 1 : (choose(n - 1, k - 1) * n) / k;
}

/** The sum of independent counts. */
function sumOf(counts: readonly Chances[]): Chances {
  return counts.reduce<Chances>(
    (sum, count) => {
      const next: number[] = [];
      sum.forEach((p, i) => count.forEach((q, j) => (next[i + j] = (next[i + j] ?? 0) + p * q)));
      return next;
    },
    [1],
  );
}

/** For each of `n` replicas: the chance that it hears at least `needed` votes of the first `senders` replicas. */
function hearing(n: number, wait: number, senders: number, needed: number): number[] {
  return Array.from({ length: n }, (_, replica) => {
    const own = replica < senders ? 1 : 0;
    let ways = 0;
    for (let k = Math.max(0, needed - own); k < wait; k++) {
      ways += choose(senders - own, k) * choose(n - 1 - senders + own, wait - 1 - k);
    }
    return ways / choose(n - 1, wait - 1);
  });
}

/** One phase in which `most` of `n` replicas report the same value. */
function phaseWith(n: number, most: number, { wait, propose, adopt, decide }: Thresholds) {
  const proposers = sumOf(hearing(n, wait, most, propose).map((p) => [1 - p, p]));
  /** Nobody decides, and so many replicas have that value afterwards. */
  const open: number[] = [];
  let all = 0;
  proposers.forEach((chance, senders) => {
    const decides = hearing(n, wait, senders, decide);
    all += decides.reduce((product, p) => product * p, chance);
    const values = hearing(n, wait, senders, adopt).map((adopts, i) => {
      const half = (1 - adopts) / 2;
      return [half, half + adopts - (decides[i] ?? 0)];
    });
    sumOf(values).forEach((p, count) => (open[count] = (open[count] ?? 0) + chance * p));
  });
  return { all, some: open.reduce((rest, p) => rest - p, 1 - all), open };
}

/**
 * The chance that the last replica decides in phase 1, 2, … up to `phases`.
 *
 * @param inputs how many replicas start with 0, and how many with 1; together at least n − f
 */
export function lastPhaseChances(
  thresholds: Thresholds,
  [zeros, ones]: readonly [number, number],
  phases: number,
): number[] {
  const n = zeros + ones;
  const counts = Array.from({ length: n + 1 }, (_, count) => count);
  const from = counts.map((count) => phaseWith(n, Math.max(count, n - count), thresholds));
  let now: Chances = counts.map((count) => (count === ones ? 1 : 0));
  /** Some have decided in the phase before, so all others decide in this one (BOI4). */
  let late = 0;
  return Array.from({ length: phases }, () => {
    const expected = (of: (phase: (typeof from)[number]) => number): number =>
      from.reduce((sum, phase, count) => sum + (now[count] ?? 0) * of(phase), 0);
    const chance = late + expected(({ all }) => all);
    late = expected(({ some }) => some);
    now = counts.map((count) => expected(({ open }) => open[count] ?? 0));
    return Math.max(0, chance);
  });
}

/** The *splitter* lets everybody hear both values, so that all flip. This is the chance that n flips are not all equal. */
export const splitterSurvives = (n: number): number => 1 - 2 ** (1 - n);

/** The mean phase of the decision against the splitter. Other schedules last longer. */
export const splitterMean = (n: number): number => 1 + 2 ** (n - 1);

/**
 * The mean phase of the decision among three, if the network keeps one of them in the past. Two need m phases for equal
 * flips, 2 on average. The game ends only if the third has their value and flips it m times: a chance of 1/2 × 1/3.
 */
export const pastMean = 1 + 2 * 6;
