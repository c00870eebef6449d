/**
 * Calculates how many phases an instance takes. It assumes a *fair* network: in each step, a replica counts its own
 * vote and those of n − f − 1 others, chosen uniformly at random.
 */
import type { Thresholds } from './rules.ts';

/** A probability distribution: item k is the probability that the count is k. */
type Distribution = readonly number[];

function binomial(n: number, k: number): number {
  return k === 0 ? 1 : (binomial(n - 1, k - 1) * n) / k;
}

/** The distribution of the sum of independent counts. */
function convolve(counts: readonly Distribution[]): Distribution {
  let sum: Distribution = [1];
  for (const count of counts) {
    const next: number[] = [];
    for (const [i, p] of sum.entries()) {
      for (const [j, q] of count.entries()) next[i + j] = (next[i + j] ?? 0) + p * q;
    }
    sum = next;
  }
  return sum;
}

/** Each replica's probability of receiving at least `needed` votes from the first `senders` replicas. */
function chancesToReceive(n: number, wait: number, senders: number, needed: number): number[] {
  return Array.from({ length: n }, (_, replica) => {
    const own = replica < senders ? 1 : 0;
    let combinations = 0;
    for (let k = Math.max(0, needed - own); k < wait; k++) {
      combinations += binomial(senders - own, k) * binomial(n - 1 - senders + own, wait - 1 - k);
    }
    return combinations / binomial(n - 1, wait - 1);
  });
}

/** The probabilities of the outcomes of a phase. They add up to 1. */
interface PhaseOutcome {
  readonly allDecideChance: number;
  readonly someDecideChance: number;
  /** Item k is the probability that no replica decides, and k replicas end up with the more frequent value. */
  readonly undecidedChances: Distribution;
}

/** The outcome probabilities of one phase in which `majoritySize` of `n` replicas report the same value. */
function phaseOutcome(n: number, majoritySize: number, thresholds: Thresholds): PhaseOutcome {
  const { votesToAwait, reportsToPropose, proposalsToAdopt, proposalsToDecide } = thresholds;
  const proposers = convolve(
    chancesToReceive(n, votesToAwait, majoritySize, reportsToPropose).map((p) => [1 - p, p]),
  );
  const undecidedChances: number[] = [];
  let allDecideChance = 0;
  for (const [senders, chance] of proposers.entries()) {
    const decides = chancesToReceive(n, votesToAwait, senders, proposalsToDecide);
    allDecideChance += decides.reduce((product, p) => product * p, chance);
    const values = chancesToReceive(n, votesToAwait, senders, proposalsToAdopt).map(
      (adopts, replica) => {
        const flipsOneSide = (1 - adopts) / 2;
        return [flipsOneSide, flipsOneSide + adopts - (decides[replica] ?? 0)];
      },
    );
    for (const [count, p] of convolve(values).entries()) {
      undecidedChances[count] = (undecidedChances[count] ?? 0) + chance * p;
    }
  }
  const someDecideChance = undecidedChances.reduce((rest, p) => rest - p, 1 - allDecideChance);
  return { allDecideChance, someDecideChance, undecidedChances };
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
  const ends = counts.map((count) => phaseOutcome(n, Math.max(count, n - count), thresholds));
  /** Item k is the probability that no replica has decided yet, and k replicas hold one of the two values. */
  let undecided: Distribution = counts.map((count) => (count === ones ? 1 : 0));
  const expectation = (chanceOf: (end: PhaseOutcome) => number): number =>
    ends.reduce((sum, end, count) => sum + (undecided[count] ?? 0) * chanceOf(end), 0);
  /** The probability that only some replicas decided in the previous phase, so the rest decide in this one (BOI4). */
  let decidesNext = 0;
  const chances: number[] = [];
  for (let phase = 1; phase <= phases; phase++) {
    chances.push(Math.max(0, decidesNext + expectation((end) => end.allDecideChance)));
    decidesNext = expectation((end) => end.someDecideChance);
    undecided = counts.map((count) => expectation((end) => end.undecidedChances[count] ?? 0));
  }
  return chances;
}

/** The chance that n flips differ. A scheduler that shows everybody both values can then prevent a decision again. */
export const flipsDifferChance = (n: number): number => 1 - 2 ** (1 - n);

/** The expected decision phase if the scheduler shows everybody both values. Other schedules last longer. */
export const splitVoteMeanPhases = (n: number): number => 1 + 2 ** (n - 1);

/**
 * The mean phase of the decision among three, if the network holds one of them back in an earlier phase. The other
 * two need m phases until their flips agree, 2 on average. A decision follows only if the delayed replica starts with
 * their value and flips it m times in a row, which has the probability 1/2 × 1/3.
 */
export const slowReplicaMeanPhases = 1 + 2 * 6;
