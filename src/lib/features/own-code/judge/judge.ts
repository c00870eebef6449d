/**
 * The judge. Each stage plays its runs, and then searches from the states that they have reached. The first run that fails is
 * shortened. Call it only in a worker or in Node.
 */
import { FileError, type CoverageProbe, type Sandbox } from '#protocols/shared/contract/sandbox.ts';
import type { CompiledRaft, FileStep } from '#protocols/own/calls.ts';
import { compileRaft } from '#protocols/own/file.ts';
import type { RunTrace } from './run-trace.ts';
import { recordRunTrace } from './playing/recorder.ts';
import { fileFailureError, type JudgedFiles } from './playing/cluster.ts';
import { neighbourRaftSource } from './playing/neighbour-raft.ts';
import type { JudgedRunOutcome, PlayedFiles } from './playing/run-player.ts';
import type { BrokenRule } from './rules.ts';
import { judgeStageSchema, type JudgedRun, type StageNumber } from './run-schema.ts';
import { searchContinuations } from './search/continuations.ts';
import { playStageRun } from './search/stage-schedules.ts';
import { shrinkRun } from './search/shrink-run.ts';
import { StartStates } from './search/start-states.ts';
import { runsPerStage, searchCallsMax, searchCallsPerRun } from './runs-per-stage.ts';
import { withVariables } from './variables/inspect-run.ts';
import type { JudgeProgress, JudgeStageResult, JudgeVerdict } from './verdict.ts';

/** Budgets in calls of the file: for shrinking one failing run, and for the whole search for a short one. */
const shorteningCalls = { oneRun: 12_000, all: 16_000 } as const;
/** The judge stops looking for a shorter failing run once its trace has at most this number of steps. */
const shortEnough = 12;
/** The most calls between two progress reports. The reports let a watchdog tell a slow file from one that hangs. */
const callsPerHeartbeat = 128;

export interface JudgeOptions {
  /** The last stage to play; by default all. */
  readonly upTo?: StageNumber;
  readonly onProgress?: (progress: JudgeProgress) => void;
  /** How many runs each stage plays; by default `runsPerStage`. The search budget grows with this number. */
  readonly runsOf?: Readonly<Record<StageNumber, number>>;
  /** The seed of the runs, from 0 to 2³¹ − 1. The default is 0, which the page uses too. */
  readonly seed?: number;
}

/**
 * Judges the files stage by stage, until one stage fails. The verdict is deterministic, because all budgets count runs
 * and calls, and not time.
 * @param sources one file, or several files that run together in each cluster
 */
export function judgeFiles(
  sandbox: Sandbox,
  sources: readonly string[],
  { upTo = 5, onProgress, runsOf = runsPerStage, seed = 0 }: JudgeOptions = {},
): JudgeVerdict {
  let progress: JudgeProgress = {
    stage: 1,
    passed: 0,
    runs: runsOf[1],
    searched: null,
    failure: null,
  };
  const emitProgress = (change: Partial<JudgeProgress>): void => {
    progress = { ...progress, ...change };
    onProgress?.(progress);
  };
  const judged = new CountedFiles(sandbox, sources, () => emitProgress({}));
  if (judged.error) {
    const trace = errorTrace({ stage: 1, replicas: 3, seed: 0, steps: [] }, judged.error);
    const stages = [{ stage: 1, passed: 0, runs: runsOf[1], cutShort: 0, search: null } as const];
    return { stages, failure: { ...judged.error, stage: 1, trace }, linesNeverRun: [], calls: 0 };
  }

  const states = new StartStates();
  const stages: JudgeStageResult[] = [];
  for (const stage of judgeStageSchema.options.slice(0, upTo)) {
    const plan = { stage, runs: runsOf[stage], seed };
    const { result, failed } = playStage(judged, states, plan, emitProgress);
    stages.push(result);
    if (!failed) continue;
    emitProgress({ failure: failed.failure });
    const shortest = shortestTrace(judged, failed, { index: result.passed, runs: plan.runs, seed });
    const trace = withVariables(shortest, sandbox, sources, judged);
    const failure = { ...(trace.failure as BrokenRule), stage, trace };
    return { stages, failure, linesNeverRun: [], calls: judged.calls };
  }
  return { stages, failure: null, linesNeverRun: judged.linesNeverRun(), calls: judged.calls };
}

