/** The judge's entry points, as jobs for a worker thread that `budget/supervisor.ts` can terminate. */
import { loadSandbox } from '#runtime/sandbox/sandbox.ts';
import type { RunTrace } from './run-trace.ts';
import { judgeFiles, traceFileRun } from './judge.ts';
import { type JudgedRun, judgeStageSchema, type StageNumber } from './run-schema.ts';
import { runsPerStage } from './runs-per-stage.ts';
import { preparedSchedules } from './search/stage-schedules.ts';
import type { JudgeProgress, JudgeVerdict } from './verdict.ts';

export interface JudgeJobInput {
  readonly source: string;
  readonly upTo: StageNumber;
  /** The seed of the runs, from 0 to 2³¹ − 1. The default is 0, which the page uses too. */
  readonly seed?: number;
  /** The number of random runs in each stage, after the prepared runs. The default is the number that the page uses. */
  readonly randomRuns?: number | undefined;
}

export interface TraceJobInput {
  readonly source: string;
  readonly run: JudgedRun;
}

export async function judgeJob(
  { source, upTo, seed = 0, randomRuns }: JudgeJobInput,
  onProgress: (progress: JudgeProgress) => void,
): Promise<JudgeVerdict> {
  const runsOf = { ...runsPerStage };
  if (randomRuns !== undefined) {
    for (const stage of judgeStageSchema.options)
      runsOf[stage] = preparedSchedules[stage].length + randomRuns;
  }
  return judgeFiles(await loadSandbox(), [source], { upTo, onProgress, runsOf, seed });
}

/** Plays one run with the file and returns its trace. `onProgress` only signals that the job does not hang. */
export async function traceJob(
  { source, run }: TraceJobInput,
  onProgress: (progress: null) => void,
): Promise<RunTrace> {
  return traceFileRun(await loadSandbox(), source, run, () => onProgress(null));
}
