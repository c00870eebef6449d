/** `npm run lab -- benor-phases`: prints the exact distribution of Ben-Or's phases beside that of real replicas. */
import { printLine, showProgress } from '#cli/command-support.ts';
import { slowReplicaMeanPhases, splitVoteMeanPhases } from '#protocols/benor/probabilities.ts';
import {
  distributionCases,
  chiSquare,
  exactPhaseDistribution,
  meanPhaseOf,
  samplePhaseDistribution,
} from './phase-distribution.ts';

function line(title: string, shares: readonly number[]): string {
  const first = Array.from({ length: 6 }, (_, i) => (shares[i] ?? 0).toFixed(4));
  return `  ${title.padEnd(7)}${first.join('  ')}  mean ${meanPhaseOf(shares).toFixed(3)}`;
}

/** Returns whether all cases agree with their exact distribution. */
function printFair(runs: number): boolean {
  let agrees = true;
  printLine(`A fair network, ${runs} runs each. The last replica decides in phase 1, 2, … 6:`);
  for (const one of distributionCases) {
    showProgress(`a fair network, n = ${one.n}, f = ${one.f}`);
    const chances = exactPhaseDistribution(one);
    const shares = samplePhaseDistribution(one, 'fair', runs);
    const { value, degrees, limit } = chiSquare(chances, shares, runs);
    if (value > limit) agrees = false;
    printLine(`n = ${one.n}, f = ${one.f}, ${one.ones} of them start with 1`);
    printLine(line('exact', chances));
    printLine(line('played', shares));
    const verdict = value > limit ? 'FAILED' : 'passed';
    printLine(
      `  χ² = ${value.toFixed(1)} on ${degrees} degrees; limit at 10^-6: ${limit.toFixed(1)}; ${verdict}`,
    );
  }

  return agrees;
}

function printAdversaries(runs: number): void {
  const fewer = Math.floor(runs / 10);
  printLine(`The splitter, ${fewer} runs each. The mean phase of the decision:`);
  for (const n of [3, 5, 7]) {
    showProgress(`the splitter, n = ${n}`);
    const mean = meanPhaseOf(
      samplePhaseDistribution({ n, f: (n - 1) / 2, ones: 1 }, 'splitter', fewer),
    );
    printLine(`  n = ${n}: exact ${splitVoteMeanPhases(n)}, played ${mean.toFixed(2)}`);
  }
  showProgress('one of three kept in the past');
  const past = meanPhaseOf(samplePhaseDistribution({ n: 3, f: 1, ones: 1 }, 'past', runs));
  printLine(
    `One of three kept in the past, ${runs} runs: exact ${slowReplicaMeanPhases}, played ${past.toFixed(2)}`,
  );
}

/** Returns the exit status. */
export function comparePhaseDistributions(runs: number): number {
  const agrees = printFair(runs);
  printAdversaries(runs);
  return agrees ? 0 : 1;
}
