/** What the judge reports. All of it is plain data, and the same on every device. */
import { type CommandCost, describeCommandCost } from './command-cost.ts';
import type { RunTrace } from './run-trace.ts';
import type { BrokenRule } from './rules.ts';
import type { StageNumber } from './run-schema.ts';
import { searchCallsPerRun } from './runs-per-stage.ts';

export interface JudgeProgress {
  readonly stage: StageNumber;
  /** The number of runs of this stage that have passed so far, out of `runs`. */
  readonly passed: number;
  readonly runs: number;
  /** The fraction of the search that is done, from 0 to 1. It is `null` until the search begins, after the runs. */
  readonly searched: number | null;
  /** The broken rule, once a run or the search has failed. The judge is then shrinking the failing run. */
  readonly failure: BrokenRule | null;
}

/** How far the search of one stage got. A move is one thing that happens to a replica, such as a rival's request. */
export interface SearchExtent {
  /**
   * The number of start states of the search. Each is a moment at which a replica ran some code for the first time in a
   * given situation (such as its role, and whether it has a log).
   */
  readonly states: number;
  /**
   * The number of start states, rarest first, that were searched two moves deep. The search tries a second move only if
   * the first had an effect.
   */
  readonly withTwoMoves: number;
  /** The number of further states that were searched one move deep. The budget did not cover the remaining states. */
  readonly withOneMove: number;
  readonly continuations: number;
}

export interface JudgeStageResult {
  readonly stage: StageNumber;
  /** The number of runs that broke no rule. If it is less than `runs`, the next run failed. */
  readonly passed: number;
  readonly runs: number;
  /** The number of passed runs that ended early, because the file exceeded the call budget of a large run. */
  readonly cutShort: number;
  /** How far the search got. `null` if the stage has no search, or if a run failed before the search. */
  readonly search: SearchExtent | null;
  /** The cost of one command. Only stage 3 measures it. */
  readonly cost?: CommandCost;
}

export interface JudgeVerdict {
  /** The stages that were played, from 1 on. Only the last one can have failed. */
  readonly stages: readonly JudgeStageResult[];
  /** The broken rule with its trace, or `null` if the judge found none. `null` does not prove the file correct. */
  readonly failure: (BrokenRule & { readonly stage: StageNumber; readonly trace: RunTrace }) | null;
  /** The lines with a statement that never ran, ascending. It covers only the first file, and is empty after a failure. */
  readonly linesNeverRun: readonly number[];
  /** The total number of calls of the file, including those for shrinking a failing run. */
  readonly calls: number;
}

/** The failure's sentence, or "Nothing found in 340 runs." */
export function describeJudgeVerdict({ stages, failure }: JudgeVerdict): string {
  const runs = stages.reduce((sum, { passed }) => sum + passed, 0);
  return failure?.sentence ?? `Nothing found in ${runs} runs.`;
}

/** Sums the search statistics of all stages. Returns `null` if no stage ran a search. */
function searchExtentIn({ stages }: JudgeVerdict): SearchExtent | null {
  const searches = stages.flatMap(({ search }) => search ?? []);
  const sum = (key: keyof SearchExtent) => searches.reduce((all, one) => all + one[key], 0);
  if (searches.length === 0) return null;
  return {
    states: sum('states'),
    withTwoMoves: sum('withTwoMoves'),
    withOneMove: sum('withOneMove'),
    continuations: sum('continuations'),
  };
}

function describeSearchExtent(extent: SearchExtent): string {
  const { states, withTwoMoves, withOneMove, continuations } = extent;
  const tried = `A search tried ${continuations.toLocaleString('en')} ways to go on`;
  const from = `from ${withTwoMoves + withOneMove} of ${states} states`;
  return `${tried} ${from}. It looked one move ahead, and two from the rarest ${withTwoMoves}.`;
}

const linesNamedMax = 6;

/** @param lines ascending, and at least one */
function describeLinesNeverRun(lines: readonly number[]): string {
  const more = lines.length - linesNamedMax;
  const named = [
    ...lines.slice(0, linesNamedMax).map(String),
    ...(more > 0 ? [`${more} more`] : []),
  ];
  const list = new Intl.ListFormat('en-GB').format(named);
  return `Code on ${lines.length === 1 ? 'line' : 'lines'} ${list} never ran, so nothing has tested it.`;
}

/** The statistics of a verdict: how thorough the check was, and what a command costs. */
export interface VerdictDetails {
  readonly runsCutShort: number;
  readonly search: SearchExtent | null;
  readonly linesNeverRun: readonly number[];
  /** The cost of one command. `null` if any stage failed, or if stage 3 was not played. */
  readonly cost: CommandCost | null;
}

export const verdictDetailsOf = (verdict: JudgeVerdict): VerdictDetails => ({
  runsCutShort: verdict.stages.reduce((sum, { cutShort }) => sum + cutShort, 0),
  search: searchExtentIn(verdict),
  linesNeverRun: verdict.linesNeverRun,
  cost: verdict.failure ? null : (verdict.stages.find(({ cost }) => cost)?.cost ?? null),
});

const describeRunsCutShort = (runs: number): string =>
  `${runs} large ${runs === 1 ? 'run' : 'runs'} ended early, because the file needed very many calls.`;

/** Describes each detail in one sentence, for a file that has passed. */
export function describeVerdictDetails(details: VerdictDetails): string[] {
  const { runsCutShort, search, linesNeverRun, cost } = details;
  return [
    ...(runsCutShort > 0 ? [describeRunsCutShort(runsCutShort)] : []),
    ...(search ? [describeSearchExtent(search)] : []),
    ...(linesNeverRun.length > 0 ? [describeLinesNeverRun(linesNeverRun)] : []),
    ...(cost ? [describeCommandCost(cost)] : []),
  ];
}

/** How far the judge has come in its stage, from 0 to 1. The search takes about as long as the runs. */
export function stagePartDone({ stage, passed, runs, searched }: JudgeProgress): number {
  const ofRuns = passed / runs;
  return searchCallsPerRun[stage] === 0 ? ofRuns : (ofRuns + (searched ?? 0)) / 2;
}
