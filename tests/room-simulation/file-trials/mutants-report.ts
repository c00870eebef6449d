/** The lines that `judge-mutants` prints. */
import type { MutantOutcome } from './mutant-outcome.ts';
import type { TrialDepth } from './trial.ts';
import { withNpmPrefix } from '#cli/shell-command.ts';

/** It has passed the judge, and has not survived a room. */
const isOffender = ({ rooms }: MutantOutcome): boolean => rooms.some(({ failure }) => failure);

export function mutantProgressLine(outcome: MutantOutcome): string {
  const { name, change, brokenRule } = outcome;
  if (brokenRule) return `${name} breaks the rule ${brokenRule}`;
  return `${name} passes, and ${isOffender(outcome) ? 'DOES NOT SURVIVE' : 'survives'}: ${change}`;
}

const offenderLines = ({ name, change, rooms }: MutantOutcome, seed: number): string[] => [
  '',
  `${name}: ${change}`,
  ...rooms.flatMap(({ room, failure }) => (failure ? `    ${room}: ${failure.message}` : [])),
  withNpmPrefix(`    npm run lab -- judge-mutants --seed ${seed} --only ${name}`),
];

/** The report, and whether every file that has passed the judge has survived. */
export function mutantsReportOf(outcomes: readonly MutantOutcome[], seed: number) {
  const passing = outcomes.filter(({ brokenRule }) => brokenRule === null);
  const offenders = passing.filter(isOffender);
  const rooms = passing.flatMap((outcome) => outcome.rooms);
  const sum = (part: keyof TrialDepth): number =>
    rooms.reduce((total, { depth }) => total + depth[part], 0);
  const lines = [
    ...offenders.flatMap((offender) => offenderLines(offender, seed)),
    '',
    `Changes: ${outcomes.length}. Failed the judge: ${outcomes.length - passing.length}. Passed it: ${passing.length}.`,
    `Their ${rooms.length} rooms had ${sum('terms')} terms with a leader, ${sum('commits')} commits and ${sum('restarts')} restarts.`,
    `${passing.length - offenders.length} survived, ${offenders.length} did not`,
  ];
  return { lines, hasPassed: offenders.length === 0 };
}
