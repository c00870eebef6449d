/** Many seeds: what each has shown, and the report over all of them. */
import { fuzzActionNames, type FuzzActionName } from './acts/index.ts';
import { formatFuzzPlan } from './plan.ts';
import { playFuzzSeed, type FuzzRunResult, type FuzzSeedOptions } from './play-plan.ts';
import { screenStateNames, scriptStateNames, type RareState } from './rare-states.ts';
import type { RecoveryResult } from './recovery.ts';
import { shrinkPlan } from './shrink.ts';
import { withNpmPrefix } from '#cli/shell-command.ts';

/** A smaller campaign may miss a rare state by chance. */
const seedsForCoverage = 300;

export interface SeedOutcome extends Pick<
  FuzzRunResult,
  'recovered' | 'excusedBy' | 'excusedStates' | 'digest'
> {
  readonly seed: number;
  readonly protocol: string;
  readonly venue: string;
  /** The number of the script's keys; `null` in a room without a script. */
  readonly keys: number | null;
  readonly acts: readonly FuzzActionName[];
  readonly reached: readonly RareState[];
  /** The lines that explain a failure; `null` if the room has kept its promises. */
  readonly failure: readonly string[] | null;
}

export interface CampaignOptions extends FuzzSeedOptions {
  readonly shrinks: boolean;
}

export async function seedOutcomeOf(seed: number, options: CampaignOptions): Promise<SeedOutcome> {
  const { happened, ...run } = await playFuzzSeed(seed, options);
  const { recovered, excusedBy, excusedStates, digest, reached, plan } = run;
  const failure = run.failure && failureLines(options.shrinks ? await shrinkPlan(run) : run);
  const acts = happened.map(({ act }) => act);
  const { protocol, venue } = plan.setup;
  const keys = plan.script?.keys ?? null;
  return {
    seed,
    protocol,
    venue,
    keys,
    acts,
    reached,
    recovered,
    excusedBy,
    excusedStates,
    digest,
    failure,
  };
}

export function failureLines({ failure, plan }: FuzzRunResult): readonly string[] {
  const command = withNpmPrefix(
    `npm run lab -- fuzz-rooms --verbose --plan "${formatFuzzPlan(plan)}"`,
  );
  return [...(failure?.message.split('\n') ?? []), command];
}

const seconds = (ms: number): string => `${(ms / 1_000).toFixed(1)} s`;

type Excused = Pick<FuzzRunResult, 'excusedBy' | 'excusedStates'>;

/** What a run has excused, for the end of its line; empty if nothing. */
export function excusesText({ excusedBy, excusedStates }: Excused): string {
  const excuses = [...(excusedBy ? [excusedBy] : []), ...excusedStates];
  return excuses.length > 0 ? ` (excused: ${excuses.join(', ')})` : '';
}

export function progressLine(outcome: SeedOutcome): string {
  const { seed, protocol, venue, keys, digest, recovered } = outcome;
  const result = recovered ? `back after ${seconds(recovered.tookMs)}` : 'FAILED';
  const script = keys === null ? '' : `, a script with ${keys} keys`;
  return `seed ${seed}, ${protocol}, ${venue}${script}, run ${digest}: ${result}${excusesText(outcome)}`;
}

/** The report, and whether the campaign has passed. */
export function campaignReportOf(outcomes: readonly SeedOutcome[]) {
  const counts = <Name extends string>(
    names: readonly Name[],
    of: (one: SeedOutcome) => readonly Name[],
  ) =>
    names.map((name) => [name, outcomes.filter((one) => of(one).includes(name)).length] as const);
  const protocols = [...new Set(outcomes.map(({ protocol }) => protocol))].sort();
  const acts = counts(fuzzActionNames, (one) => one.acts);
  const states = [
    ...counts(screenStateNames, (one) => one.reached),
    [
      'too few fit voters for a quorum',
      outcomes.filter(({ recovered }) => recovered?.hadNoQuorum).length,
    ] as const,
  ];
  const scripts = outcomes.filter(({ keys }) => keys !== null).length;
  const scriptStates = counts(scriptStateNames, (one) => one.reached);
  const missed = [...acts, ...states, ...scriptStates].flatMap(([name, runs]) =>
    runs === 0 ? name : [],
  );
  const failed = outcomes.filter(({ failure }) => failure).map(({ seed }) => seed);
  const times = outcomes.flatMap(({ recovered }) => recovered?.tookMs ?? []).sort((a, b) => a - b);
  const at = (share: number): string => seconds(times[Math.floor(share * (times.length - 1))] ?? 0);
  const lines = [
    ...table(
      'Runs of each protocol',
      counts(protocols, ({ protocol }) => [protocol]),
    ),
    ...table('Runs that reached each act', acts),
    ...table('Runs that reached each rare state', states),
    ...table(
      `Of ${scripts} runs with a script, those that reached each of its states`,
      scriptStates,
    ),
    '',
    `From the end of the faults to the last answer, in virtual time: median ${at(0.5)}, 99 % ${at(0.99)}, longest ${at(1)}.`,
    ...excusedLines(outcomes),
    verdictsLine(outcomes),
    ...(missed.length > 0 ? [`No run reached: ${missed.join(', ')}.`] : []),
    ...(failed.length > 0 ? [`Failed seeds: ${failed.join(', ')}.`] : []),
    `${outcomes.length - failed.length} passed, ${failed.length} failed`,
  ];
  const isShallow = missed.length > 0 && outcomes.length >= seedsForCoverage;
  return { lines, hasPassed: failed.length === 0 && !isShallow };
}

export function excusedLines(outcomes: readonly Excused[]): readonly string[] {
  const harms = outcomes.flatMap(({ excusedBy }) => excusedBy ?? []);
  const lessons = harms.filter((harm) => harm === 'a lesson').length;
  const states = outcomes.flatMap(({ excusedStates }) => excusedStates);
  const counts = [...new Set(states)].map(
    (state) => `${states.filter((one) => one === state).length} ${state}`,
  );
  return [
    `${harms.length} of ${outcomes.length} runs were excused from a harm until the final check: ${lessons} after a lesson, ${harms.length - lessons} after too many lies.`,
    `Runs in which a voter's state excused a missing answer: ${counts.join(', ') || 'none'}.`,
  ];
}

/** The verdict on a history with faults. `null` if the final check had to begin an empty epoch, whose history has none. */
export const verdictAfterFaults = ({
  recovered,
  excusedBy,
}: Pick<FuzzRunResult, 'recovered' | 'excusedBy'>): RecoveryResult['verdict'] =>
  recovered && !recovered.hadNoQuorum && !excusedBy ? recovered.verdict : null;

function verdictsLine(outcomes: readonly SeedOutcome[]): string {
  const count = (verdict: RecoveryResult['verdict']): number =>
    outcomes.filter((outcome) => verdictAfterFaults(outcome) === verdict).length;
  return `Histories of the epoch in which the faults ended: ${count('ok')} linearizable, ${count('unknown')} undecided, ${count('violation')} excused by a lease under a wrong clock.`;
}

function table(title: string, rows: readonly (readonly [string, number])[]): readonly string[] {
  const cells = rows.map(([name, runs]) => `${String(runs).padStart(6)} ${name.padEnd(31)}`);
  const lines = Array.from({ length: Math.ceil(cells.length / 3) }, (_, row) =>
    cells
      .slice(3 * row, 3 * row + 3)
      .join('')
      .trimEnd(),
  );
  return ['', `${title}:`, ...lines];
}