/** Plays the runs of one stage, and then searches from the `states` that they and earlier ones have reached. */
function playStage(
  judged: CountedFiles,
  states: StartStates,
  { stage, runs, seed }: { stage: StageNumber; runs: number; seed: number },
  emitProgress: (change: Partial<JudgeProgress>) => void,
): { readonly result: JudgeStageResult; readonly failed: JudgedRunOutcome | null } {
  const { files, neighbour, onCall } = judged;
  const noting: PlayedFiles = { files, neighbour, onCall, onStep: (player) => states.note(player) };
  let cost: JudgeStageResult['cost'];
  let cutShort = 0;
  for (let index = 0; index < runs; index++) {
    emitProgress({ stage, passed: index, runs, searched: null });
    const outcome = playStageRun(noting, stage, index, seed);
    if (outcome.cost) cost = outcome.cost;
    if (outcome.isCutShort) cutShort++;
    if (outcome.failure)
      return { result: { stage, passed: index, runs, cutShort, search: null }, failed: outcome };
  }
  emitProgress({ passed: runs });
  const budget = Math.min(runs * searchCallsPerRun[stage], searchCallsMax);
  const onProgress = (searched: number) => emitProgress({ searched });
  const search =
    budget > 0 ? searchContinuations(judged, states, { stage, budget, onProgress }) : null;
  return {
    result: {
      stage,
      passed: runs,
      runs,
      cutShort,
      search: search?.extent ?? null,
      ...(cost && { cost }),
    },
    failed: search?.failed ?? null,
  };
}

/**
 * Plays `run` with `source` and returns the trace. The run may have been found for another file.
 * @param onProgress called regularly, as long as the file does not hang
 */
export function traceFileRun(
  sandbox: Sandbox,
  source: string,
  run: JudgedRun,
  onProgress = (): void => {},
): RunTrace {
  const judged = new CountedFiles(sandbox, [source], onProgress);
  if (judged.error) return errorTrace(run, judged.error);
  return withVariables(recordRunTrace(judged, run), sandbox, [source], judged);
}

class CountedFiles implements JudgedFiles {
  readonly files: readonly CompiledRaft[] = [];
  readonly neighbour: JudgedFiles['neighbour'];
  /** Why a file does not compile. */
  readonly error: BrokenRule | null = null;
  calls = 0;
  readonly #ran = new Set<CoverageProbe>();
  readonly #onHeartbeat: () => void;

  constructor(sandbox: Sandbox, sources: readonly string[], onHeartbeat: () => void) {
    this.#onHeartbeat = onHeartbeat;
    this.neighbour = compileRaft(sandbox, neighbourRaftSource);
    try {
      this.files = sources.map((source) => compileRaft(sandbox, source));
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      this.error = fileFailureError(error.failure, null).broken;
    }
  }

  linesNeverRun(): number[] {
    const missed = this.files[0]?.probes.filter(
      (probe) => probe.kind === 'statement' && !this.#ran.has(probe),
    );
    return [...new Set(missed?.map(({ line }) => line))];
  }

  readonly onCall = (_id: number, { probesHit }: FileStep): void => {
    for (const probe of probesHit) this.#ran.add(probe);
    if (++this.calls % callsPerHeartbeat === 0) this.#onHeartbeat();
  };
}

const errorTrace = (run: JudgedRun, failure: BrokenRule): RunTrace => ({
  run,
  start: [],
  steps: [],
  failure,
  decision: null,
  skipped: 0,
});

/** Shrinks the failing run. If its trace is still long, tries later runs, which may break the same rule in fewer steps. */
function shortestTrace(
  judged: CountedFiles,
  first: JudgedRunOutcome,
  { index, runs, seed }: { readonly index: number; readonly runs: number; readonly seed: number },
): RunTrace {
  const { stage } = first.run;
  const end = judged.calls + shorteningCalls.all;
  const shortTrace = (failed: JudgedRunOutcome): RunTrace => {
    const limit = Math.min(end, judged.calls + shorteningCalls.oneRun);
    return recordRunTrace(
      judged,
      shrinkRun(judged, failed, () => judged.calls < limit),
    );
  };
  let best = shortTrace(first);
  for (let later = index + 1; later < runs; later++) {
    if (best.steps.length <= shortEnough || judged.calls >= end) break;
    const outcome = playStageRun(judged, stage, later, seed);
    if (outcome.failure?.rule !== first.failure?.rule) continue;
    const trace = shortTrace(outcome);
    if (trace.steps.length < best.steps.length) best = trace;
  }
  return best;
}
